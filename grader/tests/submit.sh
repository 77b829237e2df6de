#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Does a learner see what the teacher will see? In a handout, task 1a is done with a mistake and with a file of the
# learner's own. ./grade submit packs it, and this course judges the package: the public tests have to get the
# verdicts that they got at home. All this happens under build/submit-test. 77 (skipped) without a sandbox.
set -eu
cd "$PATINA_ROOT"
git rev-parse --git-dir >/dev/null 2>&1 || { echo "This course has no history to take."; exit 77; }
grader=$PATINA_ROOT/build/grader/grader
work=$PATINA_ROOT/build/submit-test
src=labs/01-ownership/src

complain() { echo "FAIL  $1"; tail -n 40 "$work/$2"; exit 1; }
verdicts() { sed -n 's/^  [a-zA-Z ]\{4\}  \(1a\.[0-9][0-9]\)  *\([A-Z_]*\) .*/\1 \2/p' "$work/$1"; }
into() {  # a file, the exit code, the words for the grader
  file=$1 wanted=$2 status=0
  shift 2
  "$grader" "$@" >"$work/$file" 2>&1 || status=$?
  [ $status != 75 ] || { cat "$work/$file"; exit 77; }
  [ $status = "$wanted" ] || complain "$*: exit code $status" "$file"
}

rm -rf "$work"
mkdir -p "$work"
into log 0 handout "$work/mine" --through 01
box=$work/mine/$src/patina/box.hpp
sed 's|^#pragma once|&\n#include "../my notes.inl"|' solutions/01-ownership/src/patina/box.hpp >"$box"
patch -s "$box" <grader/mutants/01-ownership/1a-assign-leaks.diff
echo "#pragma once" >"$work/mine/$src/my notes.inl"
echo "no C++ at all" >"$work/mine/$src/patina/box - Copy.hpp"

(cd "$work/mine" && into home 1 run 1a && into submit 1 submit 1a -o "$work/mine.zip")
into teacher 1 run 1a --mode judge --submission "$work/mine.zip"
verdicts home | grep -q PASS || complain "nothing passes at home" home
for report in submit teacher; do
  [ "$(verdicts $report)" = "$(verdicts home)" ] || complain "the verdicts differ from those at home" $report
  grep -q "Taken from $src/: my notes.inl" "$work/$report" || complain "the added file is not named" $report
  ! grep -q "Copy" "$work/$report" || complain "a stray copy was packed" $report
done
echo "ok    $(verdicts home | wc -l) public tests have the same verdicts at home, in submit and for the teacher"

# Another grader holds the lock, so this one gets nowhere, however fast the machine is.
exec 9>build/judge/lock
flock 9
into late 1 run 1a --mode judge --submission "$work/mine.zip" --time-limit 1 --format gradescope 9>&-
grep -q "stopped at the limit of 1 s" "$work/late" || complain "the time limit is not named" late
echo "ok    a report is written at the time limit"
