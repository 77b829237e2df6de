# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# What differs between the toolchains of users' machines.
#
#   PATINA_CONDA       the conda environment that the compiler belongs to, if any
#   PATINA_FAST_LINK   the options that select mold, if it works with this compiler
#   PATINA_SQLITE      the name of SQLite's target
#   patina_add_since_gcc(VERSION OPTION...)   gives every target options that older compilers refuse

function(patina_add_since_gcc version)
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL version)
    add_compile_options(${ARGN})
  endif()
endfunction()

# conda's compiler has its own C and C++ libraries, and so it must not see the system's packages.
cmake_path(SET prefix NORMALIZE "${CMAKE_CXX_COMPILER}/../..")
if(EXISTS "${prefix}conda-meta")
  string(REGEX REPLACE "/$" "" PATINA_CONDA "${prefix}")
  set(CMAKE_FIND_ROOT_PATH "${PATINA_CONDA}")
  list(PREPEND CMAKE_PREFIX_PATH "${PATINA_CONDA}")
  foreach(kind INCLUDE LIBRARY PACKAGE)
    set(CMAKE_FIND_ROOT_PATH_MODE_${kind} ONLY)
  endforeach()
endif()

# mold links a test program in a fifth of the time, but not every mold works with every compiler, so it is tried.
# Without RELRO: where a program's data begins exactly on a page, mold 1.10 lets that segment begin in the unmapped page
# before it, and the program does not start. mold 2.40 cannot read the script by which GCC 16 adds libatomic.
find_program(PATINA_MOLD mold)
if(PATINA_MOLD)
  set(probe "${CMAKE_BINARY_DIR}/CMakeFiles/mold_probe")
  file(WRITE "${probe}.cpp" "int main() {}\n")
  foreach(workaround "" -fno-link-libatomic)
    set(options -fuse-ld=mold -Wl,--no-fork -Wl,-z,norelro ${workaround})
    execute_process(COMMAND "${CMAKE_CXX_COMPILER}" ${options} "${probe}.cpp" -o "${probe}"
                    RESULT_VARIABLE status OUTPUT_QUIET ERROR_QUIET)
    if(status EQUAL 0)
      set(PATINA_FAST_LINK ${options})
      break()
    endif()
  endforeach()
endif()

find_package(SQLite3 REQUIRED)
if(TARGET SQLite3::SQLite3)  # newer versions of CMake warn at each use of the older name
  set(PATINA_SQLITE SQLite3::SQLite3)
else()
  set(PATINA_SQLITE SQLite::SQLite3)
endif()
