# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# What the scripts of the stages share. The folder of the course is the current one.
#
# Interface:
#   can WHAT COMMAND...    does the command succeed? If not, says that WHAT is skipped: for a part of a stage
#                          that this machine can't check. A stage that can check nothing leaves with 77
#   may_mount              is this root, on a machine that lets root mount?
#   pick COUNT             so many lines of stdin, chosen by the commit: each commit checks another sample
#   changed_files          what the last commit and the working tree changed; nothing without history
#   tests_where PATTERN    the ids of the tests whose line in a lab.json matches this extended expression
#   tasks_where PATTERN    the tasks that have such tests

can() {
  what=$1
  shift
  "$@" >/dev/null 2>&1 || { echo "skipped: $what"; return 1; }
}

may_mount() { [ "$(id -u)" = 0 ] && unshare --mount true; }

pick() {
  commit=$(git rev-parse HEAD 2>/dev/null) || commit=000000
  awk -v "seed=$((0x$(printf %.6s "$commit")))" 'BEGIN { srand(seed) } { printf "%.9f %s\n", rand(), $0 }' |
    LC_ALL=C sort | sed -n "1,$1s/^[^ ]* //p"
}

changed_files() {
  git diff --name-only HEAD~1 2>/dev/null || :
  git ls-files --others --exclude-standard 2>/dev/null || :
}

tests_where() { grep -hE "$1" labs/*/lab.json | sed -n 's/.*{"id": "\([0-9a-z.]*\)", "task".*/\1/p'; }
tasks_where() { tests_where "$1" | cut -d. -f1 | sort -u; }
