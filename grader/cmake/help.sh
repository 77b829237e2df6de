# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Prints ./grade --help before the grader is built. It reads the commands from cli/main.cpp and their descriptions from
# the message catalogue. Part of bootstrap.sh.
#
# Interface:
#   patina_help [all]              prints the help text on stdout; without "all", only two groups of commands
#   patina_verbs                   prints the commands, one per line
#   patina_name_first_page [TASK]  before the first build, suggests a page to read while waiting

patina_sentence() {  # $1 is a message's id in the catalogue; the text may be on the line below the id
  sed -n "/^ *\"$1\":/{
    /\": *\$/N
    s/^ *\"$1\": *\n* *\"\(.*\)\",*\$/\1/p
  }" "$PATINA_ROOT"/grader/report/messages/en.*json
}

patina_groups_and_verbs() {  # prints commands, and each group's heading as a message id (it has a dot)
  sed -n -e 's/^  arguments.group(say("\(.*\)"));$/\1/p' -e 's/^  add_\([a-z_]*\)(arguments, context);$/\1/p' \
    "$PATINA_ROOT/grader/cli/main.cpp" | tr _ - | grep -vx verbs
}

patina_verbs() { patina_groups_and_verbs | grep -vF .; }

patina_help_text() {  # $1 is a message's id in the catalogue
  english=$(patina_sentence "$1") chinese=
  [ "${PATINA_LANG-}" != zh ] ||
    chinese=$(grep -hF "\"$english\": " "$PATINA_ROOT"/grader/report/messages/zh/*.json | sed -n '1s/.*": "\(.*\)",*$/\1/p')
  printf '%b\n' "${chinese:-$english}"
}

patina_help() {
  patina_help_text main.about
  patina_help_text main.usage
  width=64
  [ "${PATINA_LANG-}" != zh ] || width=999  # do not wrap Chinese: fold would cut a multibyte character
  groups=0
  patina_groups_and_verbs |
    while read -r name; do
      case $name in *.*) groups=$((groups + 1)) ;; esac
      [ "$groups" -le 2 ] || [ "${1-}" = all ] || continue
      case $name in
        *.*) printf '\n%s:\n' "$(patina_help_text "$name")" ;;
        *)
          printf '  %-14s' "$name"
          patina_help_text "${name#course-}.about" | fold -s -w "$width" | sed 's/ $//; 2,$s/^/                /' ;;
      esac
    done
  printf '\n'
  patina_help_text main.footer
  [ "${1-}" = all ] || patina_help_text main.more
}

# Suggests the page of the given task, or of the first task. In a handout the default is README.md, because only that
# file says which task comes first.
patina_name_first_page() {
  [ ! -e "$PATINA_ROOT/build/grader" ] && [ ! -e "$PATINA_ROOT/.grader/progress.sqlite3" ] || return 0
  pages=$(cat "$PATINA_ROOT"/labs/*/lab.json 2>/dev/null | grep -o '"chapter": *"[^"]*"' | cut -d '"' -f 4) || :
  first=$pages
  [ ! -d "$PATINA_ROOT/grader/starters" ] || first=README.md
  page=$({ echo "$pages" | grep -F "/${1%%.*}-" || echo "$first"; } | sed -n 1p)
  [ -z "$page" ] || patina_say "While the grader is built, read $page" ""
}
