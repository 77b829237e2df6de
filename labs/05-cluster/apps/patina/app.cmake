# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# The program `patina`. grader/cmake/lab.cmake gives `target`, the program, `units`, the sources of its rooms, and
# `code`, whose code it runs.
#
#   cli/      flags, addresses, and the commands that send one request
#   backup/   `patina backup` and `patina restore`, and their file
#   node/     `patina node`: wires a Node to its ports, certificates, disk and log
#   offload/  a node's threads for the disk
#   status/   what a node shows: its page, metrics and profiles, and `patina top`
#   demo/     `patina demo`: three processes and a prompt
set(here "${CMAKE_CURRENT_LIST_DIR}")

# `patina kv` is lab 04's prompt.
file(GLOB prompt CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/labs/04-mvcc/apps/kv/*.cpp")
list(FILTER prompt EXCLUDE REGEX "/main\\.cpp$")

# The page is a part of the program, so that a node needs no file beside it.
foreach(part html css js)
  file(READ "${here}/status/page.${part}" page_${part})
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${here}/status/page.${part}")
endforeach()
set(chinese "${CMAKE_SOURCE_DIR}/labs/05-cluster/zh.json")
file(READ "${chinese}" page_zh)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${chinese}")
string(CONFIGURE "${page_html}" page_html @ONLY)
set(base_style "${CMAKE_SOURCE_DIR}/grader/report/pages/base.css")
file(READ "${base_style}" base_css)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${base_style}")
set(page "${CMAKE_BINARY_DIR}/embedded/page.cpp")
configure_file("${here}/status/page.cpp.in" "${page}" @ONLY)

if(NOT TARGET patina_app_needs)
  add_library(patina_app_needs INTERFACE)
  target_include_directories(patina_app_needs INTERFACE "${here}" "${CMAKE_SOURCE_DIR}/labs/04-mvcc/apps")
  target_compile_definitions(patina_app_needs INTERFACE PATINA_VERSION="${PROJECT_VERSION}")
  # The profiler asks which function of a library an address is in.
  target_link_libraries(patina_app_needs INTERFACE patina_prompt ${CMAKE_DL_LIBS})

  # TLS is for nodes beyond one machine: where OpenSSL is absent, the program says so.
  if(OpenSSL_FOUND)
    target_link_libraries(patina_app_needs INTERFACE OpenSSL::SSL)
    target_compile_definitions(patina_app_needs INTERFACE PATINA_HAS_OPENSSL)
  endif()

  # jemalloc takes less of a processor than glibc's malloc: a node allocates on one thread, and frees on others.
  # A sanitizer brings its own. An archive is preferred, so that an installed program needs nothing more.
  # conda-forge's jemalloc lacks aligned_alloc, so its free would get memory from glibc.
  if(PATINA_MODE STREQUAL "release" AND NOT PATINA_CONDA)
    find_library(PATINA_JEMALLOC NAMES libjemalloc_pic.a libjemalloc.a jemalloc)
    if(PATINA_JEMALLOC)
      target_link_libraries(patina_app_needs INTERFACE "${PATINA_JEMALLOC}" ${CMAKE_DL_LIBS} m)
    endif()
  endif()
endif()

target_sources(${target} PRIVATE ${prompt} "${page}")
target_link_libraries(${target} PRIVATE patina_app_needs)
patina_join_rooms(${target})

if(PATINA_MODE STREQUAL "release")
  include("${here}/demo/demo.cmake")
endif()
