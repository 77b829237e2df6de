# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

name: prepare
description: Gives GitHub's runner GCC 16, CMake 4.4 and Node.js 26, and lets the linters and the sandbox's tests run
runs:
  using: composite
  steps:
    - uses: actions/setup-python@v6
      with:
        python-version: '3.11'  # the pinned flake8 misreads the f-strings of later versions
    - uses: actions/setup-node@v6
      with:
        node-version: 26
    - uses: mamba-org/setup-micromamba@v3
      with:
        init-shell: none
    - shell: bash
      run: |
        sudo apt-get update
        sudo apt-get install -y --no-remove bubblewrap
        sudo MAMBA_EXE="$(command -v micromamba)" sh grader/tests/toolchain.sh
        pip install flake8==5.0.4 mypy==1.0.1  # see grader/tests/linters.txt
        sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
        bwrap --unshare-all --ro-bind / / true
