# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

name: prepare
description: Makes warnings errors on GitHub's runner, and lets the linters and the sandbox's tests run there
runs:
  using: composite
  steps:
    - uses: actions/setup-python@v6
      with:
        python-version: '3.11'  # the pinned flake8 misreads the f-strings of later versions
    - shell: bash
      run: |
        sudo apt-get update
        sudo apt-get install -y --no-remove g++-12 bubblewrap
        pip install flake8==5.0.4 mypy==1.0.1  # see grader/tests/linters.txt
        echo CXX=g++-12 >>"$GITHUB_ENV"  # see grader/cmake/policy.cmake
        sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
        bwrap --unshare-all --ro-bind / / true
