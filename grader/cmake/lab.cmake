# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# lab(01-ownership) declares a lab's libraries and programs. They are built only by name, not as part of `all`:
#
#   patina_01_<tree>_on_<base>                 the learner's or the solution's code
#   patina_01_<tree>_on_<tree>_given           the same with the compiled given code (given.cmake)
#   patina_01_<tree>_on_<tree>_bench           the lab's bench, in build/release
#   patina_01_<tree>_on_<tree>_play            the learner's scratch program, if there is one
#   patina_03_<tree>_on_<base>_app_<name>      a program of the lab, from its apps/<name>
#
# `tree` says whose code is judged: `labs` (the learner's) or `solutions` (the reference). `base` says where the earlier
# tasks come from: `labs` from the learner, `solutions` from the reference, and `auto` from wherever the overlay points.
# The overlay is a folder of one-line forwarding headers that the grader writes before it builds. A lab's code depends
# on the code of every earlier lab with the same tree and base, so labs must be declared in order.
#
# The grader compiles test programs itself, by the recipes of lab_tests.cmake.

include(given)
include(lab_tests)

# Detects asio by a header that Ubuntu 22.04's asio 1.18, which is too old, lacks. Every build repeats the search, so
# asio is also found if the user installs it after the first build.
list(TRANSFORM CMAKE_CXX_IMPLICIT_INCLUDE_DIRECTORIES APPEND /asio/cancellation_signal.hpp OUTPUT_VARIABLE places)
file(GLOB PATINA_ASIO_HEADERS CONFIGURE_DEPENDS ${places})
find_package(OpenSSL 3 QUIET)

function(lab name)
  if(NOT EXISTS "${CMAKE_SOURCE_DIR}/labs/${name}/lab.json")  # a handout may lack the later labs
    return()
  endif()
  string(SUBSTRING ${name} 0 2 id)
  patina_lab_code(${name} ${id} solutions solutions)
  patina_lab_code(${name} ${id} labs labs)
  patina_lab_code(${name} ${id} labs auto)
  patina_lab_tests(${name} ${id})
  patina_lab_play(${id})
  patina_lab_apps(${name} ${id})
  patina_lab_bench(${name} ${id})
  set_property(GLOBAL APPEND PROPERTY PATINA_LABS ${id})
  set_property(GLOBAL APPEND PROPERTY PATINA_LAB_NAMES ${name})
endfunction()

# The target for the code that is judged: an INTERFACE library if the lab has only headers, and otherwise a static one.
function(patina_lab_code name id tree base)
  set(target patina_${id}_${tree}_on_${base})
  set(folder "${CMAKE_SOURCE_DIR}/${tree}/${name}")
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS "${folder}/src/*.cpp")
  if(sources)
    set(kind PUBLIC)
    add_library(${target} STATIC EXCLUDE_FROM_ALL ${sources})
  else()
    set(kind INTERFACE)
    add_library(${target} INTERFACE)
  endif()
  target_include_directories(${target} ${kind} "${folder}/src" "${CMAKE_SOURCE_DIR}/labs/${name}/include")
  if(tree STREQUAL "solutions")
    target_link_libraries(${target} ${kind} patina_mode patina_strict)
  else()
    target_link_libraries(${target} ${kind} patina_mode patina_lenient)
  endif()
  # An adapter is a simple replacement for a task's code, such as a Mutex that wraps std::mutex. Only a build with an
  # overlay knows which tasks the learner has finished. Any other build of the learner's code uses the adapters, so that
  # the server works even if those tasks are not done.
  if(tree STREQUAL "labs" AND EXISTS "${folder}/adapters")
    target_include_directories(${target} ${kind} "${folder}/adapters")
  endif()
  patina_given_headers(${target} ${kind} ${name})
  # One of lab 04's given storage engines uses SQLite. Later labs inherit this dependency.
  if(EXISTS "${CMAKE_SOURCE_DIR}/labs/${name}/include/patina/storage/sqlite_engine.hpp")
    target_link_libraries(${target} ${kind} SQLite3::SQLite3)
  endif()
  get_property(earlier_labs GLOBAL PROPERTY PATINA_LABS)
  foreach(earlier ${earlier_labs})
    target_link_libraries(${target} ${kind} patina_${earlier}_${tree}_on_${base})
  endforeach()
  # These properties make CMake report an error if a program links two different versions of one lab's code.
  set_property(TARGET ${target} PROPERTY INTERFACE_PATINA_TREE_OF_${id} ${tree}_on_${base})
  set_property(TARGET ${target} APPEND PROPERTY COMPATIBLE_INTERFACE_STRING PATINA_TREE_OF_${id})
  if(NOT base STREQUAL "auto")
    patina_given(${target}_given ${target} ${name})
    foreach(earlier ${earlier_labs})
      target_link_libraries(${target}_given INTERFACE patina_${earlier}_${tree}_on_${base}_given)
    endforeach()
  endif()
endfunction()

