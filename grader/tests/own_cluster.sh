#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Does a learner's own cluster run after one task, with the reference for the rest? The learner has done 5b, and their
# 5d does not compile. All this happens under build/own-cluster. 77 (skipped) without solutions.
set -eu
cd "$PATINA_ROOT"
[ -d solutions/05-cluster ] || { echo "There are no solutions here to lend."; exit 77; }
grader=$PATINA_ROOT/build/grader/grader
work=$PATINA_ROOT/build/own-cluster
files=05-cluster/src/patina/cluster
program=build/release/bin/patina_05_labs_on_auto_demo

complain() { tail -n 20 "$work/log"; echo "FAIL  $1"; exit 1; }
demo() { PATINA_ROOT=$work/course "$grader" demo --tree labs "$work/script" >"$work/log" 2>&1; }
says() { grep -q "$1" "$work/log"; }

rm -rf "$work"
mkdir -p "$work/course"
cp -R CMakeLists.txt CMakePresets.json grade docs grader labs solutions "$work/course"
printf 'put k seven\nscan\n' >"$work/script"
cd "$work/course"
for file in regions timestamp_window region_map; do cp "solutions/$files/$file.hpp" "labs/$files/"; done
echo 'namespace patina { [[gnu::used]] inline const char mark[] = "written by the learner"; }' >>"labs/$files/regions.hpp"
echo 'this is not C++' >>"labs/$files/region_map.hpp"

demo || complain "the cluster does not run on one task of the learner's"
says 'Your code runs for: 5b\.' || complain "the demo does not list the learner's task"
says 'does not compile: 5d\.' || complain "the demo does not list the task that fails"
says 'still to do: .*3f.*5f' || complain "the demo does not list the undone tasks"
says 'k = seven' || complain "the cluster does not keep a key"
grep -q 'written by the learner' "$program" || complain "the program does not hold the learner's code"

touch "$work/built"
echo '// begun' >>"labs/$files/run_plan.hpp"
demo || complain "the cluster does not run a second time"
! says 'Judging' || complain "a task that has not changed is judged again"
[ -z "$(find "$program" -newer "$work/built")" ] || complain "an edit of an undone task builds the program again"

rm -rf solutions
! demo || complain "the demo runs without a reference for its undone tasks"
says 'still to do: 1e, .*5e\.' || complain "a handout does not name the missing tasks"
says 'no reference' || complain "a handout does not say that it has no reference"
rm -rf "$work"
echo "ok    a learner's cluster runs after one task, is built once, and a handout names what is missing"
