#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# clang-format and clang-tidy on the course's own C++ files, tests too. The files that are older than these checks are
# exempt, wherever they move: exempt.txt lists them, and only shrinks. 77 (skipped) without the tool.
#
#   own_code.sh format              all files, with clang-format 16: versions differ in how they break lines
#   own_code.sh tidy [FOLDER...]    these folders or all, with the checks of .clang-tidy
#   own_code.sh tidy --sample       two folders, as in ./test: first those that the last commit changed
#   own_code.sh follow-moves        rewrites exempt.txt after files on it were moved or removed, and that is committed
set -eu
cd "${PATINA_ROOT:-$(dirname -- "$0")/../..}"
# shellcheck source=grader/tests/common.sh
. grader/tests/common.sh
export LC_ALL=C
exempt=grader/tests/exempt.txt
exempt_max=1639
work=$PWD/build/tidy

# Not starters, which are derived, nor inputs of tests and exercises, which are faulty on purpose.
all_files() {
  find grader labs solutions -name '*.[ch]pp' |
    grep -vE '^(labs/[^/]*/src|grader/tests/data|grader/course/practice)/' | sort
}
new_files() { all_files | comm -23 - "$exempt"; }
folders() { sed 's|/[^/]*$||' | sort -u; }

check_list() {
  sort -c "$exempt"
  [ "$(wc -l <"$exempt")" -le "$exempt_max" ] || { echo "$exempt has grown: no new file is exempt."; exit 1; }
  gone=$(all_files | comm -13 - "$exempt")
  [ -n "$gone" ] || return 0
  printf '%s\n' "$gone" "These files of $exempt are gone. Commit, then: sh grader/tests/own_code.sh follow-moves"
  exit 1
}

# A file has moved if git says so, or if one commit removes it and adds a file of its name. A header whose bodies
# went into a source has not become that source.
follow_moves() {
  all_files | comm -13 - "$exempt" | while read -r file; do
    while [ -n "$file" ] && [ ! -e "$file" ]; do
      commit=$(git log -1 --format=%H --no-renames --diff-filter=D -- "$file")
      [ -n "$commit" ] || { echo "No commit removes $file." >&2; exit 1; }
      file=$(git show --format= --name-status -M30% -l0 "$commit" | awk -v "file=$file" '
        function name(path) { sub(/.*\//, "", path); return path }
        function kind(path) { sub(/.*\./, "", path); return path }
        /^R/ && $2 == file && kind($3) == kind(file) { moved = $3 }
        /^A/ && name($2) == name(file) { added = $2 }
        END { print moved != "" ? moved : added }')
    done
    echo "$file"
  done >"$work/moved"
  sort -u "$exempt" "$work/moved" >"$work/known"
  all_files | comm -12 - "$work/known" >"$exempt"
  echo "$(wc -l <"$exempt") files are exempt. Lower exempt_max in $0 to that."
}

format() {
  command -v clang-format-16 >/dev/null || { echo "There is no clang-format-16 here."; exit 77; }
  check_list
  new_files | xargs clang-format-16 --dry-run -Werror || { echo "To fix a file: clang-format-16 -i FILE"; exit 1; }
  echo "ok    $(new_files | wc -l) files"
}

# tidy_unit UNIT FOLDER FILE...: the new files of a folder as one unit, since nearly all time goes to their headers.
tidy_unit() {
  unit=$1 folder=$2
  shift 2
  sh grader/cmake/join.sh "$unit" "$@"
  flags="-I. -I$folder -I$folder/.. -I$folder/../.. -Igrader/testkit/include -Ibuild/plain/moved"
  for path in solutions/*/src labs/*/include labs/*/apps labs/05-cluster labs/05-cluster/apps/patina; do
    flags="$flags -I$path"
  done
  [ -f /usr/include/catch2/catch.hpp ] || flags="$flags -Igrader/testkit/catch2_v3"
  case $folder in
    */explore) flags="$flags -DPATINA_EXPLORE" ;;
    */compile) flags="$flags -DPATINA_TWIN" ;;  # the form of the test that compiles
  esac
  filter=$(for file; do echo "(^|/)(${folder##*/}|\\.\\.?)/${file##*/}\$"; done | paste -sd '|')
  # shellcheck disable=SC2086  # one flag a word
  "$tool" --quiet --config-file=.clang-tidy --warnings-as-errors='*' --header-filter="$filter" "$unit" -- -std=c++20 -w \
    $flags -DPATINA_ROOT='"."' -DPATINA_VERSION='"0"' -DPATINA_PROGRAM='""' -DPATINA_PRELOAD='""' \
    -DPATINA_HAS_OPENSSL -DPATINA_HAS_LIBEDIT >"$unit.log" 2>&1
}

tidy_folder() {
  folder=${1%/}
  unit=$work/$(echo "$folder" | tr / _).cpp
  set --
  for file in $(new_files | grep "^$folder/[^/]*$"); do set -- "$@" "$PWD/$file"; done
  [ $# -gt 0 ] || { echo "skipped: $folder has no new file"; return; }
  if ! tidy_unit "$unit" "$folder" "$@"; then
    # Only rooms promise that their files can be joined.
    grep -qE 'error: (redefinition|.* is ambiguous)' "$unit.log" || { cat "$unit.log"; exit 1; }
    for file; do tidy_unit "$unit" "$folder" "$file" || { cat "$unit.log"; exit 1; }; done
  fi
  echo "ok    $folder: $# files"
}

tidy() {
  tool=$(command -v clang-tidy-16 || command -v clang-tidy-19) || { echo "There is no clang-tidy 16 or 19 here."; exit 77; }
  if [ $# = 1 ] && [ "$1" != --sample ]; then tidy_folder "$1"; return; fi
  check_list
  new_files >"$work/new"
  case ${1-} in
    '') folders <"$work/new" ;;
    --sample)
      { changed_files | sort | comm -12 - "$work/new" | folders | pick 2; folders <"$work/new" | pick 2; } |
        awk '!seen[$0]++ && ++count <= 2' ;;
    *) printf '%s\n' "$@" ;;
  esac | xargs -r -n 1 -P "$(nproc)" sh grader/tests/own_code.sh tidy || exit 1
}

mkdir -p "$work"
case ${1-} in
  format) format ;;
  tidy) shift; tidy "$@" ;;
  follow-moves) follow_moves ;;
  *) sed -n 's/^#   //p' grader/tests/own_code.sh; exit 2 ;;
esac
