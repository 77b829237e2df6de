# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Checks the versions of the compiler and of CMake. Few distributions have both, so no system package is ever installed
# for them: conda.sh supplies them where they are missing. Part of bootstrap.sh.
#
# Interface:
#   patina_find_toolchain     are both new enough? If not, it says what is needed and what it found. If CXX is unset,
#                             it chooses g++ or g++-16, and exports CXX unless CMake's default will do
#   patina_is_outdated CACHE  did an older compiler or CMake make the build folder with this CMakeCache.txt?

# Prints the compiler's kind and major version, such as "g++ 16" or "clang 19", from its predefined macros.
patina_kind_of() {  # $1 is a compiler, possibly followed by options
  # shellcheck disable=SC2086  # $1 must be split into the compiler and its options
  printf '#ifdef __clang__\nPATINA clang __clang_major__\n#else\nPATINA g++ __GNUC__\n#endif\n' |
    $1 -E -x c++ - 2>/dev/null | sed -n 's/^PATINA //p'
}

patina_is_new_enough() {  # $1 is a compiler. GCC and clang both need version 16
  case $(patina_kind_of "$1") in *' '[0-9] | *' 1'[0-5] | '') return 1 ;; esac
}

patina_is_old_cmake() {  # $1 is a version, such as 4.3.4
  case $1 in [0-3].* | 4.[0-3].*) ;; *) return 1 ;; esac
}

patina_choose_compiler() {
  [ -z "${CXX:-}" ] || { patina_is_new_enough "$CXX"; return; }
  for compiler in g++ g++-16; do
    patina_is_new_enough "$compiler" || continue
    { [ "$compiler" = g++ ] && patina_is_new_enough c++; } || export CXX="$compiler"  # CMake's default is c++
    return 0
  done
  return 1
}

patina_find_toolchain() {
  version=$(cmake --version 2>/dev/null | sed -n 's/^cmake version //p')
  if patina_choose_compiler && [ -n "$version" ] && ! patina_is_old_cmake "$version"; then return 0; fi
  kind=$(patina_kind_of "${CXX:-g++}")
  kind=${kind:-$(patina_translated "not installed")} version=${version:-$(patina_translated "not installed")}
  patina_say "Patina needs GCC 16 and CMake 4.4, or newer. This machine has:" "" \
             "  Compiler: ${kind}" "  CMake: ${version}" ""
  return 1
}

# This reads what CMake has recorded, because an upgrade may have put newer programs at the same paths.
patina_is_outdated() {
  patina_is_old_cmake "$(sed -n -E 's/^CMAKE_CACHE_(MAJOR|MINOR)_VERSION:INTERNAL=//p' "$1" 2>/dev/null | tr '\n' .)" ||
    grep -qsE '^set\(CMAKE_CXX_COMPILER_VERSION "([0-9]|1[0-5])\.' "${1%/*}"/CMakeFiles/*/CMakeCXXCompiler.cmake
}
