# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Runs the stages of ./test, and shows which are running, their progress, and an estimate of the time left.
#
# Interface (after bootstrap.sh and testing.sh):
#   patina_run_stages STAGE...   runs these stages and the stage `build` with ctest, and returns ctest's exit code
#
# Invariant: while a stage runs, build/stages/NAME.began holds the time at which it began, and the last line of
# NAME.progress says how far it is. Afterwards NAME.ended exists (stage.sh).

# shellcheck disable=SC2154  # patina_records and patina_build_folder are set by the other two scripts

# Prints the last progress line from a stage's tests or its grader. If there is none, prints ninja's last count.
patina_stage_progress() {
  { sed -n 's|^\[\([1-9][0-9]*/[0-9]*\)\].*|Building \1|p' "$patina_records/$1.log"
    sed 's/\( \.\.\.\)\{0,1\} ([0-9]* s so far)$//' "$patina_records/$1.progress"
  } 2>/dev/null | tail -n 1 | cut -c 1-60
}

# Prints an estimate of the time left. The input has a line for each stage: its name, "ended", "running" or "waiting",
# and the seconds since it began.
# Prints nothing unless each stage has a known duration.
#
# As in grader/report/time_left.hpp, the remaining work is assumed to go at the same pace as the finished work. A
# stage's declared duration is the time that the stage adds to a whole run. Most stages run two at a time, so such a
# stage really runs for twice its declared duration. The stage `build` is not used to compute the pace, because its work
# is often done before the run begins.
patina_time_left() {
  { patina_stage_table seconds alone; cat; } | awk -F '\t' '
    $2 !~ /^[a-z]/ { seconds[$1] = $2; lanes[$1] = $3 == "yes" ? 1 : 2; next }
    seconds[$1] == "" { is_unknown = 1 }
    { part = $2 == "ended" || $3 / lanes[$1] > seconds[$1] ? seconds[$1] : $3 / lanes[$1]
      rest = seconds[$1] - part
      left += rest
      if (rest * lanes[$1] > longest) longest = rest * lanes[$1]
      if ($1 != "build") { done += part; if ($3 > spent) spent = $3 } }
    END { if (longest > left) left = longest  # one long stage cannot be split across two cores
          if (done >= 60) left *= spent / done
          if (!is_unknown && left > 0) printf ", about %d min left", left / 60 + 1 }'
}

patina_stages_sentence() {
  ended=0 running='' states='' now=$(date +%s)
  for stage; do
    state=running
    { read -r began <"$patina_records/$stage.began"; } 2>/dev/null || state=waiting began=$now
    if [ -e "$patina_records/$stage.ended" ]; then
      state=ended ended=$((ended + 1))
    elif [ "$state" = running ]; then
      said=$(patina_stage_progress "$stage")
      running="$running; $stage${said:+: $said}"
    fi
    states="$states$stage\t$state\t$((now - began))\n"
  done
  echo "$ended of $# stages done$(printf '%b' "$states" | patina_time_left)$running"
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
        *patina-beat)  # a heartbeat may arrive in the middle of one of ctest's lines
          begun=$begun${line%patina-beat}
          ! patina_is_progress_due || patina_progress "$(patina_stages_sentence "$@")" ;;
        *) patina_progress_end; printf '%s\n' "$begun$line"; begun= ;;
      esac
    done
    exit 1
  )
}
