#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Does a learner of the commit below get today's course? Two clones of that commit hold its solutions as the learner's
# work: partly committed, partly reformatted, partly with CRLF. Today's grader updates one. In the other the commands
# are typed that docs/student.md gives behind <!-- commands: older clone -->. Both must then have today's contracts and
# the learner's code, and pass that commit's tests. "Today" is HEAD, without what is not committed. All this happens
# under build/old-clone. 77 (skipped) where the clone lacks that commit.
#
#   old_clone.sh                all labs
#   old_clone.sh 1a 05          the tests of these tasks or labs
#   old_clone.sh --no-tests     only the updates
set -eu
cd "$PATINA_ROOT"
promised=1e25337a
grader=$PATINA_ROOT/build/grader/grader
work=$PATINA_ROOT/build/old-clone

git cat-file -e "$promised^{commit}" 2>/dev/null ||
  { echo "Commit $promised is not here. In a shallow clone: git fetch --unshallow"; exit 77; }
export GIT_CONFIG_GLOBAL=/dev/null GIT_CONFIG_NOSYSTEM=1
export GIT_AUTHOR_NAME=A GIT_AUTHOR_EMAIL=a@b.example GIT_COMMITTER_NAME=A GIT_COMMITTER_EMAIL=a@b.example

complain() { echo "FAIL  $1"; exit 1; }
code_of() { sed -e 's|//.*||' -e 's/[[:space:]]//g' -e '/^$/d' "$1"; }
comments_of() { sed -n -e 's/\r$//' -e 's|^[[:space:]]*\(//.\)|\1|p' "$1" | LC_ALL=C sort -u; }

learn() {  # in a new clone
  git reset -q --hard "$promised"
  count=0
  for file in $files; do
    count=$((count + 1))
    case $((count % 3)) in 0) layout= ;; 1) layout='s/^./  &/' ;; 2) layout='s/$/\r/' ;; esac
    sed -e '/ SOLUTION/d' -e '\|// STUB:|d' -e "$layout" "solutions/${file#labs/}" >"$file"
  done
  git add labs/01-* labs/03-* labs/05-* 2>/dev/null
  git commit -qm "Three labs"
  cp -R labs "$work/before"
}

# Prints the comment lines that a file lacks of today's starter, and those that it still has of the old one alone.
# Where the course has changed code too, the update may instead say that the learner has to compare.
stale_contracts() {
  for file in $files; do
    [ "$(code_of "$work/old/$file")" = "$(code_of "$work/new/$file")" ] || ! grep -q "diff -u $file" "$work/log" || continue
    comments_of "solutions/${file#labs/}" >"$work/solution"
    comments_of "$file" >"$work/mine"
    comments_of "$work/new/$file" | LC_ALL=C comm -12 - "$work/solution" | LC_ALL=C comm -23 - "$work/mine" |
      sed "s|^|$file lacks |"
    comments_of "$work/old/$file" | LC_ALL=C comm -23 - "$work/solution" | LC_ALL=C comm -12 - "$work/mine" |
      sed "s|^|$file still has |"
  done
}

check() {  # name
  stale_contracts >"$work/stale"
  [ ! -s "$work/stale" ] || { cat "$work/log" "$work/stale"; complain "$1: a contract is not today's"; }
  for file in $files; do
    code_of "$work/before/${file#labs/}" >"$work/code"
    ! code_of "$file" | diff "$work/code" - | grep '^<' || complain "$1: $file has lost code"
  done
  echo "ok    $1: $(grep -c 'newer contract' "$work/log") files got newer contracts, $(grep -c 'diff -u' "$work/log") are to compare"
}

mkdir -p "$work"
[ ! -d "$work/updated/build" ] || mv "$work/updated/build" "$work/build"  # the next run compiles less
rm -rf "$work/course.git" "$work/updated" "$work/pulled" "$work/old" "$work/new" "$work/before"
git clone -q --bare --shared . "$work/course.git"
git -C "$work/course.git" update-ref refs/heads/today "$(git rev-parse HEAD)"
git -C "$work/course.git" symbolic-ref HEAD refs/heads/today
files=$(git ls-tree -r --name-only "$promised" labs | grep '^labs/[^/]*/src/')
mkdir "$work/old" "$work/new"
git archive "$promised" 'labs/*/src/*' | tar -x -C "$work/old"
git archive HEAD 'labs/*/src/*' | tar -x -C "$work/new"
sed -n '/^<!-- commands: older clone -->$/,/^```$/p' docs/student.md |
  sed -e '1,2d;$d' -e "s|^\./grade|\"\$grader\"|" >"$work/commands"  # the grader is built already
[ -s "$work/commands" ] || complain 'docs/student.md has no block "older clone"'

git clone -qn --shared "$work/course.git" "$work/pulled"
cd "$work/pulled"
learn
grader=$grader sh -e "$work/commands" >"$work/log" 2>&1 || { cat "$work/log"; complain "a command of the page fails"; }
check "after git pull -X ours"

rm -r "$work/before"
git clone -qn --shared "$work/course.git" "$work/updated"
cd "$work/updated"
learn
cp "$PATINA_ROOT"/grader/report/messages/*.json grader/report/messages  # today's grader needs its sentences
"$grader" update >"$work/log" 2>&1 || { cat "$work/log"; complain "the update fails"; }
check "by ./grade update alone"
[ ! -d "$work/build" ] || mv "$work/build" build
[ "${1-}" != --no-tests ] || exit 0

old="grader/hidden"
for lab in $(git ls-tree -d --name-only "$promised" labs/); do old="$old $lab/tests $lab/lab.json"; done
# shellcheck disable=SC2086  # one path a word
{ rm -rf $old; git archive "$promised" $old | tar -x; }
"$grader" run "$@" --base labs
echo "ok    the updated work passes the tests of $promised"
