#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Does a learner's work outlive a newer course? The commands that docs/student.md gives for that, in the
# blocks behind
#
#   <!-- commands: newer course by git -->    and    <!-- commands: newer course by zip -->
#
# are typed as they stand there, in a clone and in an unpacked zip that hold work, after the course has
# changed in a contract, in a stub and in a test. All this happens under build/newer-course.
set -eu
cd "$PATINA_ROOT"
for tool in git unzip; do
  command -v "$tool" >/dev/null || { echo "$tool is not here, and the page needs it."; exit 77; }
done
git rev-parse --git-dir >/dev/null 2>&1 || { echo "This course has no history to take."; exit 77; }

work=$PATINA_ROOT/build/newer-course
box=labs/01-ownership/src/patina/box.hpp
test=labs/01-ownership/tests/1a/box_value.cpp
rm -rf "$work"
mkdir -p "$work/course" "$work/by-zip" "$work/home/Downloads"
# Whoever runs this may have settings of their own, or none.
export HOME="$work/home" GIT_CONFIG_GLOBAL=/dev/null GIT_CONFIG_NOSYSTEM=1
export GIT_AUTHOR_NAME=A GIT_AUTHOR_EMAIL=a@b.example GIT_COMMITTER_NAME=A GIT_COMMITTER_EMAIL=a@b.example

commands() {  # name of the block
  awk -v mark="<!-- commands: $1 -->" '
    $0 == mark { wanted = 1; next }
    /^```/ && inside { exit }
    /^```/ && wanted { inside = 1; next }
    inside { print }' docs/student.md
}

publish() {  # words of the commit
  (cd "$work/course" && git add -A && git commit -qm "$1" &&
    git archive --prefix=patina/ -o "$HOME/Downloads/patina.zip" HEAD)
}

work_on_it() {  # folder: the learner replaces the first stub, and has progress
  sed -i '0,/not_implemented(.*/s//return my_own_work();/' "$1/$box"
  mkdir -p "$1/.grader"
  echo mine >"$1/.grader/note"
}

complain() { echo "FAIL  $1"; exit 1; }

take_in() {  # name of the block, folder; prints where the learner is in the end
  commands "$1" >"$work/commands"
  [ -s "$work/commands" ] || complain "docs/student.md has no block \"$1\""
  # shellcheck disable=SC2016  # for the shell that types the commands
  (cd "$2" && { cat "$work/commands"; echo 'pwd >"$HOME/where"'; } | sh -e) >"$work/log" 2>&1 ||
    { cat "$work/log"; complain "$1: a command of the page fails"; }
  cat "$HOME/where"
}

check() {  # name, folder
  grep -q my_own_work "$2/$box" || complain "$1: the learner's work is gone"
  [ -e "$2/.grader/note" ] || complain "$1: the learner's progress is gone"
  grep -q 'a newer test' "$2/$test" || complain "$1: the newer test did not come"
  ! grep -rq '^<<<<<<< ' "$2/labs" || complain "$1: a conflict is left"
  echo "ok    $1"
}

# shellcheck disable=SC2016  # for the shell that is started
git ls-files -co --exclude-standard -z |
  xargs -0 sh -c 'for file; do [ ! -f "$file" ] || printf "%s\0" "$file"; done' sh |
  xargs -0 cp --parents -P -t "$work/course"
printf '#!/bin/sh\nexec "%s" "$@"\n' "$PATINA_ROOT/build/grader/grader" >"$work/course/grade"  # built already
git -C "$work/course" init -q
publish "The course"
git clone -q "$work/course" "$work/by-git"
unzip -q "$HOME/Downloads/patina.zip" -d "$work/by-zip"
work_on_it "$work/by-git"
work_on_it "$work/by-zip/patina"

sed -i -e 's/not_implemented(/not_implemented(  /' -e 's|^// Task 1a:.*|// A newer contract.|' "$work/course/$box"
echo '// a newer test' >>"$work/course/$test"
publish "A newer course"

check "by git" "$(take_in "newer course by git" "$work/by-git")"
grep -q 'A newer contract' "$work/by-git/$box" || complain "by git: the newer contract did not come"
check "by zip" "$(take_in "newer course by zip" "$work/by-zip/patina")"
grep -q my_own_work "$work/by-zip/patina/$box" || complain "by zip: the old folder was changed"
