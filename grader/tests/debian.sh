#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Does the course work on a newer Debian than this machine has? In a bare root of that release ./grade
# judges two tasks of the solutions: it installs what is missing, builds the grader and the tests. Then the
# rest of the grader builds without a warning. 77 (skipped) where no such root can be made.
#
#   debian.sh RELEASE [FOLDER]     trixie (Debian 13: GCC 14, Catch2 3); FOLDER is kept for the next time
set -eu
cd "$PATINA_ROOT"
# shellcheck source=grader/tests/bare_root.sh
. grader/tests/bare_root.sh
release=${1:?the codename of a release}
root=${2:-build/debian-$release}

make_bare_root "$release" "$root"
copy_course "$root/course"
enter "$root" 0:0 /root "cd /course && exec ./grade run 1a 3a --tree solutions"
echo "ok    the course works on $release"
enter "$root" 0:0 /root "cd /course && cmake --build build/grader --target grader" >"$root/course/build/rest.log" ||
  { cat "$root/course/build/rest.log"; exit 1; }
if grep 'warning:' "$root/course/build/grader.log" "$root/course/build/rest.log"; then exit 1; fi
echo "ok    the whole grader builds there without a warning"
