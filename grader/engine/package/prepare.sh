#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Sets up a course platform's machine, once, before the first submission: installs missing packages, builds the grader,
# and judges the reference and the starter. A submission then compiles only the files that depend on what its author has
# changed, and the teacher learns early if the machine cannot judge.
# If the machine's GCC or CMake is too old, everything comes from conda-forge instead, which needs micromamba.
#
#   prepare.sh LAB WHAT...     run as root, for example with 01-ownership 01. For an assignment, LAB is "."
set -eu
PATINA_ROOT=$(readlink -f -- "$(dirname -- "$0")/../../..")
export PATINA_ROOT
cd "$PATINA_ROOT"
lab=${1:?the folder of a lab}
shift

# shellcheck source=grader/cmake/bootstrap.sh
. grader/cmake/bootstrap.sh
(patina_use_conda || patina_find_toolchain) || export PATINA_INSTALL=conda
sh ./grade list >/dev/null
patina_examine  # so that the search below uses the grader's compiler and environment
missing=  # the missing packages that only judge mode needs
for package in $(patina_missing debian advised); do
  case $package in bubblewrap | libarchive-tools) missing="$missing$package " ;; esac
done
[ -z "$missing" ] || patina_install_by_apt || exit 75

reference=solutions/$lab
[ -d "$reference" ] || reference=labs/$lab  # a handout has only the starter, which must fail
code=0
sh ./grade run "$@" --mode container --submission "$reference" --out build/reference.txt || code=$?
case $code:$reference in
  0:solutions/*)
    # Most submissions leave some tasks untouched. This run only compiles those, so its verdicts do not matter.
    sh ./grade run "$@" --mode container --submission "labs/$lab" --out build/starter.txt || :
    exit 0 ;;
  1:labs/*) exit 0 ;;
esac
cat build/reference.txt >&2 2>/dev/null || :
patina_fail 70 "This machine does not judge the reference as it should. See above."
