#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Is a handout enough on a machine that has nothing but Debian? There a learner gets no points for the
# starter and all of them for the solution, and an update keeps what the learner has written. Both handouts
# are those of handout.sh. 77 (skipped) where no bare root can be made.
set -eu
cd "$PATINA_ROOT"
# shellcheck source=grader/tests/bare_root.sh
. grader/tests/bare_root.sh
root=build/handout-alone
mine=$root/root/patina
box=src/patina/box.hpp

complain() { echo "FAIL  $1"; cat build/handout-alone.out; exit 1; }

expect() {  # name, exit code, a line that must be printed; then what the learner types
  status=0
  enter "$root" 0:0 /root "cd ~/patina && $4" >build/handout-alone.out 2>&1 </dev/null || status=$?
  [ "$status" = "$2" ] || complain "$1: exit code $status, not $2"
  grep -q -- "$3" build/handout-alone.out || complain "$1: no line with \"$3\""
  echo "ok    $1"
}

rm -rf "$root"
make_bare_root trixie "$root"
sh grader/tests/handout.sh
cp -R build/handouts/patina build/handouts/patina-2 "$root/root"
cp -p grade "$mine/grade"  # handout.sh has put one in its place that builds nothing
! grep -rE '\[[1-9][a-z]\.h[0-9]+\]' "$mine" >build/handout-alone.out || complain "hidden tests are shown"

expect "the starter gets nothing" 1 "  0 of the " "./grade run 1a"
cp "solutions/01-ownership/$box" "$mine/labs/01-ownership/$box"
expect "the solution gets everything" 0 "1a.01 *PASS" "./grade run 1a"
echo "// my own words" >>"$mine/labs/01-ownership/$box"
expect "an update comes" 0 "newer contract" "./grade update ../patina-2"
grep -q "my own words" "$mine/labs/01-ownership/$box" || complain "the update has taken the learner's work"
grep -q "A better sentence." "$mine/docs/student.md" || complain "the update has not brought the fix"
expect "the solution still gets everything" 0 "1a.01 *PASS" "./grade run 1a"
