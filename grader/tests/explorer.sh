#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# patina::explorer in another project (grader/tests/data/explorer), on code that knows nothing of it.
#
#   explorer.sh plain        std's and POSIX's types, the litmus tests, GoogleTest and Catch2
#   explorer.sh libraries    libraries of Debian's: quiet as they are, and found when a scratch copy is weakened
#
# A second argument names the compiler. 77 (skipped) on other processors than x86-64.
set -eu
cd "$PATINA_ROOT"
# shellcheck source=grader/tests/common.sh
. grader/tests/common.sh
[ "$(uname -m)" = x86_64 ] || { echo "The explorer runs std::thread only on x86-64."; exit 77; }
compiler=${2:-c++}
command -v "$compiler" >/dev/null || { echo "There is no $compiler here."; exit 77; }
build=$PWD/build/explorer-$(printf %s "$compiler" | tr / -)
log=$build/log
failures=0
mkdir -p "$build"
if command -v ninja >/dev/null; then export CMAKE_GENERATOR=Ninja; fi
if command -v ccache >/dev/null; then export CMAKE_CXX_COMPILER_LAUNCHER=ccache; fi

quietly() { "$@" >"$log" 2>&1 || { cat "$log"; echo "FAIL  $*"; exit 1; }; }
configure() { quietly cmake -S grader/tests/data/explorer -B "$build" -DCMAKE_CXX_COMPILER="$compiler" "$@"; }
make_program() { quietly cmake --build "$build" -j "$(nproc)" --target "$1"; }

# run STATUS PROGRAM...: its output is in the log.
run() {
  wanted=$1
  shift
  status=0
  "$@" >"$log" 2>&1 || status=$?
  [ "$status" = "$wanted" ] || complain "$* left with $status, not with $wanted"
}
complain() { tail -n 60 "$log"; echo "FAIL  $1"; failures=$((failures + 1)); }
prints() { [ "$(grep -cE -- "$2" "$log")" = "$1" ] || complain "not $1 lines match $2"; }
shows() { grep -qE -- "$1" "$log" || complain "no line matches $1"; }

plain() {
  configure
  make_program unchanged
  "$build/unchanged" || failures=$((failures + 1))

  make_program unread
  run 1 "$build/unread"
  prints 1 'nobody called has_failed'
  grep -v 'nobody called' "$log" >"$log.first"
  run 1 env PATINA_CHOICES="$(sed -n "s/.*PATINA_CHOICES='\(.*\)'/\1/p" "$log")" "$build/unread"
  grep -v 'nobody called' "$log" | cmp -s - "$log.first" || complain "the replay is another run"

  if can "GoogleTest: there is no libgtest-dev" grep -q '^GTest_DIR:PATH=/' "$build/CMakeCache.txt"; then
    make_program in_gtest
    run 1 "$build/in_gtest"
    prints 4 ': Failure$'
    prints 3 'again: PATINA_CHOICES'
    prints 1 '^an update is lost'
    prints 3 '^\[       OK \] [A-Za-z]*\.Passes'
    shows '^>> .*in_gtest.cpp:'
  fi
  if can "Catch2: it is not installed" grep -q '^Catch2_DIR:PATH=/' "$build/CMakeCache.txt"; then
    make_program in_catch2
    ! "$build/in_catch2" >"$log" 2>&1 || complain "in_catch2 passed"  # the status depends on Catch2's version
    shows '^assertions:.* 4 failed'
    shows '1 == 2'
    shows 'note *: two threads add 1'
    run 0 "$build/in_catch2" 'Passes*'
  fi
}

# library NAME STATUS [HEADER EDIT]: runs that test of libraries.cpp, with a copy of the header that sed has edited.
library() {
  scratch=$build/scratch/$1-$2
  rm -rf "$scratch"
  mkdir -p "$scratch/$(dirname "${3:-.}")"
  if [ $# = 4 ]; then
    cp -R "/usr/include/$(dirname "$3")/." "$scratch/$(dirname "$3")"
    sed -i "$4" "$scratch/$3"
    ! cmp -s "/usr/include/$3" "$scratch/$3" || complain "$4 changes nothing in $3"
  fi
  configure -DLIBRARY="$1" -DSCRATCH="$scratch"
  make_program library
  run "$2" "$build/library"
}

# marks HEADER TEXT: the report marks a step on a line of the header that holds this text.
marks() {
  lines=$(grep -nF -- "$2" "/usr/include/$1" | cut -d: -f1 | paste -sd '|')
  shows "^>> .*$1:($lines)\$"
}

has() { can "$1: it is not installed" test -f "/usr/include/$1" && has_any=yes; }

libraries() {
  header=concurrentqueue/concurrentqueue.h
  if has $header; then
    library CONCURRENT_QUEUE 0
    library CONCURRENT_QUEUE 1 $header '/tailIndex.store(newTailIndex/s/release/relaxed/'
    marks $header 'T(std::forward<U>(element))'
    marks $header 'element = std::move(el)'
  fi
  header=readerwriterqueue/readerwriterqueue.h
  if has $header; then
    library READER_WRITER_QUEUE 0
    library READER_WRITER_QUEUE 1 $header '/^\t\t\tfence(memory_order_release);/s/release/relaxed/'
    shows '^data race'
    marks $header 'new (location) T('
    library BLOCKING_QUEUE 0
    library BLOCKING_QUEUE 1 readerwriterqueue/atomicops.h 's/while (sem_post(&m_sema) == -1);//'
    shows 'wait for ever.*atomicops.h:'
  fi
  header=atomic_queue/atomic_queue.h
  if has $header; then
    library ATOMIC_QUEUE 0
    library ATOMIC_QUEUE 1 $header 's/state.store(STORED, R)/state.store(STORED, X)/'
    marks $header 'q_element = std::forward<U>(element)'
    marks $header 'std::move(q_element)'
  fi
  header=boost/lockfree/spsc_queue.hpp
  if has $header; then
    library BOOST_SPSC_QUEUE 0
    library BOOST_SPSC_QUEUE 1 $header '/write_index_.store(new_write_index/s/release/relaxed/'
    marks $header 'std::uninitialized_copy('
    marks $header 'std::copy('
    library BOOST_QUEUE 1  # it reads nodes that may be in use again, and discards what it has read
    shows '^>> .*/usr/include/boost/lockfree/'
    library BOOST_QUEUE_ACCEPTED 0
  fi
  header=thread_pool/thread_pool.hpp
  if has $header; then
    library THREAD_POOL 0
    library THREAD_POOL 1 $header '/is_ready.notify_all();/d'
    marks $header 'is_ready.wait(lock)'
  fi
}

case ${1-} in
  plain) plain ;;
  libraries)
    libraries
    [ -n "${has_any:-}" ] || exit 77 ;;
  *) sed -n 's/^#   //p' grader/tests/explorer.sh; exit 2 ;;
esac
[ "$failures" = 0 ] || exit 1
echo "ok    the explorer in another project: $1, with $compiler"
