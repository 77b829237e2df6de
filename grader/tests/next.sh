#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Does ./grade next stay in the lab in which the learner works? In a copy of the course under build/next, the learner has
# done task 4a and nothing of the earlier labs.
set -eu
cd "$PATINA_ROOT"
# shellcheck source=grader/tests/bare_root.sh
. grader/tests/bare_root.sh
grader=$PATINA_ROOT/build/grader/grader

copy_course build/next
cd build/next
rm -rf .grader grader/hidden
for file in $(sed -n '/{"id": "4a", "title"/s/.*"files": \[\([^]]*\)\].*/\1/p' labs/04-mvcc/lab.json | tr -d '",'); do
  cp "solutions/04-mvcc/$file" "labs/04-mvcc/$file"
done

"$grader" run 4a.01 >run.txt || { cat run.txt; exit 1; }
"$grader" next >next.txt || :
if ! grep -q '^4a, .*: done' next.txt || ! grep -q '4b\.01' next.txt; then
  cat next.txt
  echo "FAIL  after 4a, next does not go on with 4b"
  exit 1
fi
echo "ok    after a task, next goes on in its lab"
