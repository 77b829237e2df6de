#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Builds the container's image with the compiled grader and testkit, and saves it as a file (docs/containers.md).
#
#   sh grader/cmake/container_image.sh FILE
#
# Guests get this image, so it is built from the files that `sources` lists and from no others. They are taken from the
# newest commit that this clone shares with its upstream branch, which leaves out the host's own edits and commits.
set -euf
unset CDPATH
root=$(cd -- "$(dirname -- "$0")/../.." && pwd -P)
# shellcheck source=grader/cmake/container_engine.sh
. "$root/grader/cmake/container_engine.sh"

sources() (
  cd "$root"
  commit=$(git merge-base HEAD '@{upstream}' 2>/dev/null) || commit=HEAD
  git archive --format=tar "$commit" -- Containerfile CMakeLists.txt CMakePresets.json \
      grader/cli grader/cmake grader/course grader/engine grader/gradebook grader/report grader/testkit grader/workshop \
      labs/01-ownership/include labs/02-concurrency/include labs/03-raft/include \
      ':!grader/cmake/container*' ':!grader/testkit/bench' ':!grader/testkit/tests' ':!grader/testkit/explore/tests'
)

case $#:${1-} in 1:[!-]*) file=$1 ;; *) fail 2 "Name the file to write: sh grader/cmake/container_image.sh patina.tar" ;; esac
if [ -d "$file" ] || [ ! -w "$(dirname -- "$file")" ]; then
  fail 2 "${file} cannot be written. Name a file in a folder that exists."
fi
choose_engine
work=$(mktemp -d)
trap 'rm -rf "$work" "$file.part"' EXIT
trap 'exit 130' HUP INT TERM
sources >"$work/sources.tar" || fail 2 "The image is built from a git clone of the whole course. Type this command in one."

# The Containerfile is built in grader/cmake, as by ./grade, and finds the sources there.
context=$work/grader/cmake
mkdir -p "$context/sources"
(cd "$context/sources" && tar -xf - && mv Containerfile "$work" && cp grader/cmake/environment.yml ..) \
  <"$work/sources.tar"
say "Building the image, and compiling the grader in it. This needs the internet, and five to ten minutes."
build_image "$work" compiled --label "patina.compiled=$(version_of "$context/sources")" </dev/null ||
  fail 75 "The image could not be built: ${engine} says why above."
rm -f "$file.part"
"$engine" save -o "$(native_path "$file.part")" patina >&2 || fail 75 "The image could not be saved: ${engine} says why above."
mv "$file.part" "$file"
say "The image is in ${file}"
