# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Builds the programs for the course's own tests, which cover the grader, the testkit and the given code.
#
#   patina_own_tests(target file...)         a program of these tests, compiled as one unit (join.sh)
#   patina_join_tests(target name file...)   one more such unit of that program
#
# Their main function fails a test that checked nothing or broke a rule (grader/tests/main). To compile each file by
# itself, which shows a missing include: cmake build/MODE -DPATINA_WHOLE_ROOMS=OFF
option(PATINA_WHOLE_ROOMS "compile each room as one file" ON)

add_library(catch_main OBJECT EXCLUDE_FROM_ALL "${CMAKE_SOURCE_DIR}/grader/tests/main/main.cpp")
target_include_directories(catch_main PUBLIC "${CMAKE_SOURCE_DIR}")
target_link_libraries(catch_main PUBLIC catch2 testkit PRIVATE patina_strict)

function(patina_join_tests target name)
  set(units ${ARGN})
  if(PATINA_WHOLE_ROOMS)
    set(join "${CMAKE_SOURCE_DIR}/grader/cmake/join.sh")
    set(units "${CMAKE_BINARY_DIR}/${name}.cpp")
    add_custom_command(OUTPUT "${units}" COMMAND sh "${join}" "${units}" ${ARGN} DEPENDS "${join}" ${ARGN} VERBATIM)
  endif()
  target_sources(${target} PRIVATE ${units})
endfunction()

function(patina_own_tests target)
  add_executable(${target} EXCLUDE_FROM_ALL)
  patina_join_tests(${target} ${target} ${ARGN})
  target_link_libraries(${target} PRIVATE catch_main patina_mode patina_strict Threads::Threads)
  # In a joined unit, GCC treats each included .cpp file as a header, and warns about types from anonymous namespaces.
  target_compile_options(${target} PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
  target_link_options(${target} PRIVATE ${PATINA_FAST_LINK})
  set_target_properties(${target} PROPERTIES PATINA_IS_SELDOM_RUN ON)
  patina_compile_quickly(${target})
endfunction()
