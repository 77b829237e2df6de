# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Runs ./test on each push to main and on each pull request. ./test installs what it needs.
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
    timeout-minutes: 45
    env:
      CXX: g++-12  # warnings are errors with this compiler (grader/cmake/policy.cmake)
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 2  # the samples prefer what the last commit changed
      - name: Install the compiler, and fail if the sandbox's tests would be skipped
        run: |
          sudo apt-get update
          sudo apt-get install -y --no-remove g++-12 bubblewrap
          sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
          bwrap --unshare-all --ro-bind / / true
      - uses: actions/cache/restore@v5
        with:
          path: ~/.cache/ccache
          key: ccache-${{ github.sha }}
          restore-keys: ccache-
      - run: .ci/run
      - uses: actions/cache/save@v5
        if: always()
        with:
          path: ~/.cache/ccache
          key: ccache-${{ github.sha }}
