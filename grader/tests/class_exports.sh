#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Does the zipped export of each course platform give one row for each of its 20 students, with the id and the
# right score? Student N hands in task 1a: by turns the solution, a mutant, and a starter that is hardly
# begun. Student 19's file does not compile, and student 20 has handed in only a text.
# All this happens under build/class-exports.
set -eu
cd "$PATINA_ROOT"
grader=$PATINA_ROOT/build/grader/grader
work=$PATINA_ROOT/build/class-exports
for program in git zip; do
  command -v $program >/dev/null || { echo "$program is not here."; exit 77; }
done

complain() { echo "FAIL  $1"; tail -n 30 "$work/log"; exit 1; }

src=01-ownership/src/patina/box.hpp
rm -rf "$work"
mkdir -p "$work/canvas" "$work/moodle" "$work/blackboard"
for kind in 0 1 2 broken; do
  mkdir -p "$work/$kind/solutions/${src%/*}"
  cp "solutions/$src" "$work/$kind/solutions/$src"
done
GIT_CEILING_DIRECTORIES="$work" git -C "$work/1" apply "$PATINA_ROOT/grader/mutants/01-ownership/1a-assign-leaks.diff"
{ git show "HEAD:labs/$src" && echo 'struct Begun {};'; } >"$work/2/solutions/$src"
echo '#error an older attempt, or a mistake' >>"$work/broken/solutions/$src"
for kind in 0 1 2 broken; do
  mkdir "$work/$kind/lab1"
  cp "$work/$kind/solutions/$src" "$work/$kind/lab1/box.hpp"
  (cd "$work/$kind" && zip -qr lab1.zip lab1)
done
echo '#pragma once' >"$work/rc.hpp"

kind_of() { if [ "$1" = 19 ]; then echo broken; else echo $(($1 % 3)); fi; }

# Even students upload an archive, odd ones loose files. Students 3 and 4 have the same name.
hand_in() {  # number
  id=$((100 + $1))
  from=$work/$(kind_of "$1")
  case $1 in
    1) name='Étudiant, Zoë' short=étudiantzoë ;;
    2) name='=学生 (B)' short=学生_b ;;
    3 | 4) name='Student Twin' short=twinstudent ;;
    *) name="Student $1" short=student$1 ;;
  esac
  late=
  [ $(($1 % 5)) != 0 ] || late=LATE_
  canvas=$work/canvas/${short}_$late$id
  moodle=$work/moodle/${name}_${id}_assignsubmission
  blackboard="$work/blackboard/Lab_1 Box_user_${id}_attempt_2026-10-02-09-30-00"
  printf 'Name: %s (user_%s)\nAssignment: Lab_1 Box\n' "$name" $id >"$blackboard.txt"
  mkdir "${moodle}_onlinetext"
  echo '<p>Done</p>' >"${moodle}_onlinetext/onlinetext.html"
  [ "$1" != 20 ] || { echo '<p>Done</p>' >"${canvas}_text.html"; return; }
  mkdir "${moodle}_file"
  if [ $(($1 % 2)) = 0 ]; then
    for to in "${canvas}_9${id}_lab1-1.zip" "${moodle}_file/lab1.zip" "${blackboard}_lab1.zip"; do cp "$from/lab1.zip" "$to"; done
  else
    for to in "${canvas}_9${id}_box-1.hpp" "${moodle}_file/box.hpp" "${blackboard}_box.hpp"; do cp "$from/lab1/box.hpp" "$to"; done
    for to in "${canvas}_8${id}_rc.hpp" "${moodle}_file/rc.hpp" "${blackboard}_rc.hpp"; do cp "$work/rc.hpp" "$to"; done
  fi
  [ "$1" = 6 ] || return 0
  cp "$work/broken/lab1.zip" "${canvas}_7${id}_lab1.zip"
  cp "$work/broken/lab1.zip" "${blackboard%-02-*}-01-23-00-00_first.zip"
}
for number in $(seq 20); do hand_in "$number"; done

# Of results.csv, whose first cell may hold a comma.
cell_of() { grep "\"\\(user_\\)\\?$1\"," "$results/results.csv" | sed 's/^"[^"]*",//' | cut -d, -f"$2"; }

for platform in canvas moodle blackboard; do
  (cd "$work/$platform" && zip -qr "../$platform.zip" .)
  results=$work/$platform-1a
  status=0
  "$grader" class "$work/$platform.zip" --lab 1a --public-only --for $platform >"$work/log" 2>&1 || status=$?
  [ $status != 75 ] || { cat "$work/log"; exit 77; }  # no sandbox
  [ $status = 0 ] || complain "$platform: exit code $status"
  [ "$(grep -c '^"' "$results/results.csv")" = 20 ] || complain "$platform: there are not 20 rows"
  [ "$(find "$results/reports" -type f | wc -l)" = 20 ] || complain "$platform: there are not 20 reports"
  max=$(cell_of 103 2)
  partial=${partial:-$(cell_of 101 1)}
  awk "BEGIN { exit !(0 < $partial && $partial < $max) }" || complain "$platform: the mutant has $partial of $max"
  for number in $(seq 18); do
    id=$((100 + number))
    case $(kind_of "$number") in 0) right=$max ;; 1) right=$partial ;; 2) right=0 ;; esac
    [ "$(cell_of $id 1)" = "$right" ] || complain "$platform: $id has $(cell_of $id 1) points, not $right"
    grep -Eq "(,$id,,,,$right|^Participant $id,.*,$right,-|^\"user_$id\",\"$right\").\$" "$results/$platform.csv" ||
      complain "$platform: the gradebook does not get $right points for $id"
  done
  [ -z "$(cell_of 119 1)$(cell_of 120 1)" ] || complain "$platform: a row that needs review has a score"
  sed -n 2p "$results/results.csv" | grep -q '119",.*,does-not-build,' || complain "$platform: 119 is not first"
  sed -n 3p "$results/results.csv" | grep -q '120",.*,nothing-found,' || complain "$platform: 120 is not second"
  ! grep -E '119|120' "$results/$platform.csv" || complain "$platform: the gradebook gets a row that needs review"
  echo "ok    $platform: 20 students, 20 rows with ids and scores, 18 grades to import"
done

head -c 2000 "$work/canvas.zip" >"$work/cut.zip"
status=0
"$grader" class "$work/cut.zip" --lab 1a >"$work/log" 2>&1 || status=$?
[ $status = 2 ] || complain "an export that is cut off gives exit code $status"
echo "ok    an export that is cut off is not judged in part"
