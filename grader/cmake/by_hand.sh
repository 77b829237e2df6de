#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Lets by_hand.cmake call the shell functions of ./grade and ./test. It installs nothing.
#
#   by_hand.sh compiler [CXX]     prints the compiler if it is not the default; fails if tools or packages are missing
#   by_hand.sh build CXX FOLDER   builds the grader and `patina`, and links them into the folder
#   by_hand.sh stages             prints the quick stages
#   by_hand.sh test CXX STAGE     runs one stage
set -eu
[ "$(uname -s)" = Linux ]
PATINA_ROOT=$(readlink -f -- "$(dirname -- "$0")/../..")
export PATINA_ROOT
# shellcheck source=grader/cmake/bootstrap.sh
. "$PATINA_ROOT/grader/cmake/bootstrap.sh"
# shellcheck source=grader/cmake/testing.sh
. "$PATINA_ROOT/grader/cmake/testing.sh"
[ -z "${2:-}" ] || export CXX="$2"
unset MAKEFLAGS MFLAGS  # these builds choose their own number of jobs
patina_examine

case $1 in
  compiler)
    patina_find_toolchain || exit 75
    missing=$(patina_missing debian needed)
    [ -z "$missing" ] || patina_fail 75 "Missing, by Debian's names: $missing"
    echo "${CXX:-}" ;;
  build)
    patina_lock
    patina_build grader
    exec 9>&-
    mkdir -p "$3"
    ln -sf "$PATINA_ROOT/grade" "$3/grade"
    { [ -d "$PATINA_ROOT/solutions/05-cluster" ] && patina_finds_asio && patina_finds_toml; } ||
      patina_fail 0 "The grader is built. The program patina needs lab 05's solution, asio 1.22 and toml++ 3.3."
    program=$(cd "$PATINA_ROOT" && "$patina_grader" demo --build-only)
    ln -sf "$program" "$3/patina"
    patina_say "Built $3/grade and $3/patina" ;;
  stages) patina_stages quick ;;
  test) exec ctest --test-dir "$patina_build_folder" -R "^$3\$" --output-on-failure --no-tests=error ;;
esac
