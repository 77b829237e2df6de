#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Does a learner's finished work stay right? The solutions and alternates of the commit below, unchanged, have to pass
# that commit's tests, on today's given code, testkit and grader. They are put into a copy of the course under
# build/old-solutions. 77 (skipped) where the clone lacks that commit.
#
#   old_solutions.sh            all labs
#   old_solutions.sh 1a 05      these tasks or labs
set -eu
cd "$PATINA_ROOT"
# shellcheck source=grader/tests/bare_root.sh
. grader/tests/bare_root.sh
promised=1e25337a
grader=$PATINA_ROOT/build/grader/grader
copy=build/old-solutions

git cat-file -e "$promised^{commit}" 2>/dev/null ||
  { echo "Commit $promised is not here. In a shallow clone: git fetch --unshallow"; exit 77; }

copy_course "$copy"
old="solutions grader/alternates grader/hidden"
for lab in $(git ls-tree -d --name-only "$promised" labs/); do old="$old $lab/src $lab/tests $lab/lab.json"; done
# shellcheck disable=SC2086  # one path a word
git archive -o "$copy/old.tar" "$promised" $old
cd "$copy"
# shellcheck disable=SC2086
rm -rf $old grader/mutants  # without mutants, prove judges only the alternates
tar -xf old.tar

"$grader" run "$@" --tree solutions
"$grader" prove "$@"
echo "ok    the solutions and alternates of $promised pass its tests"
