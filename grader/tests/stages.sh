#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Does ./test tell the truth about its stages? The real ./test and the real ctest run a small course under
# build/stages-course. Its stages are a line of sh each, and its apt-get only notes what it is asked for.
set -eu
cd "$PATINA_ROOT"
course=$PATINA_ROOT/build/stages-course
grader_tests=$PATINA_ROOT/build/grader/grader_tests

# A name in the table of packages that no stage has would install nothing.
# shellcheck source=grader/cmake/testing.sh
. grader/cmake/testing.sh
known=$(patina_stages '')
unknown=$(awk '$1 ~ /^[a-z]*:/ { for (i = 3; i <= NF; ++i) print $i }' grader/tests/packages.txt | grep -vxF "$known") &&
  { echo "FAIL  grader/tests/packages.txt names stages that there are not: $unknown"; exit 1; }

rm -rf "$course"
mkdir -p "$course/grader/tests" "$course/build/bin"
cp test CMakePresets.json "$course"
cp -R grader/cmake "$course/grader"
sed '/^#  *name  *runs/,$d' grader/cmake/stages.cmake >"$course/grader/cmake/stages.cmake"
cd "$course"
cat >>grader/cmake/stages.cmake <<END
stage(build    \${always}  true)
stage(checks   \${always}  sh -c "echo x >>build/runs && echo 'ok    one' && echo 'skipped: a part'")
stage(silent   default    sh -c :)
stage(no-tool  default    sh -c "echo There is no tool. && exit 77")
stage(late     full       sh -c "ls build/fixed && echo 'ok    late'")
stage(no-match named      "$grader_tests" "[no-such-tag]")
END
cat >CMakeLists.txt <<'END'
cmake_minimum_required(VERSION 3.22)
project(small NONE)
add_custom_target(grader)
include(grader/cmake/stages.cmake)
END
: >grader/cmake/packages.txt
echo "command:no-such-tool|nor-this its-package late" >grader/tests/packages.txt
for tool in apt-get apt-cache sudo; do
  printf '#!/bin/sh\necho "$*" >>"%s"\n' "$course/build/installed" >"build/bin/$tool"
  chmod +x "build/bin/$tool"
done
export PATH="$course/build/bin:$PATH" CI=1

complain() { cat build/out; echo "FAIL  $1"; exit 1; }
run() {  # the exit code that is expected, 0 or "fails"; then the arguments of ./test
  wanted=$1 status=0
  shift
  sh ./test "$@" >build/out 2>&1 || status=fails
  [ "$status" = "$wanted" ] || complain "./test $*: $status, not $wanted"
}
says() { grep -qE -- "$1" build/out || complain "$2"; echo "ok    $2"; }
runs() { [ "$(wc -l <build/runs)" = "$1" ] || complain "$2"; echo "ok    $2"; }

run 0
says 'takes .* minutes on two cores' "./test says how long it takes"
says 'checks \.* +Passed +[0-9.]+ sec' "a stage that reports a check passes, with its time"
says 'silent \.*\*+Skipped' "a script that reports none is skipped"
says '^  no-tool: There is no tool' "a skipped stage is listed with its reason"
says '^  checks: a part' "and so is a skipped part of a stage"
[ ! -e build/installed ] || complain "a package is installed for a stage that does not run"
run fails --stage no-match
says '0 passed' "a tag that matches no test fails"

run fails --full
grep -q its-package build/installed || complain "a stage's package is not installed"
runs 2 "--full does not count what ./test has passed"
: >build/fixed
run 0 --full
says 'late \.* +Passed' "the stage that failed runs again"
says '^Resuming' "--full says that it resumes"
runs 2 "the stage that passed does not"
run 0 --full --restart
runs 3 "--restart runs it again"
echo edited >README.md
run 0 --full
runs 4 "and so does a changed file"
