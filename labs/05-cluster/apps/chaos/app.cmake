# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# `./grade play 05 chaos` breaks nodes of the lab's own program. grader/cmake/lab.cmake gives `target`,
# the program, and `code`, whose code it runs.
set(patina_program patina_05_${code}_app_patina)
add_dependencies(${target} ${patina_program})
target_sources(${target} PRIVATE "${CMAKE_SOURCE_DIR}/labs/05-cluster/apps/patina/demo/processes.cpp")
target_include_directories(${target} PRIVATE "${CMAKE_SOURCE_DIR}/labs/05-cluster/apps/patina")
target_link_libraries(${target} PRIVATE testkit_isolation)
patina_join_rooms(${target})
target_compile_definitions(${target} PRIVATE PATINA_PROGRAM="$<TARGET_FILE:${patina_program}>")
