# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# What ./grade and ./test share: from a machine that has only a shell to a grader that is built.
#
# Interface (PATINA_ROOT is set and exported):
#   patina_examine           ends with what to type where build/ or the compiler cannot be used
#   patina_wanted            the program to build: demo for that verb and otherwise everyday, unless a program has
#                            asked for a larger one (cli/start.hpp)
#   patina_is_fresh          is it built from the files that are here now?
#   patina_finds_installed   is a whole one installed that is of this version? Either way, patina_grader is its path
#   patina_help              what ./grade --help says before there is a grader
#   patina_lock              waits for another ./grade or ./test that installs or builds
#   patina_install           installs what packages.txt asks for, or says what to type (exit 75)
#   patina_build TARGET      configures build/grader if need be, and builds (exit 70 if it cannot)
#
# POSIX sh and what Debian calls essential (coreutils, diffutils, findutils, grep, sed, util-linux), no
# more. Everything is said on stderr: stdout belongs to the report. These sentences stand here and not
# in the catalogue because there is no grader yet that could read it.

patina_build_folder=$PATINA_ROOT/build/grader
patina_grader=$patina_build_folder/grader
patina_wanted=everyday
[ "${1-}" != demo ] || [ -n "${PATINA_EVERYDAY-}" ] || patina_wanted=demo
[ -z "${PATINA_LEARNER-}" ] || patina_wanted=learner
[ -z "${PATINA_WHOLE-}" ] || patina_wanted=grader
unset PATINA_EVERYDAY PATINA_LEARNER PATINA_WHOLE

# A script that is told to stop says nothing more, least of all that a build has failed.
trap 'exit 130' INT
trap 'exit 143' TERM HUP

patina_say() { for patina_line; do patina_translated "$patina_line"; done >&2; }  # a line an argument
patina_fail() { patina_exit=$1; shift; patina_say "$@"; exit "$patina_exit"; }

# Yes is the default. Without a terminal nobody is asked, and the answer is no.
patina_ask() {
  [ -t 0 ] && [ -t 2 ] || return 1
  printf '%s [Y/n] ' "$(patina_translated "$1")" >&2
  read -r answer || return 1
  case $answer in '' | [Yy]*) ;; *) return 1 ;; esac
}

# A compiler says nothing for twenty seconds, so this drives the progress line. It ends when its reader has gone.
patina_beat() {
  exec 9>&- 2>/dev/null
  while echo patina-beat; do sleep 1; done
}

# A wait is the life of the subshell that calls these. On a terminal it has one line, which is written over; elsewhere
# it gets a line twice a minute.
patina_is_progress_due() {
  patina_waited=$(date +%s)
  patina_waited=$((patina_waited - ${patina_wait_began:=$patina_waited}))
  [ -t 2 ] || [ "$patina_waited" -ge "${patina_next_line:-15}" ]
}
patina_progress() {
  patina_is_progress_due || return 0
  patina_so_far=$(patina_translated "(${patina_waited} s so far)")
  patina_next_line=$((patina_waited + 30))
  if [ -t 2 ]; then
    printf '\r\033[K\033[?7l%s %s\033[?7h' "$1" "$patina_so_far" >&2  # a narrow terminal must not wrap it
  else
    printf '  %s %s\n' "$1" "$patina_so_far" >&2
  fi
}
patina_progress_end() { [ ! -t 2 ] || printf '\r\033[K' >&2; }

# Held by descriptor 9 until the script ends or says exec 9>&-.
patina_lock() {
  patina_examine_room  # makes build/
  [ -w "$PATINA_ROOT/build" ] ||
    patina_fail 75 "Patina builds inside its own folder, and you may not write to $PATINA_ROOT." \
                   "Copy the folder to a place of yours, and start there."
  exec 9>>"$PATINA_ROOT/build/.lock"
  command -v flock >/dev/null || return 0
  flock -n 9 && return 0
  patina_say "Another ./grade or ./test is building here: waiting for it."
  flock 9
}

# shellcheck source=grader/cmake/language.sh
. "$PATINA_ROOT/grader/cmake/language.sh"
# shellcheck source=grader/cmake/examine.sh
. "$PATINA_ROOT/grader/cmake/examine.sh"
# shellcheck source=grader/cmake/inputs.sh
. "$PATINA_ROOT/grader/cmake/inputs.sh"
# shellcheck source=grader/cmake/help.sh
. "$PATINA_ROOT/grader/cmake/help.sh"
# shellcheck source=grader/cmake/install.sh
. "$PATINA_ROOT/grader/cmake/install.sh"
# shellcheck source=grader/cmake/conda.sh
. "$PATINA_ROOT/grader/cmake/conda.sh"
# shellcheck source=grader/cmake/build.sh
. "$PATINA_ROOT/grader/cmake/build.sh"
# shellcheck source=grader/cmake/installed.sh
. "$PATINA_ROOT/grader/cmake/installed.sh"
