#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Installs Patina's packages from the folder that this script is in, without network. download.sh copies it there.
# It removes nothing, and leaves the machine's package sources and lists alone.
#
#   sudo sh install.sh       shows what it would install and upgrade, and asks; with -y it does not ask
#   sh install.sh -s         only shows it
set -eu
fail() { printf '%s\n' "$@" >&2; exit 75; }
case $* in '' | -y | -s) ;; *) sed -n 's/^#   //p' "$0" >&2; exit 2 ;; esac
stick=$(dirname -- "$(readlink -f -- "$0")")

release=$(sed -n 's/^UBUNTU_CODENAME=//p; s/^VERSION_CODENAME=//p' /etc/os-release | tail -n 1)
system="$release $(dpkg --print-architecture 2>/dev/null || echo without apt)"
[ "$system" = "$(cat "$stick/system")" ] ||
  fail "These packages are for $(cat "$stick/system"), and this machine is $system. Nothing was changed."

missing=
while read -r name; do
  dpkg-query -s "$name" 2>/dev/null | grep -q '^Status: .* installed$' || missing="$missing $name"
done <"$stick/names"
[ -n "$missing" ] || { echo "This machine has all of the stick's packages."; exit 0; }
[ "$*" = -s ] || [ "$(id -u)" = 0 ] || fail "Installing needs root. Type: sudo sh '$0'"

work=$(mktemp -d /tmp/patina-stick.XXXXXX)
trap 'rm -rf "$work"' EXIT
trap 'exit 130' INT TERM HUP
mkdir -p "$work/lists/partial" "$work/archives/partial" "$work/none"
ln -s "$stick" "$work/stick"  # the USB stick's path may contain spaces, which would break sources.list
echo "deb [trusted=yes] file:$work/stick ./" >"$work/sources.list"
cat >"$work/apt.conf" <<END
Dir::Etc::SourceList "$work/sources.list";
Dir::Etc::SourceParts "$work/none";
Dir::State::Lists "$work/lists";
Dir::Cache "$work";
Acquire::Check-Date "false";  // a laptop without network may have a wrong clock
APT::Sandbox::User "root";  // apt's own user may not read a stick that a desktop has mounted
APT::Install-Recommends "false";
APT::Get::Upgrade-By-Source-Package "false";
#clear APT::Default-Release;
#clear APT::Update;
END
# shellcheck disable=SC2086  # $missing is split into one argument per package
install_missing() { apt-get install --no-remove -c "$work/apt.conf" "$@" $missing; }

apt-get update -qq -c "$work/apt.conf" || fail "The stick's list of packages cannot be read. Copy the folder again."
plan=$(install_missing --simulate 2>&1) ||
  fail "$plan" "" "Nothing was changed: the stick's versions do not fit the packages named above." \
       "Connect this machine to a network once and type ./grade, or work on a neighbour's laptop."
upgrades=$(echo "$plan" | sed -n 's/^Inst \([^ ]*\) \[.*/ \1/p' | tr -d '\n')
printf '%s\n' "To install, with their dependencies:$missing" \
              "To upgrade, because the install requires it:${upgrades:- nothing}" "Nothing will be removed."
[ "$*" != -s ] || exit 0
if [ "$*" != -y ]; then
  printf 'Go on? [Y/n] '
  read -r answer || answer=n
  case $answer in '' | [Yy]*) ;; *) fail "Nothing was changed." ;; esac
fi
install_missing -y
