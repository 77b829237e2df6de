# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Publishes the book and the game, once their tests have passed.
# In the repository's settings, choose GitHub Actions as the source of Pages.
name: site
on:
  push:
    branches: [main]
  workflow_dispatch:
permissions:
  contents: read
  pages: read
concurrency: site
jobs:
  test:
    runs-on: ubuntu-24.04
    container:
      image: debian:trixie  # Ubuntu has no packages of the two browsers
      options: --init --shm-size=1g
    timeout-minutes: 90
    steps:
      - name: Install git, without which the checkout has no history
        run: |
          apt-get update
          apt-get install -y --no-remove --no-install-recommends ca-certificates git
          git config --system safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v6
      - uses: mamba-org/setup-micromamba@v3  # for the toolchain and emscripten
        with:
          init-shell: none
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: sh grader/tests/toolchain.sh
      - run: .ci/run --stage site --no-skips
  build:
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - uses: actions/configure-pages@v6
        id: pages
      - run: CONDA_EXE="$CONDA/bin/conda" grader/site/game.py --install
      - run: grader/site/build.py --address "$ADDRESS"
        env:
          ADDRESS: ${{ steps.pages.outputs.base_url }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: build/site/dist
  publish:
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment: github-pages
    steps:
      - uses: actions/deploy-pages@v5
