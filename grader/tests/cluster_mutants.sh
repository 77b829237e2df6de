#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Does each of the cluster's safety rules have a test that fails without it? Each patch in
# grader/testkit/mutants/cluster takes a rule out of the server of lab 05, in its headers or its sources. Its
# first line names the test that has to fail then. The patches are applied one by one to a copy of the course
# under build/cluster_mutants, where only what they change is compiled again. 77 (skipped) without solutions.
#
#   cluster_mutants.sh            all of them
#   cluster_mutants.sh NAME...    these
set -eu
cd "$PATINA_ROOT"
[ -d solutions/05-cluster ] || { echo "There are no solutions here to ask."; exit 77; }
# shellcheck source=/dev/null  # it is checked with ./grade
. grader/cmake/build.sh
patches=$PATINA_ROOT/grader/testkit/mutants/cluster
work=$PATINA_ROOT/build/cluster_mutants
log=$work/log
# shellcheck disable=SC2046  # one name a word
[ $# -gt 0 ] || set -- $(basename -s .diff "$patches"/*.diff)

# Copies only the files that differ, so that an earlier run's objects stay valid.
mkdir -p "$work/course"
parts="CMakePresets.json labs solutions grader/cmake grader/testkit grader/tests/main"
# shellcheck disable=SC2086  # one path a word
find $parts -type f | while read -r file; do
  cmp -s "$file" "$work/course/$file" || cp --parents "$file" "$work/course"
done
# A mutant may leave something unused.
{ cat CMakeLists.txt; echo 'target_compile_options(patina_05_solutions_on_solutions INTERFACE -w)'; } \
  >"$work/course/CMakeLists.txt"
cd "$work/course"
# shellcheck disable=SC2086
find $parts -type f | while read -r file; do [ -e "$PATINA_ROOT/$file" ] || rm "$file"; done
! command -v ninja >/dev/null || export CMAKE_GENERATOR=Ninja
PATINA_DEBUG_LEVEL=1 cmake --preset plain >"$log" 2>&1 || { cat "$log"; exit 1; }

failures=0
complain() { tail -n 40 "$log"; echo "FAIL  $name: $1"; failures=$((failures + 1)); }
build() { cmake --build build/plain -j "$(patina_jobs)" --target cluster_tests >"$log" 2>&1; }
passes() {
  title=$(sed -n '1s/^# fails: //p' "$patches/$name.diff")
  [ -n "$title" ] || { echo "FAIL  $name: its first line names no test"; exit 1; }
  timeout 120 build/plain/cluster_tests "$(echo "$title" | sed 's/,/\\,/g')" >"$log" 2>&1
}

build || { cat "$log"; exit 1; }
for name; do
  passes || { complain "\"$title\" is no test that passes without the patch"; exit 1; }
done
for name; do
  patch -fsp1 --dry-run <"$patches/$name.diff" >"$log" || { complain "the patch does not fit"; continue; }
  patch -fsp1 --no-backup-if-mismatch <"$patches/$name.diff"
  if ! build; then
    complain "does not compile"
  elif passes; then
    complain "no test fails, and \"$title\" has to"
  else
    echo "ok    $name"
  fi
  sed -n 's|^--- a/\([^[:space:]]*\).*|\1|p' "$patches/$name.diff" | while read -r file; do
    cp "$PATINA_ROOT/$file" "$file"
  done
done
[ "$failures" = 0 ]
