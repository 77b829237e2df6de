#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# A sample of the reference under a sanitizer (asan or tsan), chosen by the commit. Under AddressSanitizer: the public
# tests that are not simulated, of one task of lab 01 and one of lab 02 or 03. Under ThreadSanitizer, which sees
# nothing in a single thread: the tests with real threads of two tasks of lab 02. ./test --full runs all tests
# under both.
set -eu
cd "$PATINA_ROOT"
# shellcheck source=grader/tests/common.sh
. grader/tests/common.sh
sanitizer=${1:?asan or tsan}
case $sanitizer in
  asan)
    kind='"public".*"flavour": "(explore|plain|process|threads)"'
    tasks=$(for labs in 1 '[23]'; do tasks_where "\"task\": \"$labs.\".*$kind" | pick 1; done) ;;
  tsan)
    kind='"flavour": "threads"'
    tasks=$(tasks_where "\"task\": \"2.\".*$kind" | pick 2) ;;
  *) echo "There is no sanitizer \"$sanitizer\" here."; exit 2 ;;
esac
tasks=$(echo "$tasks" | paste -sd '|')
tests=$(tests_where "\"task\": \"($tasks)\".*$kind")
[ -n "$tests" ] || { echo "No lab.json has a test with $kind."; exit 1; }
# shellcheck disable=SC2086  # one id a word
build/grader/grader run $tests --tree solutions --sanitize "$sanitizer"
echo "ok    $tasks under $sanitizer"