# The learner's scratch program, which `./grade play 01` creates in .grader/play/01 for the learner to edit.
function(patina_lab_play id)
  file(GLOB units CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/.grader/play/${id}/*.cpp")
  if(NOT units)
    return()
  endif()
  foreach(code solutions_on_solutions labs_on_labs)
    set(target patina_${id}_${code}_play)
    add_executable(${target} EXCLUDE_FROM_ALL ${units})
    target_link_libraries(${target} PRIVATE patina_${id}_${code}_given Threads::Threads)
    target_compile_options(${target} PRIVATE -Wno-error)  # a scratch program may be untidy
    set_target_properties(${target} PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/bin")
  endforeach()
endfunction()

# A lab's own programs, one per folder in apps/, which commands such as `./grade play 03 raft-demo` run. A program with
# a subject.cpp drives the lab's code through the testkit, as the tests do. SQLite is linked for the programs that store
# data, and libedit for those that have a prompt.
function(patina_lab_apps name id)
  set(folder "${CMAKE_SOURCE_DIR}/labs/${name}/apps")
  if(NOT TARGET patina_prompt)
    find_library(PATINA_LIBEDIT edit)
    mark_as_advanced(PATINA_LIBEDIT)
    add_library(patina_prompt INTERFACE)
    target_link_libraries(patina_prompt INTERFACE SQLite3::SQLite3
                          $<$<BOOL:${PATINA_LIBEDIT}>:${PATINA_LIBEDIT}>)
    target_compile_definitions(patina_prompt INTERFACE $<$<BOOL:${PATINA_LIBEDIT}>:PATINA_HAS_LIBEDIT>)
  endif()
  file(GLOB apps RELATIVE "${folder}" CONFIGURE_DEPENDS "${folder}/*")
  foreach(app ${apps})
    file(GLOB units CONFIGURE_DEPENDS "${folder}/${app}/*.cpp" "${folder}/${app}/*/*.cpp")
    list(FILTER units EXCLUDE REGEX "/tests/[^/]+$")
    foreach(code solutions_on_solutions labs_on_labs labs_on_auto)
      set(target patina_${id}_${code}_app_${app})
      set(given patina_${id}_${code}_given)
      # For the base `auto`, the library of given code is defined here. All programs of a lab have identical overlays,
      # so the library is compiled once, with the overlay of the first program.
      if(NOT TARGET ${given})
        get_property(earlier GLOBAL PROPERTY PATINA_LAB_NAMES)
        patina_given(${given} patina_${id}_${code} ${earlier} ${name})
        get_target_property(type ${given} TYPE)
        if(type STREQUAL "STATIC_LIBRARY")
          target_include_directories(${given} BEFORE PRIVATE "${CMAKE_BINARY_DIR}/overlay/${name}/${app}")
        endif()
      endif()
      add_executable(${target} EXCLUDE_FROM_ALL ${units})
      target_link_libraries(${target} PRIVATE ${given} Threads::Threads patina_prompt)
      patina_optimise_across_units(${target})
      if(NOT PATINA_MODE STREQUAL "release")
        target_link_options(${target} PRIVATE ${PATINA_FAST_LINK})
      endif()
      set_target_properties(${target} PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/bin")
      if(EXISTS "${folder}/${app}/subject.cpp")
        target_link_libraries(${target} PRIVATE testkit_${id})
      endif()
      if(code STREQUAL "labs_on_auto")
        target_include_directories(${target} BEFORE PRIVATE "${CMAKE_BINARY_DIR}/overlay/${name}/${app}")
      endif()
      # In a container, assertions and sanitizers name the files on the laptop. The database is left out, so that all
      # folders of a laptop share its long build. The option cannot express a path with = or ; in it.
      if("$ENV{PATINA_HOST_ROOT}" MATCHES "^[^=;]+$" AND NOT app STREQUAL "patina")
        target_compile_options(${target} PRIVATE "-ffile-prefix-map=${CMAKE_SOURCE_DIR}/=$ENV{PATINA_HOST_ROOT}/")
      endif()
      include("${folder}/${app}/app.cmake" OPTIONAL)  # the program's own settings for `target`
    endforeach()
  endforeach()
endfunction()

# The program that `./grade bench 01` runs. Google Benchmark is optional: without it this target does not exist, and the
# grader tells the user what to install.
function(patina_lab_bench name id)
  if(NOT PATINA_MODE STREQUAL "release")
    return()
  endif()
  file(GLOB units CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/labs/${name}/bench/*.cpp")
  find_package(benchmark QUIET)
  if(NOT units OR NOT benchmark_FOUND)
    return()
  endif()
  foreach(code solutions_on_solutions labs_on_labs)
    set(target patina_${id}_${code}_bench)
    add_executable(${target} EXCLUDE_FROM_ALL ${units})
    target_link_libraries(${target} PRIVATE patina_${id}_${code}_given benchmark::benchmark Threads::Threads
                          SQLite3::SQLite3)
    get_target_property(type patina_${id}_${code}_given TYPE)
    if(type STREQUAL "STATIC_LIBRARY")
      patina_optimise_across_units(${target})
    endif()
    # Alignment keeps timings stable: a loop of four instructions takes 50 % longer if it crosses a cache line.
    target_compile_options(${target} PRIVATE -falign-functions=64 -falign-loops=64
                           $<$<CXX_COMPILER_ID:GNU>:-falign-jumps=64>)
    set_target_properties(${target} PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/bin")
    # The lab may add its own settings for `target`.
    include("${CMAKE_SOURCE_DIR}/labs/${name}/bench/bench.cmake" OPTIONAL)
  endforeach()
endfunction()
