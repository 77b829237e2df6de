# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# The testkit's script player includes the code under test, so its sources are compiled into this program.
# grader/cmake/lab.cmake sets `target` to this program's CMake target.
foreach(part note_words noted_engine noted_view row_events row_words script script_others script_phases script_reads words)
  target_sources(${target} PRIVATE "${PATINA_TESTKIT}/mvcc/${part}.cpp")
endforeach()
set_target_properties(${target} PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0)
