#!/bin/sh
# Judges a solution for Exercism (https://exercism.org/docs/building/tooling/test-runners/interface).
#
#   bin/run.sh SLUG SOLUTION/ OUTPUT/     writes OUTPUT/results.json
#
# If the slug ends in a task's id, as in patina-1a, that task is judged. Any other slug means all of this runner's
# tasks.
set -eu
case $1 in
  *-[0-9][a-z]) what=${1##*-} ;;
  *) what="@WHAT@" ;;
esac
# shellcheck disable=SC2086  # $what is split into one argument per task
exec sh "$(dirname -- "$0")/../grader/engine/package/judge.sh" exercism "$2" "$3/results.json" $what
