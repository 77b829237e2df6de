# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Start with ./grade or ./test: they configure, build and run. The build's settings are in grader/cmake/.
# As part of another project, or with -DPATINA_LIBRARY=ON, this file defines only the libraries (docs/library.md).
cmake_minimum_required(VERSION 4.4)

if(CMAKE_CURRENT_SOURCE_DIR STREQUAL CMAKE_BINARY_DIR)
  message(FATAL_ERROR "Patina is not built in its source folder. Run ./grade, or: cmake --preset plain. "
                      "Remove what this attempt left behind with: rm -r CMakeCache.txt CMakeFiles")
endif()

if(NOT DEFINED PATINA_MODE AND NOT PATINA_LIBRARY AND CMAKE_CURRENT_SOURCE_DIR STREQUAL CMAKE_SOURCE_DIR)
  include(grader/cmake/by_hand_setup.cmake)  # for a plain `cmake -B build`, without ./grade
endif()

project(patina VERSION 0.8.0 LANGUAGES CXX)

if("${CMAKE_CXX_COMPILER_ID} ${CMAKE_CXX_COMPILER_VERSION}" MATCHES "^(GNU ([0-9]|1[0-5])|Clang ([0-9]|1[0-5]))\\.")
  message(FATAL_ERROR "Patina needs GCC 16 or clang 16, or newer, and this is ${CMAKE_CXX_COMPILER_ID} "
                      "${CMAKE_CXX_COMPILER_VERSION}. docs/install.md says how to get GCC 16 without root.")
endif()

if(PATINA_LIBRARY OR NOT PROJECT_IS_TOP_LEVEL)
  include(grader/cmake/library.cmake)
  return()
endif()

list(APPEND CMAKE_MODULE_PATH "${CMAKE_SOURCE_DIR}/grader/cmake")
include(policy)   # language, warnings, ccache
include(modes)    # PATINA_MODE: grader, plain, asan, tsan, release

if(PATINA_MODE STREQUAL "grader")
  include(grader)   # the grader, and its own tests
else()
  include(testkit)  # the libraries that tests use
  include(lab)
  lab(01-ownership)
  lab(02-concurrency)
  lab(03-raft)
  lab(04-mvcc)
  lab(05-cluster)
  include(own_tests)  # the tests of the testkit and of the given code
endif()
if(PATINA_BY_HAND AND PATINA_MODE STREQUAL "plain")
  include(by_hand)
endif()
include(packages)      # the packages that cpack builds
