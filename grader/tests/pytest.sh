#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# pytest.sh PATH [OPTION...]: runs end-to-end tests under grader/tests as a stage. conftest.py prints the lines that
# stage.sh reads. Exits with 77 (skipped) if pytest is not installed.
set -eu
cd "${PATINA_ROOT:-$(dirname -- "$0")/../..}/grader/tests"
# pytest.ini sets the same path, but pytest reads that setting only from version 7 on.
export PYTHONPATH="$PWD/support:$PWD/../carry"
export PATINA_LANG=en  # whatever the locale
export PATINA_RECHECK=0  # the recheck compiles each wrong answer again; commands/test_causes.py turns it on
PATINA_ORIGINAL=$(cd ../.. && pwd -P)  # copies of the course reuse this clone's compiled given code
export PATINA_ORIGINAL
for python in python3 /usr/bin/python3; do
  if "$python" -c 'import pytest' 2>/dev/null; then
    exec "$python" -B -m pytest --quiet "$@"
  fi
done
echo "There is no pytest here."
exit 77
