#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# stage.sh NAME COMMAND...: runs one stage of ./test for ctest, and keeps its output (testing.sh).
#
# A script passes only if it reports a check, by a line that begins with "ok" or by Catch2's count of what
# passed. One that ends with 0 and no such line has checked nothing, and so it counts as skipped.
set -eu
# shellcheck source=grader/cmake/testing.sh
. "$PATINA_ROOT/grader/cmake/testing.sh"
record=$patina_records/$1
shift
fingerprint=${PATINA_FINGERPRINT:-}  # set by ./test --full
unset PATINA_FINGERPRINT
mkdir -p "$patina_records"
echo 1 >"$record.status"

{ "$@" 2>&1 && echo 0 >"$record.status" || echo $? >"$record.status"; } | tee "$record.log"
read -r status <"$record.status"

if [ "$status" = 77 ]; then
  grep -q '^skipped: ' "$record.log" || { reason=$(tail -n 1 "$record.log"); echo "skipped: $reason" >>"$record.log"; }
elif [ "$status" = 0 ] && [ "$1" = sh ] && ! grep -qE '^(ok |All tests passed|Test cases: [1-9])' "$record.log"; then
  echo "skipped: its script reports no check" | tee -a "$record.log"
  status=77
fi

if [ "$status" != 0 ]; then
  rm -f "$record.passed"
elif [ -n "$fingerprint" ] && [ "$fingerprint" = "$(patina_fingerprint)" ]; then  # nothing was edited meanwhile
  echo "$fingerprint" >"$record.passed"
fi
exit "$status"
