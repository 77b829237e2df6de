#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# For machines without network: writes an apt repository with every package that ./grade would install on them, and
# a script that installs from it (stick_install.sh). Installs nothing here, and needs no root. Those machines must
# already have GCC 16 and CMake 4.4.
#
#   sh grader/cmake/download.sh FOLDER     on the release of Debian or Ubuntu that those machines have
set -eu
stick=${1:?the folder for the packages}
PATINA_ROOT=$(dirname -- "$(readlink -f -- "$0")")/../..
export PATINA_ROOT LC_ALL=C
# shellcheck source=grader/cmake/bootstrap.sh
. "$PATINA_ROOT/grader/cmake/bootstrap.sh"

mkdir -p -- "$stick/pool"
stick=$(readlink -f -- "$stick")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

# Runs an apt command as if no package were installed, because the target machines may lack what this machine has.
on_bare_system() { "$@" -o Dir::State::status=/dev/null -o Dir::Cache="$work" -o APT::Sandbox::User=root; }

patina_needs debian | sed -n -e '/ -$/d' -e '/^advised /d' -e 's/.* //p' >names
on_bare_system xargs apt-get install --no-remove --simulate --no-install-recommends <names >plan ||
  patina_fail 75 "$(cat plan)" "apt cannot find the packages. Type sudo apt-get update, then start again."
on_bare_system apt-cache dumpavail >available
awk -f "$PATINA_ROOT/grader/cmake/stick_siblings.awk" plan available | sort >all
on_bare_system xargs apt-get download <all >&2

# Each file is named after its package, without the version. There are two reasons. A version may contain a colon, which
# a USB stick's FAT file system does not allow. And a second run of this script should overwrite the older version.
for file in *.deb; do
  target=pool/${file%%_*}.deb
  dpkg-deb --field "$file"
  printf 'Filename: %s\nSize: %s\nSHA256: %s\n\n' "$target" "$(wc -c <"$file")" "$(sha256sum <"$file" | cut -c 1-64)"
  cp "$file" "$stick/$target"
done >Packages
printf 'Date: %s\nSHA256:\n %s %s Packages\n' "$(date -Ru)" "$(sha256sum <Packages | cut -c 1-64)" \
       "$(wc -c <Packages)" >Release
echo "$(patina_release) $(dpkg --print-architecture)" >system
cp Packages Release names system "$stick"
cp "$PATINA_ROOT/grader/cmake/stick_install.sh" "$stick/install.sh"
patina_say "$(wc -l <all) packages for $(cat system) are in $stick." \
           "On a machine without network, type this in that folder: sudo sh install.sh"
