#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Does the reference, as real processes, survive each fault that chaos knows: sizes at the limits, disks that lie, wrong
# clocks, garbage collection, nodes that join and leave? And do memory and disk level off under overwrites? The nodes
# run the demo's optimised program. 77 (skipped) without solutions.
set -eu
cd "$PATINA_ROOT"
[ -d solutions/05-cluster ] || { echo "There are no solutions here to ask."; exit 77; }
grader=build/grader/grader
log=$PATINA_ROOT/build/chaos-faults.log
program=$PATINA_ROOT/build/release/bin/patina_05_solutions_on_solutions_demo

complain() { tail -n 30 "$log"; echo "FAIL  $1"; exit 1; }
chaos() { "$grader" play 05 chaos --tree solutions -- --program "$program" "$@" >"$log" 2>&1; }

"$grader" demo labs/05-cluster/apps/patina/tour.txt >"$log" 2>&1 || complain "the demo does not build, or does not run"

chaos --each-fault || complain "the reference does not survive each fault"
tail -n 9 "$log"
echo "ok    the reference survives each fault, within its memory budget"

for bytes in 1000 1048576; do
  chaos --overwrites "$bytes" || complain "memory or disk grows while values of $bytes bytes are overwritten"
  tail -n 12 "$log"
  echo "ok    memory and disk level off while values of $bytes bytes are overwritten"
done

status=0
chaos --overwrites 1048576 --without gc --minutes 0.5 || status=$?
[ "$status" = 1 ] || complain "chaos did not notice nodes that keep all versions (exit code $status)"
grep -q '^Disk does not level off' "$log" || complain "chaos does not say that the disk grows"
rm -rf "$(sed -n 's/^The nodes. data and logs are in //p' "$log")"
echo "ok    chaos notices nodes that keep all versions"
