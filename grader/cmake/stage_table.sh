#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# stage_table.sh FIELD...: prints a line for each stage of ./test, in the order in which they start. A line has the
# stage's name and then these fields, with tabs between them. A field that the stage lacks is empty.
#
# The stages are declared in grader/tests/stages/table (CONTRIBUTING.md explains the fields). A handout has no such
# folder, and uses handout_stages.ini instead.
set -eu
fields=$*
cd "$(dirname -- "$0")"
if [ -d ../tests/stages/table ]; then set -- ../tests/stages/table/*.ini; else set -- handout_stages.ini; fi

awk -v "fields=$fields" '
  /^\[/ { stage = substr($1, 2, length($1) - 2); stages[++count] = stage }
  /^[a-z_]+ = / { value[stage, $1] = substr($0, length($1) + 4) }
  END {
    wanted = split(fields, field, " ")
    for (i = 1; i <= count; ++i) {
      line = stages[i]
      for (j = 1; j <= wanted; ++j) line = line "\t" value[stages[i], field[j]]
      print line
    }
  }' "$@"
