# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Builds the program `patina`. grader/cmake/lab.cmake sets `target` to its CMake target, `units` to its source files,
# and `code` to the source trees that it is built from, such as labs_on_labs.
#
#   cli/      flags, addresses, and the commands that send one request
#   backup/   `patina backup` and `patina restore`, and the backup file's format
#   node/     `patina node`: wires a Node to its ports, certificates, disk and log
#   offload/  a node's threads for the disk
#   status/   what a node shows: its page, metrics and profiles, and `patina top`
#   demo/     `patina demo`: three processes and a prompt
set(here "${CMAKE_CURRENT_LIST_DIR}")

# `patina kv` is lab 04's prompt.
file(GLOB prompt CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/labs/04-mvcc/apps/kv/*.cpp")
list(FILTER prompt EXCLUDE REGEX "/main\\.cpp$")

# The status page is embedded in the program, so that a node needs no extra files.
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
  # The profiler needs libdl to find out which library function contains an address.
  target_link_libraries(patina_app_needs INTERFACE patina_prompt ${CMAKE_DL_LIBS})

  # toml++ reads the file of --config. Its package says how to use it: Debian has a shared library, and conda-forge
  # only headers. Without toml++ this program does not compile, and the grader says what to install. The glob makes
  # CMake search again once toml++ is installed.
  list(TRANSFORM CMAKE_CXX_IMPLICIT_INCLUDE_DIRECTORIES APPEND /toml++/toml.h OUTPUT_VARIABLE toml_places)
  file(GLOB toml_headers CONFIGURE_DEPENDS ${toml_places})
  find_package(tomlplusplus 3.3 QUIET)
  if(tomlplusplus_FOUND)
    target_link_libraries(patina_app_needs INTERFACE tomlplusplus::tomlplusplus)
  endif()

  # TLS is needed only for nodes on different machines, so OpenSSL is optional. Without it, the program reports that it
  # has no TLS.
  if(OpenSSL_FOUND)
    target_link_libraries(patina_app_needs INTERFACE OpenSSL::SSL)
    target_compile_definitions(patina_app_needs INTERFACE PATINA_HAS_OPENSSL)
  endif()

  # jemalloc uses less CPU time than glibc's malloc, because a node allocates on one thread and frees on others.
  # Sanitizer builds have their own allocator. The static library is preferred, so that the installed program has no
  # extra dependency. conda-forge's jemalloc is not used: it lacks aligned_alloc, so its free() would be called on
  # memory that glibc has allocated.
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
