#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Is a class judged whole and once, whatever happens meanwhile? Forty submissions of task 1a are made
# from the solution, the starter and three mutants, some with odd names and one damaged. The
# grader is killed in the middle and started again. All this happens under build/class.
set -eu
cd "$PATINA_ROOT"
grader=$PATINA_ROOT/build/grader/grader
work=$PATINA_ROOT/build/class
for program in git zip; do
  command -v $program >/dev/null || { echo "$program is not here."; exit 77; }
done

complain() { echo "FAIL  $1"; tail -n 20 "$work/log"; exit 1; }

src=01-ownership/src/patina/box.hpp
rm -rf "$work"
mkdir -p "$work/kinds/solutions/${src%/*}" "$work/handed-in"
cp "solutions/$src" "$work/kinds/0.hpp"
{ git show "HEAD:labs/$src" && echo 'struct Begun {};'; } >"$work/kinds/1.hpp"
kinds=2
for mutant in assign-leaks move-keeps-pointer upcast-slices; do
  cp "solutions/$src" "$work/kinds/solutions/$src"
  GIT_CEILING_DIRECTORIES="$work" git -C "$work/kinds" apply \
    "$PATINA_ROOT/grader/mutants/01-ownership/1a-$mutant.diff"
  mv "$work/kinds/solutions/$src" "$work/kinds/$kinds.hpp"
  kinds=$((kinds + 1))
done

number=0
while [ $number -lt 35 ]; do  # by turns a file, a folder and an archive
  number=$((number + 1))
  kind=$work/kinds/$((number % kinds)).hpp
  name=$work/handed-in/learner-$number
  case $((number % 3)) in
    0) cp "$kind" "$name.hpp" ;;
    *) mkdir -p "$name/src/patina" && cp "$kind" "$name/src/patina/box.hpp" ;;
  esac
  [ $((number % 3)) != 1 ] || { (cd "$name" && zip -qr "$name.zip" src) && rm -r "$name"; }
done
for name in '=1+1' '-rf' 'Zoë "Z", Ångström' "$(printf 'two\nlines')"; do
  cp "$work/kinds/0.hpp" "$work/handed-in/$name.hpp"
done
head -c 300 "$work/handed-in/learner-1.zip" >"$work/handed-in/damaged.zip"

set -- class "$work/handed-in" --lab 1a --public-only -o "$work/results"
records() { find "$work/results/records" -name '????????????????.json' -printf '%i %f\n' 2>/dev/null | sort; }

"$grader" "$@" >"$work/log" 2>&1 &
running=$!
while [ "$(records | wc -l)" -lt 15 ]; do
  kill -0 $running 2>/dev/null || { status=0; wait $running || status=$?; break; }
  sleep 0.2
done
if [ "${status:-}" = 75 ]; then cat "$work/log"; exit 77; fi  # no sandbox
[ -z "${status:-}" ] || complain "the first run ended too early"
kill -KILL $running
wait $running 2>/dev/null || :
records >"$work/before"
[ "$(wc -l <"$work/before")" -lt 40 ] || complain "the run was over before it was killed"

"$grader" "$@" >"$work/log" 2>&1 || complain "the second run fails"
records >"$work/after"
[ "$(wc -l <"$work/after")" = 40 ] || complain "there are not forty results"
[ -z "$(comm -23 "$work/before" "$work/after")" ] || complain "a submission was judged twice"
[ "$(grep -c '^"' "$work/results/results.csv")" = 40 ] || complain "a row is missing"
[ "$(find "$work/results/reports" -type f | wc -l)" = 40 ] || complain "a report is missing"
grep -q "^\"'=1+1.hpp\",[1-9]" "$work/results/results.csv" || complain "=1+1 is no text, or has no points"
sed -n 2p "$work/results/results.csv" | grep -q '^"damaged.zip",,.*,refused,' ||
  complain "the damaged archive is not the first row, or has a score"
"$grader" "$@" >"$work/log" 2>&1 || complain "the third run fails"
! grep -q '^[0-9]*/40' "$work/log" || complain "a third run judges again"
echo "ok    forty submissions, killed after $(wc -l <"$work/before"): each was judged once"
sh grader/tests/class_exports.sh
