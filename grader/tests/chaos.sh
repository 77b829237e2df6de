#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Does the reference keep its promises while real processes are killed, cut off and frozen? And does
# chaos find a cluster that does not keep them? Its reads pass the locks of transactions that are
# being committed. All this happens under build/chaos. 77 (skipped) without solutions.
set -eu
cd "$PATINA_ROOT"
[ -d solutions/05-cluster ] || { echo "There are no solutions here to ask."; exit 77; }
mutant=grader/mutants/04-mvcc/4b-ignores-locks.diff
work=$PATINA_ROOT/build/chaos
kinds=crashes,freezes,links,full-disk,splits  # chaos_faults.sh has the others

complain() { tail -n 20 "$work/log"; echo "FAIL  $1"; exit 1; }

rm -rf "$work"
mkdir -p "$work"
build/grader/grader play 05 chaos --tree solutions -- --only "$kinds" --minutes 1 >"$work/log" 2>&1 ||
  complain "the reference lost something, or saw what it must not see"
tail -n 7 "$work/log"

git clone -q . "$work/course"
for lab in solutions/*/; do
  lab=${lab#solutions/}
  cp -R "solutions/$lab/src/." "$work/course/labs/$lab/src/"
done
sed 's|^\([-+][-+][-+] [ab]\)/solutions/|\1/labs/|' "$mutant" | patch -sp1 -d "$work/course"
status=0
(cd "$work/course" && exec ./grade play 05 chaos --base labs -- --only "$kinds" --minutes 3) >"$work/log" 2>&1 ||
  status=$?
[ "$status" = 1 ] || complain "chaos did not find the mistake (exit code $status)"
grep -q 'reads list/' "$work/log" || complain "chaos names no transaction that saw what it must not see"
sed -n '/^WRONG:/,$p' "$work/log"
rm -rf "$work/course" "$(sed -n 's/^The nodes. data and logs are in //p' "$work/log")"
echo "ok    the reference keeps its promises, and chaos finds the mutant"
