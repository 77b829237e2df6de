# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Completion of ./grade in zsh: source this file. It uses the course that the typed ./grade belongs
# to.
_patina_grade() {
  local grade=${${(Q)words[1]}/#\~/$HOME}
  local script=${grade:c:A:h}/grader/editors/complete.sh
  local -a offers
  [[ -f $script ]] && offers=(${(f)"$(sh $script "${(@)words[2,CURRENT-1]}" "$PREFIX")"})
  offers=(${offers/$'\t'/:})
  _describe grade offers || _files
}
(( $+functions[compdef] )) || { autoload -Uz compinit && compinit }
compdef _patina_grade grade
