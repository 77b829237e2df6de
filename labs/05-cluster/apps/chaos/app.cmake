# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# `./grade play 05 chaos` injects faults into nodes of the program `patina`. grader/cmake/lab.cmake sets `target` to
# this program's CMake target, and `code` to the source trees that it is built from.
set(patina_program patina_05_${code}_app_patina)
add_dependencies(${target} ${patina_program})
target_sources(${target} PRIVATE "${CMAKE_SOURCE_DIR}/labs/05-cluster/apps/patina/demo/processes.cpp")
target_include_directories(${target} PRIVATE "${CMAKE_SOURCE_DIR}/labs/05-cluster/apps/patina")
target_link_libraries(${target} PRIVATE testkit_isolation)
patina_join_rooms(${target})
target_compile_definitions(${target} PRIVATE PATINA_PROGRAM="$<TARGET_FILE:${patina_program}>")

# preload/ is not linked into this program. It is a library that the nodes load, and is built without sanitizers.
set(preload "${CMAKE_CURRENT_LIST_DIR}/preload/preload.cpp")
get_target_property(sources ${target} SOURCES)
list(REMOVE_ITEM sources "${preload}")
set_property(TARGET ${target} PROPERTY SOURCES ${sources})
if(NOT TARGET patina_chaos_preload)
  add_library(patina_chaos_preload MODULE EXCLUDE_FROM_ALL "${preload}")
  target_link_libraries(patina_chaos_preload PRIVATE patina_strict ${CMAKE_DL_LIBS})
  set_target_properties(patina_chaos_preload PROPERTIES LIBRARY_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/bin")
endif()
add_dependencies(${target} patina_chaos_preload)
target_compile_definitions(${target} PRIVATE PATINA_PRELOAD="$<TARGET_FILE:patina_chaos_preload>")
