#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Does clangd read every learner's file without an error, with the settings that the course ships, and against the
# learner's own tree? It is asked in copies under build/clangd, in which nothing is built: of the course, of a handout and
# of a workshop's handout.
#
#   clangd.sh              every file of the course's copy, and a file of each lab in the handouts
#   clangd.sh 01 03        of the course's copy only these labs, and no handout
#   clangd.sh --sample     a file of each lab in all three
set -eu
cd "$PATINA_ROOT"
# shellcheck source=grader/tests/common.sh
. grader/tests/common.sh
clangd=$(command -v clangd-16 || command -v clangd-19) || { echo "There is no clangd-16 or clangd-19."; exit 77; }
grader=$PATINA_ROOT/build/grader/grader
work=$PATINA_ROOT/build/clangd
export XDG_CONFIG_HOME="$work"  # without the settings of whoever runs this
failures=0

# --check also tries refactorings at each token, unless it is given lines.
check() {  # folder, file
  "$clangd" --check="$work/$1/$2" --check-lines=1 >"$work/log" 2>&1 &&
    grep -q "compilation database from $work/$1/grader/editors" "$work/log"
}

check_all() {  # folder, files
  folder=$1
  shift
  for file; do
    check "$folder" "$file" && continue
    echo "FAIL  $folder: $file"
    grep '^E' "$work/log" | sed 5q
    failures=$((failures + 1))
  done
  [ "$failures" != 0 ] || echo "ok    $folder: $# files"
}

sample() {  # folder
  for lab in "$work/$1"/labs/*/src; do find "$lab" -type f | sort | pick 1 | sed "s|^$work/$1/||"; done
}

rm -rf "$work"
mkdir -p "$work/clone/grader"
cp -R .clangd .clang-tidy labs "$work/clone"
cp -R grader/editors grader/testkit "$work/clone/grader"
# With solutions that must not be read, and a compilation database that names them, as CMake's does.
mkdir -p "$work/clone/solutions/patina" "$work/clone/build"
echo '#error the solution' >"$work/clone/solutions/patina/box.hpp"
printf '[{"directory": "%s", "file": "labs/a.cpp", "command": "c++ -Isolutions labs/a.cpp"}]\n' "$work/clone" \
  >"$work/clone/build/compile_commands.json"
added=labs/02-concurrency/src/mine.cpp
printf '#include <patina/box.hpp>\nint mine(patina::Box<int>& box) { return *box; }\n' >"$work/clone/$added"

# shellcheck disable=SC2046  # one path a word
case ${1-} in
  --sample) check_all clone $(sample clone) ;;
  '') check_all clone $(find labs/*/src -type f) ;;
  *) check_all clone $(for lab; do find labs/"$lab"*/src -type f; done); exit "$((failures != 0))" ;;
esac
check_all clone "$added"
echo '#include <patina/absent.hpp>' >"$work/clone/$added"
! check clone "$added" || { echo "FAIL  clangd does not report an include that it cannot find"; exit 1; }

if can "the handouts: there is no git history" git rev-parse HEAD; then
  "$grader" handout "$work/handout" --through 02 >/dev/null
  "$grader" handout "$work/workshop" --through 03 --workshop 03 >/dev/null
  for folder in handout workshop; do
    # shellcheck disable=SC2046
    check_all "$folder" $(sample "$folder")
    for file in .vscode/c_cpp_properties.json .vscode/tasks.json .devcontainer/devcontainer.json Containerfile \
        grader/editors/completion.bash; do
      cmp "$file" "$work/$folder/$file"
    done
    grep -q '^## Your editor' "$work/$folder/docs/student.md" || { echo "FAIL  $folder: its guide names no editor"; exit 1; }
  done
fi
[ "$failures" = 0 ]
