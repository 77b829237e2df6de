#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# join.sh UNIT FILE...: writes one translation unit that holds all these files, so that their headers are
# parsed, and their templates instantiated, once. The paths are absolute.
#
# Each *_test.cpp gets a namespace of its own, so two tests may use one name. Its includes are repeated
# before the first namespace, where they take effect. A file that opens a namespace itself, and any
# other source, follows as it is.
set -eu
unit=$1
shift

is_wrapped() { [ "${1%_test.cpp}" != "$1" ] && ! grep -q '^namespace [a-z_:]* {' "$1"; }

# The includes before the first line of code: later ones may be the text of a program in a string.
includes_of() {
  sed -n -e '/^[^#/]/q' -e 's/^#include \([<"][^>"]*[>"]\).*/\1/p' "$1" | while read -r header; do
    name=${header#\"} name=${name%\"}
    [ ! -f "${1%/*}/$name" ] || header="\"${1%/*}/$name\""
    echo "#include $header"
  done
}

{
  # It configures Catch2, and so it comes before any other include of Catch2.
  ! grep -q '^#include <testkit/catch.hpp>' "$@" || echo '#include <testkit/catch.hpp>'
  for file; do ! is_wrapped "$file" || includes_of "$file"; done
  number=0
  for file; do
    number=$((number + 1))
    ! is_wrapped "$file" || printf 'namespace file_%s {\n#include "%s"\n}\n' "$number" "$file"
  done
  for file; do is_wrapped "$file" || printf '#include "%s"\n' "$file"; done
} >"$unit.new"
mv "$unit.new" "$unit"
