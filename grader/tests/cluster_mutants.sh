#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Does each rule of replicas that move have a test that fails without it? Each patch in
# grader/testkit/mutants/cluster takes a rule out of a header of lab 05. Its first line names the test that
# has to fail then. Only the file of this test is compiled: half a minute for each. 77 (skipped) without
# solutions.
#
#   cluster_mutants.sh                    all of them
#   cluster_mutants.sh NAME               one of them
#   cluster_mutants.sh votes_test.cpp     do these tests pass without a patch?
set -eu
cd "$PATINA_ROOT"
[ -d solutions/05-cluster ] || { echo "There are no solutions here to ask."; exit 77; }
patches=grader/testkit/mutants/cluster
tests=grader/testkit/tests/cluster
work=$PATINA_ROOT/build/cluster_mutants

file_of() { grep -lF "TEST_CASE(\"$1\"" "$tests"/*.cpp; }
title_of() { sed -n '1s/^# fails: //p' "$1"; }

if [ $# = 0 ]; then
  cmake --build build/grader --target testkit_sim testkit_runner
  {
    for patch in "$patches"/*.diff; do file_of "$(title_of "$patch")"; done | sort -u
    ls "$patches"
  } | sed 's|.*/||; s|\.diff$||' | xargs -P 2 -n 1 sh "$0"  # each needs more than a gigabyte
  exit
fi

name=$1
folder=$work/$name
rm -rf "$folder"
mkdir -p "$folder"
complain() { cat "$folder/log"; echo "FAIL  $name: $1"; exit 1; }

case $name in
  *.cpp) file=$tests/$name title= ;;
  *)
    title=$(title_of "$patches/$name.diff")
    file=$(file_of "$title") || { echo "FAIL  $name: there is no test \"$title\""; exit 1; }
    header=$(sed -n 's|^--- a/||p' "$patches/$name.diff")
    mkdir -p "$folder/${header%/*}"
    cp "$header" "$folder/$header"
    patch -sp1 -d "$folder" <"$patches/$name.diff" >"$folder/log" || complain "the patch does not fit" ;;
esac

# As CMake compiles this file, but the changed header comes first. A mutant may leave something unused.
launcher=$(command -v ccache) || launcher=
command=$(sed -n 's|^ *"command": "\(.*\) -o [^ ]* -c '"$PATINA_ROOT/$file"'",*$|\1 -w|p' build/grader/compile_commands.json |
  sed "s| -I| -I$folder/labs/05-cluster -I|")
[ -n "$command" ] || { echo "FAIL  $name: CMake does not know $file"; exit 1; }
# shellcheck disable=SC2086  # a word is a word
$launcher $command -c "$file" -o "$folder/tests.o" >"$folder/log" 2>&1 || complain "does not compile"
# shellcheck disable=SC2046  # likewise
"${command%% *}" "$folder/tests.o" build/grader/libtestkit_sim.a $(tr -d '"' <build/grader/testkit.link) -lsqlite3 \
  -pthread -o "$folder/tests" >"$folder/log" 2>&1 || complain "can't be linked"

status=0
timeout 120 "$folder/tests" "$(echo "$title" | sed 's/,/\\,/g')" >"$folder/log" 2>&1 || status=$?
if [ -z "$title" ]; then
  [ "$status" = 0 ] || complain "a test fails without any patch"
else
  [ "$status" != 0 ] || complain "no test fails, and \"$title\" has to"
fi
echo "ok    $name"
