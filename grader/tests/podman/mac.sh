#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# A laptop for tests: an ordinary user with a rootless Podman, and a uname that says Darwin. Run it as root.
#
#   mac.sh FOLDER boot                 prints "ready", and keeps the laptop running until its standard input ends
#   mac.sh FOLDER offline COMMAND...   runs a command as the user, in a network that has only a loopback interface
#   mac.sh FOLDER online COMMAND...    the same in this machine's network, which an image's build needs
#
# The laptop has its own mount, process and network namespaces. Its user exists only there, all its processes end with
# it, and it writes only to FOLDER, whose folder `learner` is the user's home. Every image registry is blocked.
# Containers share their caller's network, because slirp4netns needs a device that users may not open everywhere. So
# Podman ignores --publish, and a server must be started offline.
set -eu
folder=$(realpath -- "$1") action=$2 id=61000 home=/home/learner
shift 2

configure() {
  mkdir -p "$folder/learner/.config/containers" "$folder/bin" "$folder/tmp"
  cd "$folder/learner/.config/containers"
  printf '[[registry]]\nprefix = "%s"\nlocation = "%s"\nblocked = true\n' docker.io docker.io localhost localhost >registries.conf
  printf '[[registry]]\nprefix = "*.%s"\nblocked = true\n' io com org net dev >>registries.conf
  printf '[storage]\ndriver = "overlay"\n' >storage.conf  # Debian's default, vfs, copies every layer
  # crun refuses a machine that has both versions of cgroups.
  printf '%s\n' '[containers]' 'netns = "host"' '[engine]' 'runtime = "runc"' 'cgroup_manager = "cgroupfs"' \
         'events_logger = "file"' 'pull_policy = "never"' >containers.conf
  cd "$folder"
  printf '#!/bin/sh\necho Darwin\n' >bin/uname
  { echo "learner:x:$id:$id::$home:/bin/bash"; cat /etc/passwd; } >passwd
  echo "learner:200000000:65536" >subids
  chmod -R a+rX bin passwd subids learner/.config
  chmod 755 . bin/uname
  chown "$id:$id" learner learner/.config learner/.config/containers tmp
}

start() {
  mount --bind "$folder" /home
  mount --bind /home/passwd /etc/passwd
  mount --bind /home/subids /etc/subuid
  mount --bind /home/subids /etc/subgid
  mount -t tmpfs tmpfs /dev/shm
  mount -t tmpfs tmpfs /tmp
  install -d -m 700 -o "$id" -g "$id" /tmp/run
  mount --make-rshared /  # Podman expects it. These mounts are no longer connected to the machine's
  ip link set lo up
  echo ready
  exec catatonit -- cat
}

enter() {
  spaces=/proc/$(cat "$folder/pid")/ns
  [ "$action" = online ] && network=/proc/self/ns/net || network=$spaces/net
  exec nsenter --mount="$spaces/mnt" --pid="$spaces/pid_for_children" --net="$network" \
      setpriv --reuid="$id" --regid="$id" --clear-groups env -i -C "$home" HOME="$home" USER=learner SHELL=/bin/bash \
      PATH=/home/bin:/usr/bin:/bin:/usr/sbin XDG_RUNTIME_DIR=/tmp/run TMPDIR=/home/tmp LANG=C.UTF-8 TERM=xterm \
      PATINA_ENGINE=podman "$@"
}

case $action in
  boot)
    (configure)
    echo $$ >"$folder/pid"
    exec unshare --mount --net --pid --fork --mount-proc --kill-child sh "$0" "$folder" start ;;
  start) start ;;
  offline | online) enter "$@" ;;
  *) echo "mac.sh: the second argument is boot, offline or online" >&2; exit 2 ;;
esac
