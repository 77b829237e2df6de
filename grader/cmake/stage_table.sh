#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# stage_table.sh FIELD...: prints a line for each stage of ./test, in the order in which they start. A line has the
# stage's name and then these fields, with tabs between them. A field that the stage lacks is empty.
#
# The stages are declared in grader/tests/stages/table (CONTRIBUTING.md explains the fields). A handout has no such
# folder, and uses handout_stages.ini instead.
#
# A stage NAME with the field all_runs has a longer twin, NAME-all. The twins of a tier start where the table has the
# section [twins TIER].
set -eu
fields=$*
cd "$(dirname -- "$0")"
if [ -d ../tests/stages/table ]; then set -- ../tests/stages/table/*.ini; else set -- handout_stages.ini; fi

awk -v "fields=$fields" '
  function twin_value(stage, name,    text) {
    if ((stage, "all_" name) in value) return value[stage, "all_" name]
    text = name == "seconds" ? "" : value[stage, name]
    if (name == "command") sub(/^[$]short /, "$pytest ", text)
    return text
  }
  function print_stage(stage, is_twin,    j, line) {
    line = stage (is_twin ? "-all" : "")
    for (j = 1; j <= wanted; ++j) line = line "\t" (is_twin ? twin_value(stage, field[j]) : value[stage, field[j]])
    print line
  }
  /^\[twins / { twins_tier[++count] = substr($2, 1, length($2) - 1); next }
  /^\[/ { stage = substr($1, 2, length($1) - 2); stages[++count] = stage }
  /^[a-z_]+ = / { value[stage, $1] = substr($0, length($1) + 4) }
  END {
    wanted = split(fields, field, " ")
    for (i = 1; i <= count; ++i) {
      if (i in twins_tier) {
        for (k = 1; k <= count; ++k) if (value[stages[k], "all_runs"] == twins_tier[i]) print_stage(stages[k], 1)
      } else {
        print_stage(stages[i], 0)
      }
    }
  }' "$@"
