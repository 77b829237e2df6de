# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# ./grade --help where there is no grader yet: its verbs, in the words that it would use. Part of
# bootstrap.sh.
#
# Interface:
#   patina_help          prints what there is, on stdout
#   patina_verbs         prints the verbs, one a line

patina_sentence() {  # id in the catalogue; its text may stand on the line below
  sed -n "/^ *\"$1\":/{
    /\": *\$/N
    s/^ *\"$1\": *\n* *\"\(.*\)\",*\$/\1/p
  }" "$PATINA_ROOT"/grader/report/messages/en.*json
}

patina_verbs() {
  sed -n 's/^  add_\([a-z_]*\)(arguments, context);$/\1/p' "$PATINA_ROOT/grader/cli/main.cpp" | tr _ - |
    grep -vx verbs
}

patina_help() {
  patina_sentence main.about
  printf 'Usage: ./grade [VERB] [WHAT]\n\n'
  patina_verbs |
    while read -r verb; do
      about=$(patina_sentence "$verb.about")
      [ -z "$about" ] || printf '  %-10s %s\n' "$verb" "$about"
    done
  printf '\n'
  patina_sentence main.footer
}
