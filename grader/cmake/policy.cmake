# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# What holds for every target: the language, the warnings, the compiler cache.
set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)  # the grader reads it, for mutants and compile-fail tests

include(toolchain)
find_package(Threads REQUIRED)
find_program(PATINA_CCACHE ccache)
if(PATINA_CCACHE)
  # The sloppiness is what ccache's manual asks for where precompiled headers are used, and no more: ccache is to
  # refuse a header that is saved while it compiles. Without the folder in its key, what is compiled alike in
  # every mode (the simulator, the runner) is compiled once.
  set(cached "${CMAKE_COMMAND};-E;env;CCACHE_NOHASHDIR=1;CCACHE_SLOPPINESS=pch_defines,time_macros")
  set(CMAKE_CXX_COMPILER_LAUNCHER "${cached};${PATINA_CCACHE}")
  # For what is given and the same in every copy of the course: paths inside are taken as relative. Not for
  # what is judged, since a report and a debugger name its files by their whole paths.
  set(PATINA_GIVEN_LAUNCHER "${cached};CCACHE_BASEDIR=${CMAKE_SOURCE_DIR};${PATINA_CCACHE}")
endif()

# GCC collects its garbage from 128 MB on, which takes an eighth of a large unit's time.
add_compile_options($<$<CXX_COMPILER_ID:GNU>:--param=ggc-min-heapsize=655360>)

# A verdict must not depend on the processor. By default, arm64 has an unsigned char, and fuses a * b + c.
add_compile_options(-fsigned-char -ffp-contract=off)

# GCC 16 draws the notes of an error as a tree without the word "note", which a report would not find.
patina_add_since_gcc(16 -fno-diagnostics-show-nesting)

# GCC takes a .cpp file in a joined unit for a header, and warns of file-local types in its classes and coroutines.
add_library(patina_warnings INTERFACE)
target_compile_options(patina_warnings INTERFACE
    -Wall -Wextra -Wpedantic -Wshadow -Wnon-virtual-dtor -Woverloaded-virtual -fdiagnostics-color=never
    $<$<CXX_COMPILER_ID:Clang>:-Wthread-safety> $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)

# Warnings are errors in what we wrote. A learner's warnings are advice (`grade lint`). What clang says of
# locks is no error, because test 2b.25 forgets one on purpose; the stage `clang` finds any other.
# Only with the two compilers that build everything in ./test --full: another one's new warning must not stop a learner.
add_library(patina_strict INTERFACE)
target_link_libraries(patina_strict INTERFACE patina_warnings)
if("${CMAKE_CXX_COMPILER_ID} ${CMAKE_CXX_COMPILER_VERSION}" MATCHES "^(GNU 12|Clang 16)\\.")
  target_compile_options(patina_strict INTERFACE
      -Werror $<$<CXX_COMPILER_ID:Clang>:-Wno-error=thread-safety-analysis>)
endif()

# A starter's stubs use none of their parameters.
add_library(patina_lenient INTERFACE)
target_link_libraries(patina_lenient INTERFACE patina_warnings)
target_compile_options(patina_lenient INTERFACE
    -Wno-unused-parameter -Wno-unused-function
    $<$<CXX_COMPILER_ID:Clang>:-Wno-unused-private-field>)
