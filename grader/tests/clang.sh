#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# The second compiler: clang 16 or newer builds the grader and every solution's test programs, and
# those pass. 77 (skipped) where there is no such clang.
set -eu
cd "$PATINA_ROOT"

for compiler in clang++-19 clang++-18 clang++-17 clang++-16 clang++; do
  version=$("$compiler" -dumpversion 2>/dev/null) || continue
  [ "${version%%.*}" -lt 16 ] || break
  version=
done
[ -n "${version:-}" ] || { echo "no clang++ 16 or newer here"; exit 77; }
echo "$compiler $version"

generator=
! command -v ninja >/dev/null || generator="-G Ninja"

configure() {  # mode, and what else cmake is to know
  mode=$1
  shift
  # shellcheck disable=SC2086  # two words
  cmake -S . -B "build/clang-$mode" $generator -DPATINA_MODE="$mode" -DCMAKE_CXX_COMPILER="$compiler" "$@" >/dev/null
}

# Each file of the grader by itself here, and not a room as one: so each includes what it needs.
configure grader -DPATINA_WHOLE_ROOMS=OFF
cmake --build build/clang-grader --target grader grader_tests
build/clang-grader/grader_tests

configure plain -DPATINA_WHOLE_ROOMS=OFF
cmake --build build/clang-plain --clean-first --target testkit_tests explorer_tests sim_tests given_tests \
  >build/clang.log 2>&1 || { cat build/clang.log; exit 1; }

# Of the locks that clang misses the one in the story of 2b is there on purpose.
includes=-Igrader/testkit/include
for lab in 01-ownership 02-concurrency; do includes="$includes -Isolutions/$lab/src -Ilabs/$lab/include"; done
[ -f /usr/include/catch2/catch.hpp ] || includes="$includes -Igrader/testkit/catch2_v3"
# shellcheck disable=SC2016  # for the shell that is started
find labs/02-concurrency/tests grader/hidden/02-concurrency -name '*.cpp' -print0 |
  xargs -0 -n 1 -P "$(nproc)" sh -c '
    case $3 in */explore/*) flavour=-DPATINA_EXPLORE ;; *) flavour=-DPATINA_TWIN ;; esac
    exec "$1" -std=c++20 -fsyntax-only -Wthread-safety $2 "$flavour" "$3"' sh "$compiler" "$includes" \
    >>build/clang.log 2>&1 || { cat build/clang.log; exit 1; }
missed=$(grep -e '\[-Wthread-safety' build/clang.log | sort -u)
case $missed in *2b/explore/account.cpp:*) ;; *) echo "clang does not see the bug of test 2b.25"; exit 1 ;; esac
if printf '%s\n' "$missed" | grep -v '2b/explore/account.cpp:'; then exit 1; fi

# A course has one compiler, so the labs' tests are judged in a copy.
# shellcheck source=grader/tests/bare_root.sh
. grader/tests/bare_root.sh
copy_course build/clang-course
cd build/clang-course
CXX=$compiler ../clang-grader/grader run --tree solutions
echo "ok    $compiler builds the grader and the reference, and their tests pass"
