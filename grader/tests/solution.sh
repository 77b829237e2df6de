#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Does the reference pass all tests, and do its units join? Where they don't, the grader compiles them file by file:
# every verdict is right, and everybody waits several times as long. 77 (skipped) without solutions.
set -eu
cd "$PATINA_ROOT"
[ -d solutions ] || { echo "There are no solutions here to judge."; exit 77; }

rm -rf build/plain/unjoined
build/grader/grader run --tree solutions
if [ -d build/plain/unjoined ]; then
  grep -h -m 3 -A 3 error build/plain/unjoined/*.log
  echo "These files compile alone, but not joined: see build/plain/unjoined. Two of them may define the same name."
  exit 1
fi
echo "ok    the reference passes all tests, in joined units"
