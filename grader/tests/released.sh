#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Does a program that was written against the released headers still build? released/names.txt uses the public
# names of each header. Each header is compiled alone with its names, by its released path. Then all uses are
# linked as docs/library.md says, and the program runs. 77 (skipped) without solutions, asio or OpenSSL.
#
#   released.sh           all of it
#   released.sh PATTERN   only compiles the headers whose paths match
set -eu
cd "$PATINA_ROOT"
[ -d solutions/05-cluster ] || { echo "There are no solutions here to ask."; exit 77; }
# shellcheck source=/dev/null  # it is checked with ./grade
. grader/cmake/build.sh
work=build/released
sh grader/tests/own_tests.sh --build patina_04_solutions_on_solutions_given patina_05_solutions_on_solutions_given
compiler=$(sed -n 's/^CMAKE_CXX_COMPILER:[A-Z]*=//p' build/plain/CMakeCache.txt)
printf '#include <asio/cancellation_signal.hpp>\n#include <openssl/ssl.h>\n' | "$compiler" -E -x c++ - >/dev/null 2>&1 ||
  { echo "Some released headers need asio 1.22 and OpenSSL 3 (Debian: libasio-dev, libssl-dev)."; exit 77; }

set -- "${1:-}" -std=c++20 -w -Igrader/tests/released -Ilabs/05-cluster -Ibuild/plain/moved
for folder in labs/*/include solutions/*/src; do set -- "$@" "-I$folder"; done
pattern=$1
shift

# A unit for each header, and for the program one of each part: labs 02 and 04 both have a class Patience.
rm -rf $work
mkdir -p $work/alone
awk -v work=$work '
  function finish() { if (unit) { print "}}" >unit; close(unit) }; unit = "" }
  /^\/\// || /^$/ { next }
  /^part / { finish(); part = work "/" $2 ".cpp"; next }
  /^#include/ {
    finish()
    name = $2; gsub(/[<>]/, "", name); gsub(/[\/.]/, "_", name)
    unit = work "/alone/" name ".cpp"
    print "#include \"alone/" name ".cpp\"" >part
    print $0 "\n#include <any_value.hpp>\nnamespace patina { void use_" name "() {" >unit
    next
  }
  /^macro / { print "#ifndef " $2 "\n#error " $2 " is gone\n#endif" >unit; next }
  { print >unit }
  END { finish() }' grader/tests/released/names.txt

find $work/alone -name '*.cpp' | grep -E -- "$pattern" | sort >$work/chosen
xargs -P "$(patina_jobs)" -n 1 "$compiler" "$@" -fsyntax-only <$work/chosen ||
  { echo "FAIL  a released header is gone, needs another one before it, or has lost a name"; exit 1; }
echo "ok    $(wc -l <$work/chosen) released headers compile alone, with their public names"
[ -z "$pattern" ] || exit 0

"$compiler" "$@" grader/tests/released/main.cpp $work/*.cpp build/plain/libpatina_05_solutions_on_solutions_given.a \
  build/plain/libpatina_04_solutions_on_solutions_given.a -lsqlite3 -lssl -lcrypto -pthread -o $work/program ||
  { echo "FAIL  a program that uses the released names does not link"; exit 1; }
$work/program
echo "ok    a program that uses all of them links, and runs"
