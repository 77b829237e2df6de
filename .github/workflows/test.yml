# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Runs .ci/run on each push to main and on each pull request. ./test installs what it needs.
name: test
on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true
jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0  # some tests check out the released versions
      - uses: ./.github/actions/prepare
      - uses: actions/cache/restore@v5
        with:
          path: |
            ~/.cache/ccache
            ~/.cache/patina
          key: ccache-${{ github.sha }}
          restore-keys: ccache-
      - run: .ci/run
      - uses: actions/cache/save@v5
        if: always()
        with:
          path: |
            ~/.cache/ccache
            ~/.cache/patina
          key: ccache-${{ github.sha }}
  # The stage debian-13 needs root on a Debian, and so it is skipped above. This job types the same commands.
  debian-13:
    runs-on: ubuntu-24.04
    container:
      image: debian:trixie
      options: --init
    timeout-minutes: 60
    steps:
      - name: Install git, without which the checkout has no history
        run: |
          apt-get update
          apt-get install -y --no-remove --no-install-recommends ca-certificates git
          git config --system safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0
      - uses: mamba-org/setup-micromamba@v3  # for the environment and the linters
        with:
          init-shell: none
      - run: PATINA_INSTALL=conda ./grade
      - run: ./grade demo <labs/05-cluster/apps/patina/tour.txt
      - run: ./test
