#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Finds the linters of linters.txt in their pinned versions, and gets from conda-forge those that the system lacks.
#
#   linters.sh install          gets all that are missing, without a question (exit 75 if one is still missing)
#   linters.sh offer LINTER...  asks first, and gets only these; ./test calls this
#   linters.sh path LINTER      prints its path, or says on stderr why it cannot (exit 1)
#
# Each linter has its own conda environment, so a linter that conda-forge lacks does not block the others. All clones
# share these environments.
# Invariant: the link bin/LINTER-VERSION is made last, so a half-installed environment is never used.
set -eu
PATINA_ROOT=$(readlink -f -- "$(dirname -- "$0")/../..")
# shellcheck source=grader/cmake/bootstrap.sh
. "$PATINA_ROOT/grader/cmake/bootstrap.sh"
folder=${XDG_CACHE_HOME:-${HOME:-$PATINA_ROOT/build}/.cache}/patina/linters

rows() { grep '^[a-z]' "$PATINA_ROOT/grader/tests/linters.txt"; }

# Sets `version` and `packages` to the row of the linter $1.
read_row() {
  row=$(rows | grep "^$1 ") || patina_fail 2 "grader/tests/linters.txt has no linter \"$1\"."
  read -r _ version packages <<END
$row
END
}

# Prints the path of the linter $1 in its pinned version. If there is none, fails and sets `found` to the version that
# is installed.
find_pinned() {
  read_row "$1"
  found=none
  for candidate in "$1-$version" "/usr/bin/$1" "$1" "$folder/bin/$1-$version"; do
    number=$("$candidate" --version 2>/dev/null </dev/null | grep -oE '[0-9]+\.[0-9]+\.[0-9]+' | head -n 1)
    found=${number:-$found}
    case $number in "$version".*) command -v "$candidate"; return ;; esac
  done
  return 1
}

# Prints those of the named linters that are missing.
missing_of() {
  for linter; do
    find_pinned "$linter" >/dev/null || printf '%s ' "$linter"
  done
}

install_one() {
  ! find_pinned "$1" >/dev/null || return 0  # another clone has installed it while this one waited for the lock
  patina_say "Getting $1 $version from conda-forge."
  rm -rf "${folder:?}/bin/$1-$version" "${folder:?}/$1-$version"
  # shellcheck disable=SC2086  # one package a word
  "$manager" create --yes --quiet --prefix "$folder/$1-$version" --override-channels --channel conda-forge \
      $packages >&2 </dev/null 8>&- 9>&- &&
    ln -s "../$1-$version/bin/$1" "$folder/bin/$1-$version" && find_pinned "$1" >/dev/null
}

install_missing() {
  manager=$(patina_find_conda) ||
    patina_fail 75 "There is no micromamba, mamba or conda here. Install one (docs/install.md), then start again."
  mkdir -p "$folder/bin"
  exec 8>>"$folder/lock"
  flock 8
  failed=
  for linter in $missing; do
    install_one "$linter" || failed="$failed $linter"
  done
  [ -z "$failed" ] || patina_fail 75 "These linters could not be installed, and ${manager##*/} says why above:$failed"
  patina_say "./test finds them from now on. To call them yourself, add this folder to PATH: $folder/bin"
}

offer_missing() {
  patina_say "This system lacks the pinned version of these linters, so their tests will be skipped: ${missing% }." \
             "With micromamba, mamba or conda (docs/install.md), this gets them from conda-forge, without root:" \
             "" "  sh grader/tests/linters.sh install" ""
  patina_find_conda >/dev/null || return 0
  # In continuous integration nobody can be asked.
  if [ -n "${CI:-}" ] || patina_ask "Get them from conda-forge now?"; then install_missing; fi
}

# shellcheck disable=SC2046  # one linter a word
case ${1-}:$# in
  install:1) missing=$(missing_of $(rows | cut -d ' ' -f 1)); [ -z "$missing" ] || install_missing ;;
  offer:*) shift; missing=$(missing_of "$@"); [ -z "$missing" ] || offer_missing ;;
  path:2)
    find_pinned "$2" ||
      patina_fail 1 "$2 is pinned to version $version, and this machine has $found: see CONTRIBUTING.md" ;;
  *) patina_fail 2 "$(sed -n 's/^#   //p' "$0")" ;;
esac
