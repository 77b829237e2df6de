# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# A lab's compiled given code: labs/NN/given/ROOM/*.cpp, which holds the bodies of labs/NN/include, and
# labs/NN/server/ROOM/*.cpp. Most of it includes judged headers, so there is a library for each choice of them.
#
#   patina_given_sources(result name...)   the sources of these labs
#   patina_given(target code name...)      a library of them, compiled against the target `code`
#   patina_given_headers(target kind name) lets `target` find <server/...>, and moved headers by their released paths
#
# A room compiles as one unit, so that its templates are instantiated once: a name means one thing in a room.
# Test programs do not link these libraries: the grader compiles the sources that each one needs.

function(patina_given_sources result)
  set(all "")
  foreach(name ${ARGN})
    set(folder "${CMAKE_SOURCE_DIR}/labs/${name}")
    file(GLOB sources CONFIGURE_DEPENDS "${folder}/given/*/*.cpp" "${folder}/server/*/*.cpp")
    list(APPEND all ${sources})
  endforeach()
  set(${result} "${all}" PARENT_SCOPE)
endfunction()

function(patina_given target code)
  patina_given_sources(sources ${ARGN})
  if(NOT sources)
    add_library(${target} INTERFACE)
    target_link_libraries(${target} INTERFACE ${code})
    return()
  endif()
  add_library(${target} STATIC EXCLUDE_FROM_ALL ${sources})
  target_link_libraries(${target} PUBLIC ${code} Threads::Threads)
  set_target_properties(${target} PROPERTIES UNITY_BUILD ON UNITY_BUILD_MODE GROUP)
  foreach(source ${sources})
    string(REGEX REPLACE ".*/labs/(..)[^/]*/[a-z]+/([^/]+)/[^/]+$" "\\1_\\2" room "${source}")
    set_source_files_properties("${source}" PROPERTIES UNITY_GROUP ${room})
  endforeach()
endfunction()

function(patina_given_headers target kind name)
  set(folder "${CMAKE_SOURCE_DIR}/labs/${name}")
  if(NOT EXISTS "${folder}/server")
    return()
  endif()
  target_include_directories(${target} ${kind} "${folder}" "${CMAKE_BINARY_DIR}/moved")
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${folder}/server/moved.txt")
  file(STRINGS "${folder}/server/moved.txt" lines REGEX "^[a-z]")
  foreach(line ${lines})
    string(REGEX MATCHALL "[^ ]+" headers "${line}")
    list(POP_FRONT headers released)
    list(JOIN headers ">\n#include <" headers)
    file(CONFIGURE OUTPUT "${CMAKE_BINARY_DIR}/moved/${released}" CONTENT "#include <${headers}>\n")
  endforeach()
endfunction()
