# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Builds a lab's given code: labs/NN/given/ROOM/*.cpp, which implements the headers in labs/NN/include, and
# labs/NN/server/ROOM/*.cpp. A "room" is one such source folder. Most of this code includes headers that the learner
# writes, so there is one library for each choice of those headers (the learner's or the reference's).
#
#   patina_given_sources(result name...)   the sources of these labs
#   patina_given(target code name...)      a library of those sources, compiled against the target `code`. For lab 05's
#                                          reference, `target`_core is the part that a simulation needs (no sockets)
#   patina_join_rooms(target)              compiles the target's sources of each folder as one unit
#   patina_optimise_across_units(target)   link-time optimisation, in build/release
#   patina_given_headers(target kind name) lets `target` include <server/...>
#
# Each room compiles as one translation unit (a unity build), so that its templates are instantiated only once. Two
# files in one room therefore must not use the same name for different things.
# A task's test programs do not link these libraries: the grader compiles the sources that each one needs.
# The sources that need asio or OpenSSL are left out unless the caller has set PATINA_ASIO_HEADERS or OpenSSL_FOUND.
# database.cmake uses this file in other projects too.

set_property(GLOBAL PROPERTY PATINA_ASIO_SOURCES "/server/(net/(asio_[a-z]+|port)|http/server|resp/(line|server))\\.cpp$")
set_property(GLOBAL PROPERTY PATINA_OPENSSL_SOURCES "/server/net/(authority|openssl[a-z_]*)\\.cpp$")

function(patina_given_sources result)
  get_property(with_asio GLOBAL PROPERTY PATINA_ASIO_SOURCES)
  get_property(with_openssl GLOBAL PROPERTY PATINA_OPENSSL_SOURCES)
  set(all "")
  foreach(name ${ARGN})
    set(folder "${patina_SOURCE_DIR}/labs/${name}")
    file(GLOB sources CONFIGURE_DEPENDS "${folder}/given/*/*.cpp" "${folder}/server/*/*.cpp")
    list(APPEND all ${sources})
  endforeach()
  if(NOT PATINA_ASIO_HEADERS)
    list(FILTER all EXCLUDE REGEX "${with_asio}")
  endif()
  if(NOT OpenSSL_FOUND)
    list(FILTER all EXCLUDE REGEX "${with_openssl}")
  endif()
  set(${result} "${all}" PARENT_SCOPE)
endfunction()

function(patina_join_rooms target)
  set_target_properties(${target} PROPERTIES UNITY_BUILD ON UNITY_BUILD_MODE GROUP)
  # In a unity build, GCC treats each included .cpp file as a header. It then warns if a coroutine's frame holds a
  # lambda or a file-local type.
  target_compile_options(${target} PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
  get_target_property(sources ${target} SOURCES)
  foreach(source ${sources})
    file(RELATIVE_PATH path "${patina_SOURCE_DIR}" "${source}")
    if(path MATCHES "^labs/(..)[^/]*/(.+)/[^/]+$")
      string(MAKE_C_IDENTIFIER "lab${CMAKE_MATCH_1}_${CMAKE_MATCH_2}" room)
      # The rooms of lab 05 instantiate mostly the same templates, so they are merged into two units. The unit
      # lab05_edge has the server's network and query code, which no graded test links.
      if(PATINA_MODE STREQUAL "plain" AND room MATCHES "^lab05_server_(http|net|query|resp)$")
        set(room lab05_edge)
      elseif(PATINA_MODE STREQUAL "plain" AND room MATCHES "^lab05_(given|server)_")
        set(room lab05_core)
      endif()
      set_source_files_properties("${source}" PROPERTIES UNITY_GROUP ${room})
    endif()
  endforeach()
endfunction()

# Benchmarks and packages use link-time optimisation, so that given functions are inlined across translation units, as
# they would be if they were defined in a header.
function(patina_optimise_across_units target)
  if(NOT PATINA_MODE STREQUAL "release")
    return()
  endif()
  if(NOT DEFINED PATINA_HAS_LTO)
    include(CheckIPOSupported)
    check_ipo_supported(RESULT is_supported LANGUAGES CXX)
    set(PATINA_HAS_LTO ${is_supported} CACHE INTERNAL "can the compiler and the linker optimise at link time?")
  endif()
  set_target_properties(${target} PROPERTIES INTERPROCEDURAL_OPTIMIZATION ${PATINA_HAS_LTO})
  # GCC numbers the temporaries in a coroutine's frame differently in each unit. At link time it then mistakes the
  # frames for two different types, and gives a false ODR warning.
  target_link_options(${target} PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-odr>)
endfunction()

function(patina_given_library target code)
  set(sources ${ARGN})
  if(NOT sources)
    add_library(${target} INTERFACE)
    target_link_libraries(${target} INTERFACE ${code})
    return()
  endif()
  add_library(${target} STATIC EXCLUDE_FROM_ALL ${sources})
  target_link_libraries(${target} PUBLIC ${code} Threads::Threads)
  if(sources MATCHES "/openssl\\.cpp")
    target_link_libraries(${target} PUBLIC OpenSSL::SSL)
  endif()
  # The given code's tests simulate whole clusters with this library, so it is optimised like a simulated test.
  if(code MATCHES "_solutions_on_")
    set_target_properties(${target} PROPERTIES PATINA_IS_SIMULATED ON)
  endif()
  if(code MATCHES "_(solutions|labs)_on_")  # ./grade play compiles most of it again after each edit
    patina_compile_quickly(${target})
  endif()
  patina_join_rooms(${target})
  patina_optimise_across_units(${target})
endfunction()

function(patina_given target code)
  patina_given_sources(sources ${ARGN})
  if(NOT target MATCHES "^patina_05_solutions_on_")
    patina_given_library(${target} ${code} ${sources})
    return()
  endif()
  # The sources that use sockets get a separate library. No program in a plain ./test opens a socket, so that run does
  # not have to wait for asio and OpenSSL to compile.
  get_property(with_asio GLOBAL PROPERTY PATINA_ASIO_SOURCES)
  get_property(with_openssl GLOBAL PROPERTY PATINA_OPENSSL_SOURCES)
  set(with_sockets ${sources})
  list(FILTER with_sockets INCLUDE REGEX "${with_asio}|${with_openssl}")
  list(FILTER sources EXCLUDE REGEX "${with_asio}|${with_openssl}")
  patina_given_library(${target}_core ${code} ${sources})
  patina_given_library(${target} ${code} ${with_sockets})
  target_link_libraries(${target} INTERFACE ${target}_core)
endfunction()

function(patina_given_headers target kind name)
  set(folder "${patina_SOURCE_DIR}/labs/${name}")
  if(IS_DIRECTORY "${folder}/server/node")  # in a handout, a lab's folders may hold only their READMEs
    target_include_directories(${target} ${kind} "${folder}")
  endif()
endfunction()
