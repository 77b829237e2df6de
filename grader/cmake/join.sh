#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# join.sh UNIT FILE...: writes one translation unit that holds all these files, so that their headers are
# parsed, and their templates instantiated, once. The paths are absolute.
#
# Each *_test.cpp is wrapped in its own namespace, so that two test files may use the same name. Its #include lines are
# repeated before the first namespace, so that the headers are read at global scope. A test file that opens a named
# namespace itself is appended without a wrapper, and so is every other source file.
set -eu
unit=$1
shift

is_wrapped() { [ "${1%_test.cpp}" != "$1" ] && ! grep -q '^namespace [a-z_:]* {' "$1"; }

# Prints only the #include lines before the first line of code. A later #include may be inside a string literal that
# holds a sample program.
includes_of() {
  sed -n -e '/^[^#/]/q' -e 's/^#include \([<"][^>"]*[>"]\).*/\1/p' "$1" | while read -r header; do
    name=${header#\"} name=${name%\"}
    [ ! -f "${1%/*}/$name" ] || header="\"${1%/*}/$name\""
    echo "#include $header"
  done
}

{
  # testkit/catch.hpp configures Catch2, so it must come before any other include of Catch2.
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
