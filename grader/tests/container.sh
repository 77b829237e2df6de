#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Do the steps of the Containerfile make a system on which the course works? No container engine is needed:
# the steps are taken in a bare root of Debian. Then an ordinary user judges a task there, without network.
# 77 (skipped) where no such root can be made.
set -eu
cd "$PATINA_ROOT"
# shellcheck source=grader/tests/bare_root.sh
. grader/tests/bare_root.sh
context=grader/cmake  # as the head of the Containerfile says
root=build/container
user=0:0 home=/root folder=/

look_up() {  # name: its user and home
  user=$(sed -n "s/^$1:[^:]*:\([0-9]*:[0-9]*\):.*/\1/p" "$root/etc/passwd")
  home=$(sed -n "s/^$1:.*:\([^:]*\):[^:]*$/\1/p" "$root/etc/passwd")
  [ -n "$user" ] || { echo "The Containerfile makes no user $1."; exit 1; }
}

take_step() {  # instruction, its words
  case $1 in
    FROM)
      release=${2##*/debian:}
      make_bare_root "${release%-slim}" "$root" ;;
    COPY)
      [ "${2%% *}" = . ] || { echo "This test copies the whole context only: $2"; exit 1; }
      mkdir -p "$root${2#* }"
      cp -R "$context/." "$root${2#* }" ;;
    RUN) enter "$root" "$user" "$home" "cd $folder && $2" ;;
    USER) look_up "$2" ;;
    WORKDIR) folder=$2; mkdir -p "$root$2" ;;
    CMD | ENV | ARG) ;;
    *) echo "This test does not know the Containerfile's $1."; exit 1 ;;
  esac
}

rm -rf "$root"
# One step a line: comments go, and lines that a backslash continues are joined.
grep -v -e '^#' -e '^$' Containerfile | sed -e ':more' -e '/\\$/{N;s/\\\n *//;b more' -e '}' >build/container.steps
while read -r instruction words <&3; do
  echo "$instruction $words"
  take_step "$instruction" "$words"
done 3<build/container.steps

enter "$root" "$user" "$home" \
      "bwrap --version && bsdtar --version && git --version && grep -q '^learner:.*/bash$' /etc/passwd"
echo "ok    the container has a teacher's tools, and bash as its login shell"

copy_course "$root$folder"
chown -R "$user" "$root$folder"
NETWORK=no enter "$root" "$user" "$home" "cd $folder && exec ./grade run 1a --tree solutions"
echo "ok    an ordinary user judges a task in the container"
