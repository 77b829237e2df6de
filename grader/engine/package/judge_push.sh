#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Judges a learner's own repository in GitHub Actions, and shows the report on the page of the run. If the runner's
# GCC or CMake is too old, the tools come from conda-forge.
#
#   judge_push.sh WHAT...
set -eu
cd "$(dirname -- "$0")/../../.."
PATINA_ROOT=$PWD
# shellcheck source=grader/cmake/bootstrap.sh
. grader/cmake/bootstrap.sh
(patina_use_conda || patina_find_toolchain) || export PATINA_INSTALL=conda
report=build/report.md
code=0
./grade run "$@" --format github --out "$report" || code=$?
if [ -f "$report" ]; then
  cat "$report"  # lines that begin with :: make GitHub show annotations beside the code
  [ -z "${GITHUB_STEP_SUMMARY:-}" ] || grep -v '^::' "$report" >>"$GITHUB_STEP_SUMMARY"
fi
exit "$code"
