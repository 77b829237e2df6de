#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Makes conda-forge's GCC 16 and CMake 4.4 the defaults of a Debian or Ubuntu that has older ones. Unlike the
# environment of ./grade, this GCC uses the system's headers and libraries, so ./test can install the packages of every
# stage with apt. It is for throwaway machines: the workflows' runners, and the bare roots of tests.
#
#   toolchain.sh     run it as root, with micromamba in PATH or in MAMBA_EXE. Programs link only once libc6-dev is there
set -eu
prefix=/opt/patina-toolchain
processor=$(uname -m)
triplet=$processor-conda-linux-gnu
case $processor in x86_64) platform=linux-64 ;; *) platform=linux-$processor ;; esac

create() {  # $1 is a folder under the prefix, and $2 a package
  rm -rf "${prefix:?}/$1"
  "${MAMBA_EXE:-micromamba}" create --yes --quiet --prefix "$prefix/$1" --override-channels --channel conda-forge "$2"
}

install_gcc() {
  create gcc "gxx_impl_$platform=16"
  # This tells GCC the name of Debian's multiarch folders, such as /usr/include/x86_64-linux-gnu.
  specs=$("$prefix/gcc/bin/$triplet-g++" -print-file-name=specs)
  printf '%s\n' '*multilib:' ".:../lib:$processor-linux-gnu ;" '' | cat "$specs" - >"$specs.new"
  mv "$specs.new" "$specs"  # the old file may be a hard link into micromamba's cache
  for name in cc gcc c++ g++; do
    rm -f "/usr/local/bin/$name"
    printf '#!/bin/sh\nexec %s --sysroot=/ "$@"\n' "$prefix/gcc/bin/$triplet-$name" >"/usr/local/bin/$name"
    chmod 755 "/usr/local/bin/$name"
  done
  for name in gcc-ar gcc-nm gcc-ranlib; do ln -sf "$prefix/gcc/bin/$triplet-$name" "/usr/local/bin/$name"; done
}

install_cmake() {
  create cmake 'cmake>=4.4'
  rm -rf "$prefix/cmake/include" "$prefix/cmake/lib/cmake" "$prefix/cmake/lib/pkgconfig"  # CMake searches its prefix
  for name in cmake cpack ctest; do ln -sf "$prefix/cmake/bin/$name" /usr/local/bin; done
}

version=$(g++ -dumpversion 2>/dev/null) || version=0
[ "${version%%.*}" -ge 16 ] || install_gcc
install_cmake
