# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Handles the differences between the toolchains on users' machines.
#
#   PATINA_CONDA       the conda environment that the compiler belongs to, if any
#   PATINA_FAST_LINK   the options that select mold, if it works with this compiler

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

# mold links a test program in a fifth of the time, but not every version works with every compiler, so a small program
# is linked as a test. Three bugs need workarounds:
#   - If a program's data begins exactly on a page boundary, mold 1.10 starts the RELRO segment in the unmapped page
#     before it, and the program does not start. So RELRO is turned off.
#   - mold 2.37 never ends when it computes the build id of some programs. Nothing reads that id, so it is left out.
#   - mold 2.40 cannot read the linker script with which GCC 16 adds libatomic. So -fno-link-libatomic is tried too.
find_program(PATINA_MOLD mold)
if(PATINA_MOLD)
  set(probe "${CMAKE_BINARY_DIR}/CMakeFiles/mold_probe")
  file(WRITE "${probe}.cpp" "int main() {}\n")
  foreach(workaround "" -fno-link-libatomic)
    set(options -fuse-ld=mold -Wl,--no-fork -Wl,-z,norelro -Wl,--build-id=none ${workaround})
    execute_process(COMMAND "${CMAKE_CXX_COMPILER}" ${options} "${probe}.cpp" -o "${probe}"
                    RESULT_VARIABLE status OUTPUT_QUIET ERROR_QUIET)
    if(status EQUAL 0)
      set(PATINA_FAST_LINK ${options})
      break()
    endif()
  endforeach()
endif()

find_package(SQLite3 REQUIRED)
