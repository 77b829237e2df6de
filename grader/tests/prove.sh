#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# The mutants and alternates that ./test proves, chosen by the commit: of each lab, three mutants of one task that
# need no sanitizer, so that they share a build; one alternate of lab 01 or 02; and at most four of those whose files or
# tasks the last commit or the working tree changed.
#
#   prove.sh LAB   all of a lab, with all tests of their tasks, for ./test --full. The kill matrix stays as it is
set -eu
cd "$PATINA_ROOT"
# shellcheck source=grader/tests/common.sh
. grader/tests/common.sh

prove() {
  said=$(build/grader/grader prove "$@") || { echo "$said"; exit 1; }
  echo "$said"
  case $said in *'built one by one'*) exit 1 ;; esac
}

if [ $# = 1 ]; then
  matrix=$(echo grader/mutants/"$1"-*/matrix.json)
  cp -p "$matrix" build/matrix.json
  trap 'cp -p build/matrix.json "$matrix"' EXIT
  trap 'exit 1' INT TERM
  prove --full "$1"
  cp "$matrix" "build/matrix-$1.json"
  differing=$(diff build/matrix.json "$matrix" | sed -n 's/^> *"\([^"]*\)".*/\1/p' | paste -sd ' ')
  echo "ok    lab $1; rows of build/matrix-$1.json that differ from the kill matrix: ${differing:-none}"
  exit
fi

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
  for lab in grader/mutants/*/; do
    task=$(mutants_in "${lab%/}" | pick 1 | cut -d- -f1)
    mutants_in "${lab%/}" | grep "^$task-" | pick 3
  done
  find grader/alternates/0[12]-* -mindepth 1 | ids | pick 1
  touched | pick 4
} | sort -u | paste -sd ' ')
[ "$(echo "$sample" | wc -w)" -gt 15 ] || { echo "The sample lacks the mutants of some lab: $sample"; exit 1; }
# shellcheck disable=SC2086  # one name a word
prove $sample
echo "ok    $sample"
