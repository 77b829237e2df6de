#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# The mutants and alternates that ./test proves, chosen by the commit: two mutants of each lab that need no
# sanitizer, one alternate of lab 01 or 02, and at most four of those whose files or tasks the last commit or the
# working tree changed. ./test --full proves every one.
set -eu
cd "$PATINA_ROOT"
# shellcheck source=grader/tests/common.sh
. grader/tests/common.sh

ids() { cut -d/ -f4 | sed 's/\.diff$//' | grep '^[0-9][a-z]-' | sort -u; }  # of the paths on stdin
mutants_in() { grep -rlE '^mode: (plain|explore)$' "$1" | ids; }

# A changed path names a mutant or an alternate, or the task of a test, or those of a solution.
touched() {
  changed_files | while read -r path; do
    case $path in
      grader/mutants/*/* | grader/alternates/*/*) [ ! -e "$path" ] || echo "$path" ;;
      labs/*/tests/[0-9][a-z]/* | grader/hidden/*/*/*)
        find grader/mutants -name "$(echo "$path" | cut -d/ -f4)-*" ;;
      solutions/*/src/*) grep -rlF "a/$path" grader/mutants || : ;;
    esac
  done | ids
}

sample=$({
  for lab in grader/mutants/*/; do mutants_in "${lab%/}" | pick 2; done
  find grader/alternates/0[12]-* -mindepth 1 | ids | pick 1
  touched | pick 4
} | sort -u | paste -sd ' ')
[ "$(echo "$sample" | wc -w)" -gt 10 ] || { echo "The sample lacks the mutants of some lab: $sample"; exit 1; }
# shellcheck disable=SC2086  # one name a word
build/grader/grader prove $sample
echo "ok    $sample"
