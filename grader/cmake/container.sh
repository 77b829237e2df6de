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
newline='
'
IFS=$newline  # lists have one item per line, because paths may contain spaces
options=

# shellcheck source=grader/cmake/language.sh
. "$root/grader/cmake/language.sh"

say() { for line; do (PATINA_ROOT=$root; patina_translated "$line"); done >&2; }
fail() { code=$1; shift; say "$@"; exit "$code"; }
has() { command -v "$1" >/dev/null; }
native_path() { if has cygpath; then cygpath -m "$1"; else printf '%s\n' "$1"; fi; }

add_options() {  # adds options for `podman run` or `docker run`, skipping duplicates
  for option; do
    case $newline$options in *"$newline$option$newline"*) ;; *) options=$options$option$newline ;; esac
  done
}

choose_engine() {
  advice=
  for engine in ${PATINA_ENGINE:-podman${newline}docker}; do
    has "$engine" || continue
    ! "$engine" info >/dev/null 2>&1 </dev/null || return 0
    advice=$advice$newline"${engine} is installed, but it is not running."$newline
    case $engine in
      podman) advice=$advice"Type: podman machine start (before the first time: podman machine init)" ;;
      *) advice=$advice"Start Docker Desktop." ;;
    esac
  done
  # shellcheck disable=SC2086  # $advice is split into one argument per line
  [ -z "$advice" ] || fail 75 "Patina needs Linux, so it runs in a container here." $advice "Then start again."
  [ -z "${PATINA_ENGINE:-}" ] || fail 75 "PATINA_ENGINE is $PATINA_ENGINE, which is not installed. Install it, or unset this."
  [ "$(uname -s)" != Linux ] || fail 75 "The container needs Podman or Docker. Install one, then start again."
  fail 75 "Patina needs Linux. There are three ways to get it on this machine (docs/containers.md):" \
          "  - Install Podman or Docker, and type ./grade again. It then runs in a container." \
          "  - Open this folder in its dev container, with VS Code or GitHub Codespaces." \
          "  - On Windows, install WSL (wsl --install), and clone the course there."
}

# Builds the image, unless its label shows that it was built from the current Containerfile and packages.txt. If the
# build fails, for example at a workshop without internet, an older image is used.
prepare_image() {
  recipe=$(cat "$root/Containerfile" "$root/grader/cmake/packages.txt" | cksum | tr -cd 0-9)
  found=$("$engine" image inspect --format '{{.Config.Labels}}' patina 2>/dev/null) || found=absent
  case $found in *"patina.recipe:$recipe"*) return 0 ;; esac
  say "Building the container's image. This needs the internet and a few minutes."
  ! (cd "$root" && "$engine" build -t patina --label "patina.recipe=$recipe" --target course -f Containerfile \
                                   grader/cmake >&2) || return 0
  [ "$found" != absent ] || fail 75 "The image could not be built: ${engine} says why above." \
                                    "If Docker Hub is out of reach, docs/containers.md says how to use a mirror." \
                                    "Without internet, take it from the host's stick: ${engine} load -i patina.tar"
  say "The image could not be rebuilt. Going on with the older one."
}

# The volume's name includes the name of the course's folder, so that users recognise it in a list of volumes. The
# checksum of the path distinguishes two folders with the same name.
volume_name() {
  printf 'patina-%s-%s\n' "$(printf %s "${root##*/}" | LC_ALL=C tr -cd A-Za-z0-9_-)" \
         "$(printf %s "$root" | cksum | tr -cd 0-9)"
}

# The container's user has to own the course's files. Docker Desktop arranges that, but Docker on Linux does not.
choose_user() {
  if [ "$engine" = podman ]; then
    add_options --userns=keep-id:uid=1000,gid=1000 --security-opt=label=disable
  elif [ "$(uname -s)" = Linux ]; then
    case $("$engine" info --format '{{.SecurityOptions}}' </dev/null) in
      *rootless*) add_options --user=0:0 ;;  # rootless Docker maps the host's user to root
      *) add_options "--user=$(id -u):$(id -g)" --env=HOME=/tmp ;;
    esac
  fi
}

run_grade() {
  # shellcheck disable=SC2086  # $options is split into one argument per line
  set -- --interactive $options patina sh /course/grade "$@"
  if [ ! -t 0 ] || [ ! -t 1 ] || [ ! -t 2 ]; then  # a container's terminal would mix stderr into stdout
    exec "$engine" run "$@"
  elif has winpty; then
    # In Git Bash, a container's terminal needs winpty. winpty rewrites every path in its arguments, so we create the
    # container first, and pass winpty only the container's id.
    container=$("$engine" create --tty "$@")
    exec winpty "$engine" start --attach --interactive "$container"
  fi
  exec "$engine" run --tty "$@"
}

export MSYS_NO_PATHCONV=1 MSYS2_ARG_CONV_EXCL='*'  # stops Git Bash from turning /course into a Windows path
choose_engine
[ "$(uname -s)" = Linux ] || say "Patina needs Linux, so it runs in a container (${engine})."
add_options --rm --init "--volume=$(native_path "$root"):/course" "--volume=$(native_path "$root"):/laptop"
choose_user
plain_options=$options
add_options "--env=PATINA_HOST_ROOT=$(native_path "$root")" --env=CCACHE_DIR=/course/build/ccache \
            --env=CCACHE_MAXSIZE=500M --env=NO_COLOR --env=PATINA_LANG --env=PATINA_RECHECK
# shellcheck source=grader/cmake/container_arguments.sh
. "$root/grader/cmake/container_arguments.sh"
for word; do
  shift
  take_word
  set -- "$@" "$word"
done
add_options_of_command
prepare_image </dev/null
mkdir -p "$root/build"  # otherwise the engine makes the mount point, and it belongs to root
volume=--volume=$(volume_name):/course/build
add_options "$volume"
plain_options=$plain_options$volume$newline
[ "$verb" = join ] || [ -f "$root/.grader/guest/room" ] || run_grade "$@"

# A background process sends a workshop guest's verdicts to the room, but that process dies when its container exits. So
# after the command, a second, detached container finishes the delivery.
status=0
(run_grade "$@") || status=$?
# shellcheck disable=SC2086
[ ! -f "$root/.grader/guest/room" ] ||
  "$engine" run --detach $plain_options patina /course/build/grader/bin/workshop deliver >/dev/null </dev/null || :
exit "$status"
