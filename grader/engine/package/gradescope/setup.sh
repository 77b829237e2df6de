#!/bin/sh
# Gradescope runs this as root when it makes the autograder's image, and puts this archive into
# /autograder/source (https://gradescope-autograders.readthedocs.io/en/latest/specs/).
set -eu
PATINA_ROOT=/autograder/source/course
# shellcheck source=grader/cmake/bootstrap.sh
. "$PATINA_ROOT/grader/cmake/bootstrap.sh"

# Gradescope's images lack GCC 16 and CMake 4.4, so prepare.sh needs micromamba. This is the manual installation of
# https://mamba.readthedocs.io/en/latest/installation/micromamba-installation.html.
if ! patina_find_conda >/dev/null && ! (patina_find_toolchain 2>/dev/null); then
  apt-get update
  DEBIAN_FRONTEND=noninteractive apt-get install -y --no-remove --no-install-recommends bzip2 ca-certificates curl
  case $(uname -m) in x86_64) platform=linux-64 ;; *) platform=linux-$(uname -m) ;; esac
  curl -fsSL "https://micro.mamba.pm/api/micromamba/$platform/latest" | tar -xj -C /usr/local bin/micromamba
  PATH=/usr/local/bin:$PATH
fi
exec sh "$PATINA_ROOT/grader/engine/package/prepare.sh" @LAB@ @WHAT@
