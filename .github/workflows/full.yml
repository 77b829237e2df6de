# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Runs the stages of ./test --full each week. A job may take six hours, so eight jobs share them.
name: full
on:
  schedule:
    - cron: '23 2 * * 0'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  full:
    runs-on: ubuntu-24.04
    container:  # Several stages install a bare Debian, for which they must be root on Debian, and be allowed to mount.
      image: debian:forky  # its cross compiler for arm64 is GCC 16 too
      options: --privileged --init --shm-size=1g
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8]
    steps:
      - name: Install g++, and git, without which the checkout has no history
        run: |
          apt-get update
          apt-get install -y --no-remove --no-install-recommends ca-certificates g++ git
          git config --system safe.directory "$GITHUB_WORKSPACE"
      - name: Lift Ubuntu's limit on user namespaces, which holds in a container too
        run: echo 0 >/proc/sys/kernel/apparmor_restrict_unprivileged_userns
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0
      - uses: mamba-org/setup-micromamba@v3  # for CMake, emscripten, and the stages that use conda
        with:
          init-shell: none
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: sh grader/tests/toolchain.sh
      - run: .ci/run --full --shard ${{ matrix.shard }}/${{ strategy.job-total }} --no-skips
