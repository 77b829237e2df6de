#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# stage.sh NAME BUILD_FOLDER: runs one stage of ./test for ctest, and keeps its output (testing.sh).
#
# A command exits with 77 if a tool that it needs is missing, and the stage then counts as skipped.
# A script passes only if it reports at least one check, with a line that begins with "ok" or with Catch2's count of
# passed tests. A script that exits with 0 without such a line has checked nothing, so it also counts as skipped.
set -eu
# shellcheck source=grader/cmake/testing.sh
. "$PATINA_ROOT/grader/cmake/testing.sh"
record=$patina_records/$1

# shellcheck disable=SC2034  # the stages' commands use these variables
build=$2 pytest="sh grader/tests/pytest.sh" own_tests="sh grader/tests/own_tests.sh"
# shellcheck disable=SC2016  # the eval below expands $pytest
command=$(patina_field_of command "$1" | sed 's/^[$]short /$pytest -m "not full" /; s/^[$]long /$pytest -m full /')
eval "set -- $command"

mkdir -p "$patina_records"
rm -f "$record.passed"
echo 1 >"$record.status"
export PATINA_PROGRESS="$record.progress"  # the stage's tests write their progress to this file
: >"$PATINA_PROGRESS"
: >"$record.log"
date +%s >"$record.began"

fingerprint=${PATINA_FINGERPRINT-}  # set by ./test
is_untouched_since() { [ -z "$(patina_find_sources -cnewer "$1" -print -quit)" ]; }
continues_last_attempt() {
  [ -n "${PATINA_RESUMED_STAGES-}" ] && grep -qsx "$fingerprint" "$record.attempt" &&
    is_untouched_since "$record.attempt"
}

# ./test --release and --full resume an earlier run. An end-to-end test then does not run again if it has passed in
# another stage, or in an earlier attempt at this one. conftest.py reads the list of such tests from the file
# PATINA_PASSED, and adds each test that passes.
export PATINA_PASSED="$record.passed-tests"
export PATINA_FAILURES="$record.failures"  # reports of the stage's failed tests, including earlier attempts
if ! continues_last_attempt; then
  : >"$PATINA_PASSED"
  rm -f "$PATINA_FAILURES"
fi
echo "$fingerprint" >"$record.attempt"
for other in ${PATINA_RESUMED_STAGES-}; do
  ! patina_has_passed "$other" || sed -n 's/^ok    //p' "$patina_records/$other.log" >>"$PATINA_PASSED"
done
sort -u -o "$PATINA_PASSED" "$PATINA_PASSED"
unset PATINA_FINGERPRINT PATINA_RESUMED_STAGES PATINA_RECORDS

{ "$@" 2>&1 && echo 0 >"$record.status" || echo $? >"$record.status"; } | tee "$record.log"
read -r status <"$record.status"

if [ "$status" = 77 ]; then
  grep -q '^skipped: ' "$record.log" || { reason=$(tail -n 1 "$record.log"); echo "skipped: $reason" >>"$record.log"; }
elif [ "$status" = 0 ] && [ "$1" = sh ] && ! grep -qE '^(ok |All tests passed|[Tt]est cases: +[1-9])' "$record.log"; then
  echo "skipped: its script reports no check" | tee -a "$record.log"
  status=77
fi

# A pass is recorded only if the course's files have not changed since ./test began. Computing their checksum (the
# fingerprint) takes a second, so that is repeated only if a file was touched.
is_unedited() { is_untouched_since "$patina_records/.began" || [ "$fingerprint" = "$(patina_fingerprint)" ]; }
if [ "$status" = 0 ] && [ -n "$fingerprint" ] && is_unedited; then
  echo "$fingerprint" >"$record.passed"
fi
touch "$record.ended"
exit "$status"
