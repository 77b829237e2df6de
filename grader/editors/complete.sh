#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Prints the completions of the last word, one per line. The three completion scripts in this folder call it.
#
#   complete.sh run 1a.     the arguments are the words after ./grade; the last one may be empty
#
# It asks the grader program that was built or found most recently (cli/completion.hpp), and never starts a build.
# Before the first build it can complete only the names of the commands.
PATINA_ROOT=$(readlink -f -- "${0%/*}/../..")
export PATINA_ROOT
cd "$PATINA_ROOT" || exit 0

# On a Mac or on Windows the grader is in the container's volume, so ./grade has to ask it.
case $(uname -s) in
  Linux) ;;
  *) sh ./grade "--complete=$*" </dev/null 2>/dev/null && exit 0 ;;
esac

for grader in "build/grader/$(sed -n '1{p;q}' build/.built 2>/dev/null)" "$(sed -n '2{p;q}' build/.installed 2>/dev/null)" \
    build/grader/grader build/grader/learner build/grader/everyday; do
  [ -f "$grader" ] && "$grader" "--complete=$*" 2>/dev/null && exit 0
done

[ $# = 1 ] || exit 0
# shellcheck source=grader/cmake/help.sh
. grader/cmake/help.sh
patina_verbs | while read -r verb; do
  case $verb in "$1"*) echo "$verb" ;; esac
done
