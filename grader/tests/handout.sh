#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Does a class get its handout, and later its fixes? The commands of docs/courses.md, in the blocks behind
# <!-- commands: handout -->, "handout again" and "handout given", are typed as they stand there, on a copy of
# the course. A learner clones what the teacher published, works, and updates. All this happens under
# build/handouts.
set -eu
cd "$PATINA_ROOT"
command -v git >/dev/null || { echo "git is not here, and a handout needs it."; exit 77; }
git rev-parse --git-dir >/dev/null 2>&1 || { echo "This course has no history to take."; exit 77; }

work=$PATINA_ROOT/build/handouts
grader=$PATINA_ROOT/build/grader/grader
box=labs/01-ownership/src/patina/box.hpp
rm -rf "$work"
mkdir -p "$work/course"
export HOME="$work" GIT_CONFIG_GLOBAL=/dev/null GIT_CONFIG_NOSYSTEM=1

complain() { echo "FAIL  $1"; exit 1; }

teach() {  # name of the block
  awk -v mark="<!-- commands: $1 -->" '
    $0 == mark { wanted = 1; next }
    /^```/ && inside { exit }
    /^```/ && wanted { inside = 1; next }
    inside { print }' docs/courses.md >"$work/commands"
  [ -s "$work/commands" ] || complain "docs/courses.md has no block \"$1\""
  (cd "$work/course" && sh -e "$work/commands") >"$work/log" 2>&1 ||
    { cat "$work/log"; complain "$1: a command of the page fails"; }
}

# shellcheck disable=SC2016  # for the shell that is started
git ls-files -co --exclude-standard -z |
  xargs -0 sh -c 'for file; do [ ! -f "$file" ] || printf "%s\0" "$file"; done' sh |
  xargs -0 cp --parents -P -t "$work/course"
printf '#!/bin/sh\nexec "%s" "$@"\n' "$grader" >"$work/course/grade"  # built already
git -C "$work/course" init -q
git -C "$work/course" add -A
git init -q --bare "$work/patina.git"

teach "handout"
git clone -q "$work/patina.git" "$work/mine"
[ -f "$work/mine/$box" ] || complain "a clone of the published handout is empty"
[ ! -e "$work/mine/solutions" ] || complain "the handout holds solutions"
for page in README.md docs/student.md; do
  ! grep -nE 'grade (solution|demo)|--(tree|base) solutions|any (order|lab)|the reference|@[A-Z]+@' "$work/mine/$page" ||
    complain "$page of the handout promises what only the full course has"
  grep -q './grade submit 01' "$work/mine/$page" || complain "$page of the handout does not say how to hand in"
  for link in $(grep -o '](\([^):#]*\)[#)]' "$work/mine/$page" | tr -d ']()#'); do
    [ -e "$work/mine/$(dirname "$page")/$link" ] || complain "$page of the handout links to $link"
  done
done
sed -i '0,/not_implemented(.*/s//return my_own_work();/' "$work/mine/$box"

echo "A better sentence." >>"$work/course/docs/student.md"
sed -i 's|^// Task 1a:.*|// A newer contract.|' "$work/course/solutions/01-ownership/src/patina/box.hpp"
git -C "$work/course" add -A
teach "handout again"
(cd "$work/mine" && "$grader" update) >"$work/log" 2>&1 || { cat "$work/log"; complain "the update fails"; }
grep -q my_own_work "$work/mine/$box" || complain "the learner's work is gone"
grep -q "A better sentence." "$work/mine/docs/student.md" || complain "the fix did not come"
grep -q "A newer contract" "$work/mine/$box" || complain "the newer contract did not come"
echo "ok    a handout is made, published, cloned and updated"

teach "handout given"
(cd "$work/mine" && "$grader" update) >"$work/log" 2>&1 || { cat "$work/log"; complain "the update fails"; }
grep -q my_own_work "$work/mine/$box" || complain "a complete lab has replaced the learner's work"
sed -n 's/.*\(diff -u .*\)/\1/p' "$work/log" >"$work/commands"
(cd "$work/mine" && sh "$work/commands") | grep -q '^-.*my_own_work' ||
  complain "the printed command does not compare both versions"
grep -q './grade reset 01' "$work/log" || complain "the update does not say how to take the complete lab"
(cd "$work/mine" && "$grader" reset 01 --yes) >"$work/log" 2>&1 || { cat "$work/log"; complain "the reset fails"; }
! grep -rn 'not_implemented("' "$work/mine"/labs/0[123]-*/src || complain "a given lab is not complete"
grep -rq 'not_implemented("' "$work/mine"/labs/05-*/src || complain "lab 05 is given away"
echo "ok    labs are handed out complete, and a learner takes them"
