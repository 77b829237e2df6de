#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Does a node of lab 05 stand any bytes that others send? One fuzzer for each
# grammar, in grader/testkit/fuzz, a minute each. 77 (skipped) where there is no clang 16 or newer with
# libFuzzer (Debian: clang-16 and libclang-rt-16-dev).
#
#   fuzz.sh                 all of them, side by side
#   fuzz.sh http 600        one of them, for so many seconds
#
# What was found lies in build/fuzz, and build/fuzz/NAME FILE shows it again.
set -eu
cd "$PATINA_ROOT"
names=${1:-frames http options resp}
seconds=${2:-60}
mkdir -p build/fuzz

[ -d solutions/05-cluster ] || { echo "There are no solutions here to ask."; exit 77; }
echo 'extern "C" int LLVMFuzzerTestOneInput(const char*, unsigned long) { return 0; }' >build/fuzz/probe.cpp
for compiler in clang++-19 clang++-18 clang++-17 clang++-16 clang++; do
  version=$("$compiler" -dumpversion 2>/dev/null) || continue
  [ "${version%%.*}" -ge 16 ] || continue
  "$compiler" -fsanitize=fuzzer,address build/fuzz/probe.cpp -o build/fuzz/probe 2>/dev/null && break
  version=
done
[ "${version%%.*}" -ge 16 ] 2>/dev/null || { echo "no clang++ 16 or newer with libFuzzer here"; exit 77; }

flags="-std=c++20 -I. -Ilabs/05-cluster -Ilabs/05-cluster/apps/patina"
for lab in 01-ownership 02-concurrency 03-raft 04-mvcc 05-cluster; do
  flags="$flags -Isolutions/$lab/src -Ilabs/$lab/include"
done

# Writes a unit for each room whose code the fuzzer reaches: a source is needed if its first include is.
join_given() {  # the fuzzer's source, a folder for the units
  rm -rf "$2"
  mkdir "$2"
  echo "#include <$1>" >"$2/fuzzer.cpp"
  while :; do
    # shellcheck disable=SC2086  # one flag a word
    "$compiler" $flags -MM "$2"/*.cpp >"$2/reached"
    is_whole=yes
    for source in labs/*/given/*/*.cpp labs/*/server/*/*.cpp; do
      header=$(sed -n '/^#include/{s/^#include [<"]\(.*\)[>"].*/\1/p;q;}' "$source")
      if grep -qF "/$header" "$2/reached" && ! grep -qF "$source" "$2/reached"; then
        echo "#include <$source>" >>"$2/$(dirname "$source" | tr / _).cpp"
        is_whole=no
      fi
    done
    [ "$is_whole" = no ] || break
  done
}

for name in $names; do
  join_given "grader/testkit/fuzz/$name.cpp" "build/fuzz/$name.units"
  # shellcheck disable=SC2086  # one flag a word
  "$compiler" $flags -O1 -g -fsanitize=fuzzer,address,undefined -fno-sanitize-recover=all \
    "build/fuzz/$name.units"/*.cpp -lsqlite3 -o "build/fuzz/$name"
done

for name in $names; do
  mkdir -p "build/fuzz/$name.corpus"
  "build/fuzz/$name" -max_total_time="$seconds" -timeout=10 -rss_limit_mb=1024 -print_final_stats=1 \
    -artifact_prefix="build/fuzz/$name." "build/fuzz/$name.corpus" >"build/fuzz/$name.log" 2>&1 &
  eval "process_$name=\$!"
done
failures=0
for name in $names; do
  if eval "wait \$process_$name"; then
    echo "ok    $name: $(sed -n 's/^stat::number_of_executed_units: *//p' "build/fuzz/$name.log") inputs, no finding"
  else
    failures=$((failures + 1))
    echo "$name: a finding"
    tail -n 40 "build/fuzz/$name.log"
  fi
done
[ "$failures" -eq 0 ]
