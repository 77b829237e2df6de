#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# The tests of the testkit and of the given code (grader/cmake/own_tests.cmake). They are built in
# build/plain, where the labs' tests and programs use the same libraries. Exits with 77 (skipped) if the course has no
# solutions.
#
#   own_tests.sh PROGRAM [ARGUMENT...]   builds and runs one, with Catch2's arguments
#   own_tests.sh --build TARGET...       only builds, and keeps all cores busy with it
set -eu
export PATINA_ROOT="${PATINA_ROOT:-$PWD}"
cd "$PATINA_ROOT"
[ -d solutions/05-cluster ] || { echo "There are no solutions here to ask."; exit 77; }

build() {
  # Run the grader before CMake: the grader empties a build folder that it has no record of, and only the grader knows
  # which files in the folder are stale.
  mkdir -p build/plain
  said=$(build/grader/grader run 1a.01 --tree solutions 2>&1) || { echo "$said"; exit 1; }
  # shellcheck source=/dev/null  # it is checked with ./grade
  . grader/cmake/build.sh
  flock build/plain/grader.lock cmake --build build/plain -j "$(patina_jobs)" --target "$@"
}

if [ "$1" = --build ]; then
  shift
  build "$@"
  echo "ok    built: $*"
else
  build "$1"
  program=build/plain/$1
  shift
  exec "$program" "$@"
fi
