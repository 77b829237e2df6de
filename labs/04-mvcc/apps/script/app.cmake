# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# The testkit's player of scripts includes the code under judgement, so it is part of the program.
# grader/cmake/lab.cmake gives `target`, the program.
foreach(part note_words noted_engine noted_view row_events row_words script script_others script_phases script_reads words)
  target_sources(${target} PRIVATE "${PATINA_TESTKIT}/mvcc/${part}.cpp")
endforeach()
set_target_properties(${target} PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0)
