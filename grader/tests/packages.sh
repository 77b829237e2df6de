#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Do the packages that cpack makes work on a machine that has nothing but Debian? A clone there judges its first
# test with the installed grader, within 30 seconds and without a network. The installed cluster answers, and ends in
# good order. Where no bare root can be made, the archives are unpacked into a home folder of this machine.
#
#   packages.sh             77 (skipped) where cpack lacks the tools for a .deb
#   packages.sh unpacked    unpacks the archives in any case, which takes seconds
set -eu
cd "$PATINA_ROOT"
# shellcheck source=grader/tests/bare_root.sh
. grader/tests/bare_root.sh
[ -d solutions ] || { echo "There are no solutions here to make a cluster of."; exit 77; }
for tool in dpkg-shlibdeps file; do
  command -v "$tool" >/dev/null || { echo "cpack needs $tool here to make a .deb."; exit 77; }
done
packages=$PATINA_ROOT/build/packages
log=$PATINA_ROOT/build/packages.log
release=$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)  # a package is for the release that it was made on

complain() { tail -n 40 "$log"; echo "FAIL  $1"; exit 1; }

expect() {  # what must be printed, what is tried; then the command
  wanted=$1 title=$2
  shift 2
  "$@" >"$log" 2>&1 || complain "$title: exit code $?"
  grep -q -- "$wanted" "$log" || complain "$title: no line with \"$wanted\""
  echo "ok    $title"
}

make_package() {  # build folder, name
  cpack --config "build/$1/CPackConfig.cmake" >"$log" 2>&1 || complain "cpack makes no $2"
  ls "$packages/$2"_*.deb "$packages/$2"-[0-9]*.tar.gz >"$log" 2>&1 || complain "a package of $2 is not there"
}

rm -rf "$packages"
make_package grader patina-grader
expect "^rain" "the cluster is built, and works here" build/grader/grader demo labs/05-cluster/apps/patina/tour.txt
make_package release patina-cluster

if [ "${1:-}" != unpacked ] && (make_bare_root "$release" build/packages-root); then
  root=$PATINA_ROOT/build/packages-root home=/root
  there() { enter "$root" 0:0 /root "$1"; }
  rm -rf "$root"/tmp/*
  cp "$packages"/*.deb "$root/tmp"
  expect patina-cluster "both packages are installed" there \
    "apt-get update && DEBIAN_FRONTEND=noninteractive apt-get install --no-remove -y --reinstall /tmp/*.deb"
else
  [ "${1:-}" = unpacked ] || echo "skipped: installing the .deb packages: there is no bare root"
  root='' home=$PATINA_ROOT/build/packages-home
  there() { env -i PATH="$home/.local/bin:$PATH" HOME="$home" TERM=dumb sh -c "$1"; }
  rm -rf "$home"
  mkdir -p "$home/.local"
  for archive in "$packages"/*.tar.gz; do tar -xzf "$archive" -C "$home/.local" --strip-components=2; done
fi

# A clone. What a last run has left there would make it faster. Processor time counts: the machine may be busy.
rm -rf "$root$home/course" "$root$home/.cache"
copy_course "$root$home/course"
began=$(date +%s)
times >"$log.times"
NETWORK=no expect "1a.01 *PASS" "a clone gets its first verdict" there "cd ~/course && ./grade run 1a.01 --tree solutions"
times >>"$log.times"
worked=$(sed 's/[ms]/ /g' "$log.times" | awk '{ total = int($1 * 60 + $2 + $3 * 60 + $4) } NR == 2 { before = total }
                                               END { print total - before }')
echo "ok    it came after $(($(date +%s) - began)) s, and took $worked s of a processor"
[ "$worked" -le 30 ] || complain "the first verdict takes too long"
[ ! -e "$root$home/course/build/grader" ] || complain "the clone has built a grader of its own"

# shellcheck disable=SC2016  # for the shell there
expect " T main$" "a flame graph finds the names of functions" there 'nm "$(command -v patina)"'

# A cluster in one command, and then a node by itself. Its ports are not those that people use.
expect "^Oslo" "patina demo keeps a value" there "printf 'put city Oslo\nget city\n' | patina demo"
# shellcheck disable=SC2016  # for the shell there
expect "^Bergen" "a node answers, and ends in good order" there '
  export PATINA_SERVER=127.0.0.1:16381
  cd "$(mktemp -d -p ~)"
  patina node --id 1 --data data --redis $PATINA_SERVER --peers 1=127.0.0.1:17101 &
  for try in 1 2 3 4 5 6 7 8 9; do patina put city Bergen && break; sleep 1; done
  patina get city
  kill $!
  wait $!'
