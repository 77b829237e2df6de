# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Runs the tests of the stage `podman-all` with the runner's Docker and Podman. Unlike the stage, these have a base image
# from Docker Hub, and forward ports.
name: containers
on:
  push:
    branches: [main]
    paths: [Containerfile, grade, '.devcontainer/**', 'grader/cmake/**', 'grader/tests/podman/**',
            .github/workflows/containers.yml]
  schedule:
    - cron: '47 3 * * 0'
  workflow_dispatch:
permissions:
  contents: read
defaults:
  run:
    shell: bash  # with pipefail
jobs:
  grade:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        engine: [docker, podman]
    env:
      PATINA_TEST_ENGINE: ${{ matrix.engine }}
    steps:
      - uses: actions/checkout@v6
      - name: Allow judge mode's sandbox, as the virtual machine of a Mac does
        run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - run: sudo apt-get update && sudo apt-get install -y --no-remove python3-pytest
      - run: sh grader/tests/pytest.sh podman
  # On a Mac or on Windows, ./test is typed in the dev container.
  dev-container:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: npm install --global @devcontainers/cli
      - run: devcontainer up --workspace-folder .
      - run: devcontainer exec --workspace-folder . sh grader/tests/linters.sh install
      - run: devcontainer exec --workspace-folder . ./test
      - name: No linter is skipped
        run: |
          for stage in linters style format scripts; do
            devcontainer exec --workspace-folder . ./test --stage "$stage" --no-skips
          done
