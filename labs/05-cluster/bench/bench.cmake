# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Like the demo, the benchmark starts nodes of the program `patina`. grader/cmake/lab.cmake sets `target` to the
# benchmark's CMake target, and `code` to the source trees whose code it measures.
set(patina_program patina_05_${code}_app_patina)
add_dependencies(${target} ${patina_program})
target_sources(${target} PRIVATE "${CMAKE_SOURCE_DIR}/labs/05-cluster/apps/patina/demo/processes.cpp")
target_include_directories(${target} PRIVATE "${CMAKE_SOURCE_DIR}/labs/05-cluster/apps/patina"
                           "${CMAKE_SOURCE_DIR}/labs/03-raft/bench")
target_compile_definitions(${target} PRIVATE PATINA_PROGRAM="$<TARGET_FILE:${patina_program}>")
