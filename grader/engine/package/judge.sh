#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Judges one submission on a course platform's machine, after prepare.sh has set that machine up.
#
#   judge.sh FORMAT SUBMISSION REPORT WHAT... [OPTION OF run...]
#
# Where this machine can make a sandbox, the submission is judged in one. Most platforms' containers cannot:
# there the container itself is the sandbox, and it is thrown away afterwards.
#
# The exit status is 0 if a report was written, whatever its verdicts. If the grader itself has failed, there is no
# report, so that the platform shows an error.
set -eu
format=${1:?the format of the report}
submission=$(readlink -f -- "$2")
report=$(readlink -f -- "$3")
shift 3
cd "$(dirname -- "$0")/../../.."

judge() {  # arguments: the mode, then what to judge
  mode=$1
  shift
  code=0
  rm -f "$report"
  sh ./grade run "$@" --mode "$mode" --submission "$submission" --format "$format" --out "$report" </dev/null ||
    code=$?
}

told=$(mktemp)
judge judge "$@" 2>"$told"
# Status 75 means that this machine cannot make a sandbox. The error message then only says how to set one up, which is
# of no use to a student. So it is hidden, and the submission is judged again in container mode.
[ "$code" = 75 ] || cat "$told" >&2
rm -f "$told"
[ "$code" != 75 ] || judge container "$@"
case $code in
  0 | 1 | 3 | 4) ;;  # passed, failed, not built, refused
  *) rm -f "$report"; exit "$code" ;;
esac
