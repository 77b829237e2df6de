# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Runs one container so that it behaves like a command of the laptop. Part of container.sh.
#
# Interface:
#   run_container ARGUMENT...   the arguments are those of `podman run`. Sets `status` to the command's exit code
#
# Invariant: the container ends when this script ends, whatever ends the script, and when its terminal is closed.

: "${engine:?}"
container=patina-$$-$(date +%s)

remove_container() { { "$engine" stop "$container"; "$engine" rm --force "$container"; } >/dev/null 2>&1 </dev/null || :; }

# A container outlives the engine's client, and a closed terminal may end the client before it has forwarded the signal.
# So a watchdog waits until this script has ended, or until its terminal is closed. It tries twice, because the container
# may have been just starting.
start_watchdog() {
  watchdog=$( (
    trap '' HUP INT TERM
    [ -z "$has_terminal" ] || exec 5>&2
    exec 2>/dev/null
    while kill -0 $$ && { [ -z "$has_terminal" ] || [ -t 5 ]; }; do sleep 1; done
    remove_container
    sleep 3
    remove_container
  ) >/dev/null </dev/null & echo $!)
}

# Both engines take Ctrl-P as the first of their keys for detaching, but gdb and the demo's prompt need it. Only Podman
# can turn these keys off.
run_in_terminal() {
  [ "$engine" = podman ] && keys=--detach-keys= || keys=--detach-keys=ctrl-^,ctrl-^
  if has winpty; then
    # In Git Bash, a container's terminal needs winpty. winpty rewrites every path in its arguments, so we create the
    # container first, and pass winpty only the container's name.
    "$engine" create --interactive --tty "$@" >/dev/null && winpty "$engine" start --attach --interactive "$keys" "$container"
  else
    "$engine" run --interactive --tty "$keys" "$@"
  fi
}

# If a pipe's reader leaves early, as `head` does, an engine prints an error of its own. A native command ends silently
# by SIGPIPE, with the exit code 141. So the output goes through cat, and the first exit code on descriptor 3 counts.
run_into_pipe() {
  { codes=$(
    trap : INT
    {
      { trap : INT; "$engine" run "$@" 3>&- 4>&- && echo 0 >&3 || echo $? >&3; } |
        { trap '' INT; cat >&4 2>/dev/null || { echo 141 >&3; remove_container 3>&- & cat >/dev/null; }; }
    } 3>&1
  ); } 4>&1
  return "${codes%%[!0-9]*}"
}

run_container() {
  set -- "--name=$container" --stop-timeout=3 "$@"
  # A container's terminal mixes stderr into stdout, so it gets one only if nothing is redirected.
  [ -t 0 ] && [ -t 1 ] && [ -t 2 ] && has_terminal=yes || has_terminal=
  start_watchdog
  trap : INT  # the engine forwards Ctrl-C, and the command decides what to do
  status=0
  if [ -n "$has_terminal" ]; then
    run_in_terminal "$@" || status=$?
  else
    # With --interactive the engine reads all input, also that of a loop around ./grade, or the keys meant for a pager.
    [ -z "${reads_input-}" ] || set -- --interactive "$@"
    if [ -p /dev/stdout ]; then run_into_pipe "$@"; else "$engine" run "$@"; fi || status=$?
  fi
  [ "$status" -lt 125 ] || remove_container  # the engine has failed, or was killed
  [ "$status" != 126 ] || [ ! -p /dev/stderr ] || status=141  # the reader of stderr has left
  kill -KILL "$watchdog" 2>/dev/null || :
}
