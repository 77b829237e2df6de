# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Translates the shell scripts' messages into Chinese. The grader cannot do that, because these messages are printed
# before it is built. Part of bootstrap.sh and container.sh.
#
# Interface:
#   patina_translated TEXT  prints the translation of TEXT, or TEXT itself if there is none. A message may have at most
#                           one placeholder

patina_translated() (
  file=$PATINA_ROOT/grader/report/messages/zh/start.json
  if [ "${PATINA_LANG-}" != zh ] || [ ! -f "$file" ]; then printf '%s\n' "$1"; exit; fi
  hole='{0}'
  while IFS='"' read -r _ english _ chinese _; do
    before=${english%"$hole"*} after=${english#*"$hole"}
    [ -n "$chinese" ] || continue
    case $1 in
      "$english") set -- "$chinese"; break ;;
      "$before"*"$after")
        filling=${1#"$before"}
        set -- "${chinese%"$hole"*}${filling%"$after"}${chinese#*"$hole"}"
        break ;;
    esac
  done <"$file"
  printf '%s\n' "$1"
)
