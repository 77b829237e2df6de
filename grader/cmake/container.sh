#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# ./grade on a Mac or on Windows: runs the same command in a container of its own (docs/containers.md).
#
#   sh grader/cmake/container.sh [ARGUMENT...]     the arguments of ./grade
#
# This script uses only POSIX sh, and no GNU tools. It leaves stdout to the grader.
set -euf
unset CDPATH
root=$(cd -- "$(dirname -- "$0")/../.." && pwd -P)
options=

# shellcheck source=grader/cmake/container_engine.sh
. "$root/grader/cmake/container_engine.sh"

add_options() {  # adds options for `podman run` or `docker run`, skipping duplicates
  for option; do
    case $newline$options in *"$newline$option$newline"*) ;; *) options=$options$option$newline ;; esac
  done
}

# The volume's name includes the name of the course's folder, so that users recognise it in a list of volumes. The
# checksum of the path distinguishes two folders with the same name.
volume_name() {
  printf 'patina-%s-%s\n' "$(printf %s "${root##*/}" | LC_ALL=C tr -cd A-Za-z0-9_-)" \
         "$(printf %s "$root" | cksum | tr -cd 0-9)"
}

# The container's user has to own the course's files. A rootless engine maps the laptop's user to the container's root.
# Podman could map it to another user (--userns=keep-id), but may then copy the whole image to change its owner. Docker
# Desktop makes the files belong to any user, and Docker on Linux does not.
choose_user() {
  if [ "$engine" = podman ]; then
    add_options --user=0:0 --security-opt=label=disable
  elif [ "$(uname -s)" = Linux ]; then
    case $("$engine" info --format '{{.SecurityOptions}}' </dev/null) in
      *rootless*) add_options --user=0:0 ;;
      *) add_options "--user=$(id -u):$(id -g)" --env=HOME=/tmp ;;
    esac
  fi
}

choose_engine
mkdir -p "$root/build"  # otherwise the engine makes the mount point, and it belongs to root
add_options --rm --init "--volume=$(native_path "$root"):/course" "--volume=$(native_path "$root"):/laptop" \
            "--volume=$(volume_name):/course/build"
choose_user
plain_options=$options
add_options "--env=PATINA_HOST_ROOT=$(native_path "$root")" --env=NO_COLOR --env=PATINA_LANG --env=PATINA_RECHECK

# Tab completion prints no message, and builds neither the image nor the grader.
case ${1-} in --complete=*)
  [ "$labels" != absent ] || exit 75
  # shellcheck disable=SC2086  # $options is split into one argument per line
  exec "$engine" run $options patina sh /course/grader/editors/complete.sh "${1#*=}" ;;
esac

[ "$(uname -s)" = Linux ] || say "Patina needs Linux, so it runs in a container (${engine})."
# shellcheck source=grader/cmake/container_arguments.sh
. "$root/grader/cmake/container_arguments.sh"
for word; do
  shift
  take_word
  set -- "$@" "$word"
done
add_options_of_command
prepare_image </dev/null
# shellcheck source=grader/cmake/container_run.sh
. "$root/grader/cmake/container_run.sh"
# shellcheck disable=SC2086
run_container $options patina sh /course/grade "$@"

# A background process sends a workshop guest's verdicts to the room, but that process dies when its container exits. So
# after the command, a second, detached container finishes the delivery.
# shellcheck disable=SC2086
[ ! -f "$root/.grader/guest/room" ] ||
  "$engine" run --detach $plain_options patina /course/build/grader/bin/workshop deliver >/dev/null </dev/null || :
exit "$status"
