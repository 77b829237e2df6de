# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Supports the usual CMake commands, for people who do not use ./grade and ./test:
#
#   cmake -B build && cmake --build build && ctest --test-dir build
#
# This builds the grader and `patina`, symlinks both into bin/, and runs the stages of ./test --quick. One CMake build
# folder can hold only one build mode (modes.cmake), and this work needs several modes. So the targets here build in the
# folders that ./grade and ./test use, which also avoids compiling anything twice.
set(script "${CMAKE_CURRENT_LIST_DIR}/by_hand.sh")
add_custom_target(programs ALL COMMAND sh "${script}" build "${CMAKE_CXX_COMPILER}" "${CMAKE_BINARY_DIR}/bin"
                  USES_TERMINAL VERBATIM)

enable_testing()
execute_process(COMMAND sh "${script}" stages OUTPUT_VARIABLE stages)
file(GLOB tables CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/grader/tests/stages/table/*.ini")
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${tables})
string(REGEX MATCHALL "[^\n]+" stages "${stages}")
foreach(stage ${stages})
  add_test(NAME ${stage} COMMAND sh "${script}" test "${CMAKE_CXX_COMPILER}" ${stage})
  set_tests_properties(${stage} PROPERTIES RUN_SERIAL ON TIMEOUT 3600 SKIP_REGULAR_EXPRESSION "\\*\\*\\*Skipped")
endforeach()
