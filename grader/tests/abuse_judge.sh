#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Does every hostile submission get its verdict in judge mode, whoever judges? They are judged by the user
# who starts this. If that is root, an ordinary user judges them as well, in a copy of the course.
set -eu
cd "$PATINA_ROOT"
# shellcheck source=grader/tests/bare_root.sh
. grader/tests/bare_root.sh
tests=$PATINA_ROOT/build/grader/grader_tests
user=nobody

echo "Judged by $(id -un):"
"$tests" "[abuse-judge]"
[ "$(id -u)" = 0 ] || { echo "skipped: judging as root, since this is not root"; exit 0; }

copy=$(mktemp -d -p "${TMPDIR:-/var/tmp}")
trap 'rm -rf "$copy"' EXIT
copy_course "$copy"
cp "$tests" "$copy/grader_tests"  # only root may read the folder of this course, perhaps
mkdir -p "$copy/build/judge/build"
cp -R build/judge/build/ccache "$copy/build/judge/build" 2>/dev/null || :  # compiled already, just now
chown -R "$user:" "$copy"
cd "$copy"

echo "Judged by $user:"
setpriv --reuid="$user" --regid="$(id -g "$user")" --clear-groups \
  env HOME="$copy" PATINA_ROOT="$copy" ./grader_tests "[abuse-judge]"
left=$(find /tmp /var/tmp /dev/shm -user "$user" -newer grader_tests ! -path "$copy*" 2>/dev/null || :)
[ -z "$left" ] || { echo "FAIL  these files are left behind: $left"; exit 1; }
