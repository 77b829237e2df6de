# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# The explorer's unit tests. The tests that explore unmodified C++ programs are a separate CMake project, in
# testkit/explore/tests/project.
file(GLOB tests CONFIGURE_DEPENDS "${PATINA_TESTKIT}/explore/tests/*.cpp")
patina_own_tests(explorer_tests ${tests})
target_link_libraries(explorer_tests PRIVATE testkit_explore)

# This target compiles the explorer's runtime with warnings as errors. No other target does that: no lab links the
# runtime, and library.cmake never makes warnings errors in other people's projects.
file(GLOB sources CONFIGURE_DEPENDS "${PATINA_TESTKIT}/explore/runtime/*.cpp")
add_library(explorer_runtime OBJECT EXCLUDE_FROM_ALL ${sources})
target_compile_options(explorer_runtime PRIVATE -O2 -U_FORTIFY_SOURCE)
target_link_libraries(explorer_runtime PRIVATE testkit_explore patina_strict)
set_target_properties(explorer_runtime PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0 OPTIMIZE_DEPENDENCIES ON)
