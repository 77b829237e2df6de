# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Runs the stages of ./test, and says meanwhile which are running, how far they are, and how long the rest may take.
#
# Interface (after bootstrap.sh and testing.sh):
#   patina_run_stages STAGE...   runs them and the stage `build` with ctest, and returns its exit code
#
# Invariant: while a stage runs, build/stages/NAME.began holds the time at which it began, and the last line of
# NAME.progress says how far it is. Afterwards NAME.ended exists (stage.sh).

# shellcheck disable=SC2154  # patina_records and patina_build_folder are set by the other two scripts

# What a stage's tests or its grader have last said, otherwise ninja's last count.
patina_stage_progress() {
  { sed -n 's|^\[\([1-9][0-9]*/[0-9]*\)\].*|Building \1|p' "$patina_records/$1.log"
    sed 's/\( \.\.\.\)\{0,1\} ([0-9]* s so far)$//' "$patina_records/$1.progress"
  } 2>/dev/null | tail -n 1 | cut -c 1-60
}

# Reads lines of a stage and the seconds that it has run. Prints nothing unless each stage has a known duration.
patina_time_left() {
  table=$PATINA_ROOT/grader/tests/durations.txt
  [ -f "$table" ] || return 0
  awk 'NR == FNR { if (!/^#/) seconds[$1] = $2; next }
       !($1 in seconds) { is_unknown = 1 }
       seconds[$1] > $2 { left += seconds[$1] - $2 }
       END { if (!is_unknown && left > 0) printf ", about %d min left", left / 60 + 1 }' "$table" -
}

patina_stages_sentence() {
  ended=0 running='' open='' now=$(date +%s)
  for stage; do
    if [ -e "$patina_records/$stage.ended" ]; then
      ended=$((ended + 1))
    elif { read -r began <"$patina_records/$stage.began"; } 2>/dev/null; then
      said=$(patina_stage_progress "$stage")
      running="$running; $stage${said:+: $said}"
      open="$open$stage $((now - began))\n"
    else
      open="$open$stage 0\n"
    fi
  done
  echo "$ended of $# stages done$(printf '%b' "$open" | patina_time_left)$running"
}

patina_run_stages() {
  case " $* " in *' build '*) ;; *) set -- build "$@" ;; esac
  for stage; do rm -f "$patina_records/$stage.began" "$patina_records/$stage.ended"; done
  pattern=$(printf '%s|' "$@")
  {
    patina_beat &
    ctest --test-dir "$patina_build_folder" -R "^(${pattern%|})\$" -j "$(($(patina_jobs) > 1 ? 2 : 1))" \
          --no-label-summary --output-on-failure --no-tests=error 2>&1 && echo patina-exit:0 || echo "patina-exit:$?"
  } </dev/null | (
    begun=
    while IFS= read -r line; do
      case $line in
        patina-exit:*) patina_progress_end; exit "${line#patina-exit:}" ;;
        *patina-beat)  # it may come in the middle of a line
          begun=$begun${line%patina-beat}
          ! patina_is_progress_due || patina_progress "$(patina_stages_sentence "$@")" ;;
        *) patina_progress_end; printf '%s\n' "$begun$line"; begun= ;;
      esac
    done
    exit 1
  )
}
