#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Is a verdict about the learner's file, whatever the machine is like? In a copy of the course below
# build/circumstances, in a folder whose name holds blanks and a parenthesis:
#
#   - submissions that are unpacked one over the other, with times of the day before;
#   - the reference's tests of what must not compile;
#   - no home for the compiler's cache, no folder for the grader's records, a terminal without escapes;
#   - a disk that is full from the start, or runs full while the build is set up (only root can make one).
set -eu
cd "$PATINA_ROOT"
# shellcheck source=grader/tests/common.sh
. grader/tests/common.sh
grader=$PATINA_ROOT/build/grader/grader
copy="$PATINA_ROOT/build/circumstances/my course (1)"
box=labs/01-ownership/src/patina/box.hpp

[ -d solutions ] || { echo "There are no solutions here to judge."; exit 77; }

rm -rf "$copy/.grader" "$copy/grader" "$copy/labs" "$copy/solutions"
mkdir -p "$copy"
cp -Rp CMakeLists.txt CMakePresets.json grade labs solutions grader "$copy"
cd "$copy"

failures=0
expect() {  # name, exit code, a line that must be printed; then the command
  name=$1 code=$2 wanted=$3 status=0
  shift 3
  "$@" >../printed 2>&1 </dev/null || status=$?
  if [ "$status" = "$code" ] && grep -q -- "$wanted" ../printed; then
    echo "ok    $name"
  else
    echo "FAIL  $name: exit code $status, not $code, or no line with \"$wanted\":"
    sed 's/^/      | /' ../printed
    failures=$((failures + 1))
  fi
}

submit() {  # the text comes by stdin
  cat >../submission
  touch -d yesterday ../submission
  mv ../submission "$box"
}

solution=solutions/01-ownership/src/patina/box.hpp
submit <"$solution"
expect "a right submission" 0 'ok *1a.09 *PASS' "$grader" run 1a.09
sed 's/std::swap(pointer_, taken.pointer_);/pointer_ = std::exchange(taken.pointer_, nullptr);/' \
  "$solution" | submit
! cmp -s "$solution" "$box" || { echo "The wrong submission is the solution: correct the line above."; exit 1; }
expect "a wrong one with an older time" 1 'FAIL *1a.09 *WRONG' "$grader" run 1a.09
{ cat "$solution"; echo 'int x'; } | submit
expect "one that does not compile" 3 'FAIL *1a.09 *BUILD' "$grader" run 1a.09
iconv -f utf-8 -t utf-16 "$solution" | submit
expect "one in UTF-16" 3 'Save the file as UTF-8' "$grader" run 1a.09

{ cat "$solution"; echo '// more, so that there is something to compile'; } >"$box"
expect "no home" 0 'ok *1a.09 *PASS' env -u CCACHE_DIR HOME=/dev/null "$grader" run 1a.09
rm -rf .grader
touch .grader
expect "no place for records" 0 "can't add to your progress" "$grader" run 1a.09
expect "no place for records, and a look at them" 0 'Ownership' "$grader"
rm .grader

if can "a full disk: only root can mount one" may_mount; then
  on_small_disk() {  # its size; then the command
    # shellcheck disable=SC2016  # for the shell inside
    unshare --mount sh -euc 'mount -t tmpfs -o "size=$1" small build/plain; shift; exec "$@"' sh "$@"
  }
  mkdir -p build/plain
  for size in 16k 1m; do
    expect "a disk of $size" 70 'The disk is full' on_small_disk "$size" "$grader" run 1a.09
  done
fi

expect "what must not compile" 0 'ok *1a.15 *PASS' "$grader" run 1a.15 1a.16 --tree solutions

if can "a terminal without escapes: there is no script(1)" command -v script; then
  TERM=dumb script -qec "'$grader' run 1a.09" /dev/null >../terminal </dev/null || :
  escape=$(printf '\033')
  if grep -q "$escape" ../terminal || ! grep -q "1 passed, 1 judged here" ../terminal; then
    echo "FAIL  a terminal without escapes gets some, or no report"
    failures=$((failures + 1))
  else
    echo "ok    a terminal without escapes"
  fi
fi
[ "$failures" -eq 0 ] || { echo "$failures circumstances change the verdict."; exit 1; }
