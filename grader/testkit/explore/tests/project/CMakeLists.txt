# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# A project that uses the explorer. The tests in grader/tests/explorer build the targets that they need.
cmake_minimum_required(VERSION 4.4)
project(explored LANGUAGES CXX)
add_subdirectory(../../../../.. patina)

file(GLOB sources ../unchanged/*.cpp)
add_executable(unchanged ${sources})
set_target_properties(unchanged PROPERTIES UNITY_BUILD ON)
target_link_libraries(unchanged PRIVATE patina::explorer)

add_executable(unread unread.cpp)
set_target_properties(unread PROPERTIES CXX_STANDARD 23)
target_link_libraries(unread PRIVATE patina::explorer)

find_package(GTest)
if(GTest_FOUND)
  add_executable(in_gtest in_gtest.cpp)
  if(GTest_VERSION VERSION_LESS 1.13)
    set_target_properties(in_gtest PROPERTIES CXX_STANDARD 11)
  endif()
  target_link_libraries(in_gtest PRIVATE patina::instrumented GTest::gtest_main)
endif()

find_package(Catch2 QUIET)
if(Catch2_FOUND AND Catch2_VERSION VERSION_GREATER_EQUAL 3)
  add_executable(in_catch2 in_catch2.cpp macros_only.cpp)
  target_link_libraries(in_catch2 PRIVATE patina::explorer Catch2::Catch2WithMain)
elseif(Catch2_FOUND)
  file(CONFIGURE OUTPUT catch_main.cpp CONTENT "#define CATCH_CONFIG_MAIN\n#include <catch2/catch.hpp>\n")
  add_library(catch_main OBJECT "${CMAKE_BINARY_DIR}/catch_main.cpp")
  add_executable(in_catch2 in_catch2.cpp)
  target_link_libraries(in_catch2 PRIVATE patina::explorer catch_main)
endif()

# LIBRARY is the macro that selects the test. SCRATCH is a folder that may hold a modified copy of a header.
add_executable(library libraries.cpp)
set_target_properties(library PROPERTIES CXX_STANDARD 17)
target_compile_definitions(library PRIVATE ${LIBRARY})
target_include_directories(library PRIVATE ${SCRATCH})
target_link_libraries(library PRIVATE patina::instrumented)
