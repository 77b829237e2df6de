# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Completion of ./grade in bash: source this file. It uses the course that the typed ./grade belongs to.
_patina_grade() {
  local grade script
  grade=$(readlink -f -- "$(type -P -- "${COMP_WORDS[0]/#\~/$HOME}")")
  script=${grade%/*}/grader/editors/complete.sh
  COMPREPLY=()
  [[ -f $script ]] || return 0
  mapfile -t COMPREPLY < <(sh "$script" "${COMP_WORDS[@]:1:COMP_CWORD-1}" "${COMP_WORDS[COMP_CWORD]}" | cut -f 1)
}
complete -o default -F _patina_grade grade
