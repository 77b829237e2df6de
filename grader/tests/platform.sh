#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Does a course platform judge what `./grade package` gives it? The package is used as the platform's
# documentation says: the reference gets all points, the starter none, and a mistake some. Task 1a stands for
# the rest.
#
#   platform.sh gradescope|github-classroom|autolab|exercism
#
# The platform's machine is this one's system and nothing of its files: a root in a namespace, in which the
# folders lie where the platform has them. It has the grader as a package would install it, which saves building
# it four times. 77 (skipped) where no such root can be made.
set -eu
cd "$PATINA_ROOT"
platform=${1:?the name of a platform}
grader=build/grader/grader
work=$PATINA_ROOT/build/platforms/$platform
box=src/patina/box.hpp
bwrap --ro-bind / / true 2>/dev/null || { echo "No root can be made here: bubblewrap does not start."; exit 77; }

complain() { echo "FAIL  $platform: $1"; exit 1; }

rm -rf "$work"
cache=$PATINA_ROOT/build/platforms/ccache
mkdir -p "$work/root" "$work/local" "$cache"
cmake --install build/grader --prefix "$work/local" >/dev/null

# With a /proc of its own, as in a container, the platform's machine cannot make a sandbox. One of them can.
proc='--unshare-pid --proc /proc'
[ "$platform" != gradescope ] || proc='--bind /proc /proc'

# A line of sh, as root there. Nothing of the course's own folder can be seen.
on_platform() {  # folder, line
  # shellcheck disable=SC2086  # words
  bwrap --bind "$work/root" / --ro-bind /usr /usr --bind "$work/local" /usr/local --ro-bind /etc /etc \
    --symlink usr/bin /bin --symlink usr/sbin /sbin --symlink usr/lib /lib --symlink usr/lib64 /lib64 \
    --ro-bind /var/lib/dpkg /var/lib/dpkg $proc --dev /dev --tmpfs /tmp --bind "$cache" /ccache \
    --clearenv --setenv HOME /root --setenv PATH /usr/sbin:/usr/bin:/sbin:/bin --setenv CI true \
    --setenv CCACHE_DIR /ccache \
    --die-with-parent --chdir "$1" sh -c "$2" >"$work/log" 2>&1
}

pack() {  # file
  "$grader" package "$platform" --lab 01 --tasks 1a -o "$work/$1" >"$work/log" || complain "$(cat "$work/log")"
}

# What is handed in: the reference, the starter, and the reference with a mistake.
mkdir -p "$work/handed"
cp solutions/01-ownership/$box "$work/handed/reference"
cp labs/01-ownership/$box "$work/handed/starter"
cp solutions/01-ownership/$box "$work/handed/mistake"
patch -s "$work/handed/mistake" <grader/mutants/01-ownership/1a-assign-leaks.diff
# The pattern takes the points out of a report.
hand_in_all() {  # pattern
  for who in reference starter mistake; do
    began=$(date +%s)
    hand_in "$work/handed/$who" || { cat "$work/log"; complain "the $who was not judged"; }
    points=$(sed -n "$1" "$work/report" | tail -n 1)
    echo "ok    $platform: $who ${points:-?} of $max points in $(($(date +%s) - began)) s"
    case $who in
      reference) is_right='points == max' ;;
      starter) is_right='points == 0' ;;
      mistake) is_right='points > 0 && points < max' ;;
    esac
    awk "BEGIN { points = ${points:--1}; max = $max; exit !($is_right) }" ||
      { cat "$work/report"; complain "the $who got $points points"; }
  done
}
max=$(sed -n 's/.*"id": "1a",.*"points": \([0-9]*\),.*/\1/p' labs/01-ownership/lab.json)

case $platform in
  gradescope)
    pack lab.zip
    source=$work/root/autograder/source
    mkdir -p "$source" "$work/root/autograder/results"
    (cd "$source" && cmake -E tar xf "$work/lab.zip")
    cp "$source/run_autograder" "$work/root/autograder/"
    on_platform /autograder "bash /autograder/source/setup.sh" || { cat "$work/log"; complain "setup.sh fails"; }
    hand_in() {
      rm -rf "$work/root/autograder/submission"
      mkdir "$work/root/autograder/submission"
      cp "$1" "$work/root/autograder/submission/box.hpp"
      on_platform /autograder "/autograder/run_autograder" || return 1
      cp "$work/root/autograder/results/results.json" "$work/report"
    }
    hand_in_all 's/^  "score": \([0-9.]*\),$/\1/p' ;;

  autolab)  # the lines that the Dockerfile of the package has for the course
    pack lab.tar
    cmake -E chdir "$work" cmake -E tar xf lab.tar
    lab=$work/patina01
    mkdir -p "$work/root/opt/patina" "$work/root/home"
    cmake -E chdir "$work/root/opt/patina" cmake -E tar xf "$lab/image/course.tar"
    steps=$(sed -n 's/^RUN \(sh .*\) && chown .*/\1/p' "$lab/image/Dockerfile")
    on_platform /home "$steps" || { cat "$work/log"; complain "the image is not made"; }
    hand_in() {
      rm -rf "$work/root/home/autograde"
      mkdir -p "$work/root/home/autograde" "$work/src/patina"
      cp "$1" "$work/$box"
      tar -C "$work" -czf "$work/root/home/autograde/handin.tar" src
      cp "$lab/autograde-Makefile" "$work/root/home/autograde/Makefile"
      cp "$lab/autograde.tar" "$work/root/home/autograde/"
      on_platform /home/autograde make || return 1
      tail -n 1 "$work/log" >"$work/report"
    }
    hand_in_all 's/^{"scores":{"1a":\([0-9.]*\)}}$/\1/p' ;;

  github-classroom)  # what the workflow runs, in a clone of the learner's repository
    pack lab.tar.gz
    cmake -E chdir "$work" cmake -E tar xf lab.tar.gz
    git clone -q "$work/patina" "$work/root/home/learner"
    step=$(sed -n 's/^ *- run: //p' "$work/patina/.github/workflows/classroom.yml")
    hand_in() {
      cp "$1" "$work/root/home/learner/labs/01-ownership/$box"
      on_platform /home/learner "$step" || :  # a red run is an answer, too
      cp "$work/log" "$work/report"
      max=$(sed -n 's/^::notice .*::Points .*\///p' "$work/report")  # without those of the hidden tests
    }
    hand_in_all 's/^::notice title=Autograding complete::Points \([0-9.]*\).*/\1/p' ;;

  exercism)
    pack lab.tar.gz
    mkdir -p "$work/root/opt"
    cmake -E chdir "$work/root/opt" cmake -E tar xf "$work/lab.tar.gz"
    mv "$work/root/opt/patina-test-runner" "$work/root/opt/test-runner"
    step=$(sed -n 's/^RUN //p' "$work/root/opt/test-runner/Dockerfile")
    on_platform /opt/test-runner "$step" || { cat "$work/log"; complain "the image is not made"; }
    hand_in() {
      mkdir -p "$work/root/solution" "$work/root/output"
      cp "$1" "$work/root/solution/box.hpp"
      on_platform /opt/test-runner "/opt/test-runner/bin/run.sh patina-1a /solution/ /output/" || return 1
      # It has no points, but a status for each test.
      grep -c '^      "status": "pass"' "$work/root/output/results.json" >"$work/report" || :
    }
    max=$(grep -c '"task": "1a", "visibility": "public"' labs/01-ownership/lab.json)
    hand_in_all p ;;

  *) complain "there is no such platform" ;;
esac
