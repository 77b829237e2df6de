#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Does docs/library.md tell the truth? Its examples are taken from the page and built in a folder outside
# of the course, once with the package that the page installs, and once with what CMake fetches from a
# clone; no network is needed. What they print has to be what the page shows.
#
#   library.sh             compares
#   library.sh --show      prints what the examples print, for the page
set -eu
cd "$PATINA_ROOT"
[ -d solutions ] || { echo "There are no solutions here to make libraries of."; exit 77; }
[ -f /usr/include/gtest/gtest.h ] || { echo "The first example needs GoogleTest (Debian: libgtest-dev)."; exit 77; }
page=$PATINA_ROOT/docs/library.md
work=$(mktemp -d "${TMPDIR:-/tmp}/patina-library.XXXXXX")
trap 'rm -rf "$work"' EXIT
generator=$(command -v ninja >/dev/null && echo Ninja || echo "Unix Makefiles")
export CMAKE_GENERATOR="$generator" CMAKE_BUILD_PARALLEL_LEVEL=2
if command -v ccache >/dev/null; then
  export CMAKE_CXX_COMPILER_LAUNCHER=ccache CCACHE_NOHASHDIR=1 CCACHE_BASEDIR="$work"
fi
failures=0

# The page's blocks after `<!-- $1 -->`, or, with "", those of cmake after no comment.
blocks() {
  awk -v wanted="$1" '
    /^```/ && inside { inside = 0; next }
    /^```/ { inside = 1; taken = wanted == "" ? /^```cmake/ && before == "" : before == "<!-- " wanted " -->"; next }
    inside && taken { print }
    { before = $0 }' "$page"
}

# A project as the page writes it: each sketch begins with the name of its file.
write_project() {  # folder, "fetched" or "installed"
  mkdir -p "$1/shop"
  { blocks "one of: $2"; blocks ""; } | sed "s|https://example.org/patina.git|file://$work/patina.git|" >"$1/CMakeLists.txt"
  blocks sketch | awk -v folder="$1" '/^\/\/ [a-z_\/]*\.[ch]pp$/ { file = folder "/" $2 } { print > file }'
}

quietly() { "$@" >"$work/log" 2>&1 || { cat "$work/log"; echo "FAIL  $*"; exit 1; }; }

build() {  # folder, options for cmake
  folder=$1
  shift
  quietly cmake -S "$folder" -B "$folder/build" "$@"
  quietly cmake --build "$folder/build"
}

compare() {  # folder, program, name of the block
  # A place is what the compiler wrote down, or ccache: relative, or that of an earlier run.
  { GTEST_PRINT_TIME=0 "$1/build/$2" 2>&1 || :; } 2>/dev/null |
    sed '/^Running main/d; /^\[[-=]/d; /^\[  [PF]/d; /FAILED TEST/d; /^$/d' |
    sed 's|/[^ ]*/patina-library\.[^/]*/[a-z]*/||g; s|build/\.\./||g; s|\.\./||g; /^Aborted/d' >"$work/printed"
  if [ "$mode" = --show ]; then echo "--- $3"; cat "$work/printed"; return; fi
  blocks "prints: $3" | diff - "$work/printed" && return
  echo "FAIL  $3 in $1: < is what docs/library.md says, > what was printed"
  failures=$((failures + 1))
}

try_project() {
  for program in queue_test owner sum agree; do compare "$1" $program $program; done
  sed -i '/tail_.store/s/relaxed/release/' "$1/shop/queue.hpp"
  quietly cmake --build "$1/build" --target queue_test
  compare "$1" queue_test "queue_test, fixed"
}
mode=${1-}

# Installed, by the page's own commands.
blocks "commands: install" | sed "s|build/library|$work/library|; s|~/.local|$work/prefix|" >"$work/install.sh"
quietly sh -e "$work/install.sh"
write_project "$work/one" installed
cat >>"$work/one/CMakeLists.txt" <<END
add_executable(memory_test "$PATINA_ROOT/grader/testkit/tests/memory/memory_test.cpp")
target_link_libraries(memory_test PRIVATE patina::explorer)
END
build "$work/one" -DCMAKE_PREFIX_PATH="$work/prefix"
try_project "$work/one"
"$work/one/build/memory_test" || failures=$((failures + 1))

# Fetched: from a repository that holds what is here, committed or not.
git init -q -b main "$work/patina.git"
cp -R CMakeLists.txt grader labs solutions "$work/patina.git"
git -C "$work/patina.git" add -A
git -C "$work/patina.git" -c user.name=x -c user.email=x@example.org commit -qm course
write_project "$work/two" fetched
build "$work/two"
try_project "$work/two"

[ "$failures" = 0 ] || exit 1
echo "ok    the examples of docs/library.md, installed and fetched"
