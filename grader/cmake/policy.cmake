# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Settings for every target: the language standard, the warnings and the compiler cache.
# The course teaches C++20, so the labs and all that is linked with them use it. The grader uses C++23 (decision 0103).
if(PATINA_MODE STREQUAL "grader")
  set(CMAKE_CXX_STANDARD 23)
else()
  set(CMAKE_CXX_STANDARD 20)
endif()
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)  # there are no modules, and scanning would preprocess every file once more
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)  # the grader reads it, for mutants and compile-fail tests

include(toolchain)
find_package(Threads REQUIRED)
find_program(PATINA_CCACHE ccache)
if(PATINA_CCACHE)
  # CCACHE_SLOPPINESS turns off some of ccache's safety checks. We turn off only those that ccache's manual requires for
  # precompiled headers. So ccache still caches nothing if a header is saved during the compilation. CCACHE_NOHASHDIR
  # leaves the build folder out of the cache key, so code that is the same in every mode (the simulator, the runner) is
  # compiled only once.
  set(cached "${CMAKE_COMMAND};-E;env;CCACHE_NOHASHDIR=1;CCACHE_SLOPPINESS=pch_defines,time_macros")
  set(CMAKE_CXX_COMPILER_LAUNCHER "${cached};${PATINA_CCACHE}")
  # For given code, which is the same in every copy of the course: CCACHE_BASEDIR makes paths relative, so that all
  # copies share cache entries. Judged code does not use this, because reports and debuggers need its absolute paths.
  set(PATINA_GIVEN_LAUNCHER "${cached};CCACHE_BASEDIR=${CMAKE_SOURCE_DIR};${PATINA_CCACHE}")
endif()

# By default, GCC runs its garbage collector once its heap reaches 128 MB. In a large translation unit, the collector
# then takes an eighth of the compile time. This raises the threshold.
add_compile_options($<$<CXX_COMPILER_ID:GNU>:--param=ggc-min-heapsize=655360>)

# A verdict must not depend on the processor. By default, arm64 makes `char` unsigned, and computes a * b + c with one
# fused instruction that rounds differently.
add_compile_options(-fsigned-char -ffp-contract=off)

# GCC draws the notes of an error as a tree without the word "note". The grader finds notes by that word, so keep the
# older format.
add_compile_options($<$<CXX_COMPILER_ID:GNU>:-fno-diagnostics-show-nesting>)

# In a unity build, GCC treats each .cpp file as a header, and warns about file-local types in its classes and
# coroutines. -Wno-subobject-linkage turns that warning off.
add_library(patina_warnings INTERFACE)
target_compile_options(patina_warnings INTERFACE
    -Wall -Wextra -Wpedantic -Wshadow -Wnon-virtual-dtor -Woverloaded-virtual -fdiagnostics-color=never
    $<$<CXX_COMPILER_ID:Clang>:-Wthread-safety> $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)

# Warnings are errors in our own code, but not in a learner's (`grade lint` shows those). Clang's thread-safety warnings
# are not errors, because test 2b.25 omits a lock on purpose. The stage `clang` catches any other such warning.
# -Werror applies only to the two compilers that ./test --full builds everything with, so that a new warning from
# another compiler cannot stop a learner.
add_library(patina_strict INTERFACE)
target_link_libraries(patina_strict INTERFACE patina_warnings)
if("${CMAKE_CXX_COMPILER_ID} ${CMAKE_CXX_COMPILER_VERSION}" MATCHES "^(GNU 16|Clang 16)\\.")
  target_compile_options(patina_strict INTERFACE
      -Werror $<$<CXX_COMPILER_ID:Clang>:-Wno-error=thread-safety-analysis>)
endif()

# The warnings for a learner's code. The stubs in the starter files use none of their parameters, so warnings about
# unused names are off.
add_library(patina_lenient INTERFACE)
target_link_libraries(patina_lenient INTERFACE patina_warnings)
target_compile_options(patina_lenient INTERFACE
    -Wno-unused-parameter -Wno-unused-function
    $<$<CXX_COMPILER_ID:Clang>:-Wno-unused-private-field>)
