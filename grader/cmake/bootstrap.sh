# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Shell functions that ./grade and ./test share. They install the missing packages and build the grader, on a machine
# that may have nothing but a shell.
#
# Interface (PATINA_ROOT is set and exported):
#   patina_examine          exits with instructions if build/ or the compiler cannot be used
#   patina_wanted           a variable with the program to build: `demo` for ./grade demo and otherwise `everyday`,
#                           unless a program has asked for a larger one (cli/start.hpp)
#   patina_is_fresh         is that program built from the current sources?
#   patina_finds_installed  is a complete grader of this version installed? If this function or patina_is_fresh
#                           succeeds, the variable patina_grader holds the program's path
#   patina_help             prints ./grade --help before the grader is built
#   patina_lock             waits for any other ./grade or ./test that is installing or building
#   patina_install          checks the compiler and CMake, and installs the packages in packages.txt, or says how
#                           to get them (exit 75)
#   patina_build TARGET     configures build/grader if necessary, and builds TARGET (exit 70 on failure)
#
# These scripts use only POSIX sh and Debian's essential packages (coreutils, diffutils, findutils, grep, sed,
# util-linux). They print all messages on stderr, because stdout is reserved for the report. The messages are written
# here, not in the message catalogue, because the grader that reads the catalogue is not built yet.

patina_build_folder=$PATINA_ROOT/build/grader
patina_grader=$patina_build_folder/grader
patina_wanted=everyday
[ "${1-}" != demo ] || [ -n "${PATINA_EVERYDAY-}" ] || patina_wanted=demo
[ -z "${PATINA_LEARNER-}" ] || patina_wanted=learner
[ -z "${PATINA_WHOLE-}" ] || patina_wanted=grader
unset PATINA_EVERYDAY PATINA_LEARNER PATINA_WHOLE

# Exit silently on a signal, so that an interrupted build is not reported as a failed build.
trap 'exit 130' INT
trap 'exit 143' TERM HUP

patina_say() { for patina_line; do patina_translated "$patina_line"; done >&2; }  # prints one line per argument
patina_fail() { patina_exit=$1; shift; patina_say "$@"; exit "$patina_exit"; }

# Asks a yes/no question, with yes as the default. Without a terminal, it asks nothing and the answer is no.
patina_ask() {
  [ -t 0 ] && [ -t 2 ] || return 1
  printf '%s [Y/n] ' "$(patina_translated "$1")" >&2
  read -r answer || return 1
  case $answer in '' | [Yy]*) ;; *) return 1 ;; esac
}

# Prints a heartbeat line every second. The heartbeat keeps the progress line moving while a compiler is silent, which
# can last twenty seconds. The loop ends when the pipe's reader exits.
patina_beat() {
  exec 9>&- 2>/dev/null
  while echo patina-beat; do sleep 1; done
}

# The next two functions show progress. They count the waiting time from their first call in the current subshell. On a
# terminal they keep overwriting one line. Otherwise they print a new line every 30 seconds.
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
    printf '\r\033[K\033[?7l%s %s\033[?7h' "$1" "$patina_so_far" >&2  # ?7l stops a narrow terminal from wrapping
  else
    printf '  %s %s\n' "$1" "$patina_so_far" >&2
  fi
}
patina_progress_end() { [ ! -t 2 ] || printf '\r\033[K' >&2; }

# File descriptor 9 holds the lock until the script exits or runs `exec 9>&-`.
patina_lock() {
  patina_examine_room  # makes build/
  [ -w "$PATINA_ROOT/build" ] ||
    patina_fail 75 "Patina builds inside its own folder, and you may not write to ${PATINA_HOST_ROOT:-$PATINA_ROOT}." \
                   "Copy the folder to a place of yours, and start there."
  exec 9>>"$PATINA_ROOT/build/.lock"
  command -v flock >/dev/null || return 0
  flock -n 9 && return 0
  patina_say "Another ./grade or ./test is building here: waiting for it."
  flock 9
}

# shellcheck source=grader/cmake/language.sh
. "$PATINA_ROOT/grader/cmake/language.sh"
# shellcheck source=grader/cmake/toolchain.sh
. "$PATINA_ROOT/grader/cmake/toolchain.sh"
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
