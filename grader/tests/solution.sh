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

# Only the compiler knows the types in a check. It leaves a function for each type that has no printer.
unprintable=$(for link in build/plain/bin/patina_*_solutions_on_solutions_*_public_* \
  build/plain/bin/patina_*_solutions_on_solutions_*_hidden_*; do readlink -e "$link" || true; done | sort -u |
  while read -r program; do
    nm "$program" | grep -o '_ZN7testkit6detail12cannot_print.*' | c++filt |
      sed "s|.*cannot_print<\(.*\)>().*|  \1 in ${program##*/}|"
  done)
if [ -n "$unprintable" ]; then
  echo "$unprintable"
  echo "A check has a value of each of these types, and could not print it. Compare its parts, or add a Catch::StringMaker."
  exit 1
fi
echo "ok    every value in a check can be printed"
