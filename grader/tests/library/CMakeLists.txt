# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Checks the syntax of UNIT with the flags of the installed LIBRARIES, without building them (test_library.py).
cmake_minimum_required(VERSION 4.4)
project(together LANGUAGES CXX)
find_package(patina REQUIRED)

foreach(library ${LIBRARIES})
  include_directories($<TARGET_PROPERTY:patina::${library},INTERFACE_INCLUDE_DIRECTORIES>)
  add_compile_definitions($<TARGET_PROPERTY:patina::${library},INTERFACE_COMPILE_DEFINITIONS>)
endforeach()
add_library(together OBJECT "${UNIT}")
target_compile_features(together PRIVATE cxx_std_20)
target_compile_options(together PRIVATE -fsyntax-only)
