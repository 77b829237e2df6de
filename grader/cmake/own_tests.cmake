# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# The tests of the testkit and of the given code. The given code's tests are in a tests/ subfolder next to that code,
# and run against the reference. They share the labs' build folder and libraries. To build one of these programs:
# cmake --build build/plain --target NAME
#
#   testkit_tests, sim_tests   grader/testkit/tests; for the explorer, see explorer_tests.cmake
#   stores_tests    labs/03-raft/given/storage; a separate program, because it intercepts its own system calls
#   raft_tests      the rest of lab 03
#   engines_tests   lab 04
#   asio_tests      lab 02's adaptor for asio
#   locks_tests     what the reference solution of 2g does beyond its contract
#   values_tests    the reference solutions of labs 01 and 02 with unusual types of value
#   resp_net_tests  the network side of lab 05's server: RESP, TCP and TLS, HTTP, and observability
#   campaign_tests  a simulated cluster under faults: the only test of the server that a plain ./test runs
#   cluster_tests   campaign_tests, and the rest of lab 05
#   cluster_mutant  the same, with one mutated source of the server (grader/tests/cluster/test_mutants.py)
#   given_tests     all of these that this machine can build
if(NOT EXISTS "${CMAKE_SOURCE_DIR}/grader/tests/main" OR NOT EXISTS "${CMAKE_SOURCE_DIR}/solutions/05-cluster")
  return()  # a handout, or a package for a course platform
endif()
include(testkit_main)

set(folder "${PATINA_TESTKIT}/tests")
file(GLOB tests CONFIGURE_DEPENDS "${folder}/*.cpp")
patina_own_tests(testkit_tests ${tests})
target_include_directories(testkit_tests PRIVATE "${PATINA_RT_INCLUDE}")
target_link_libraries(testkit_tests PRIVATE testkit_generated)

include(explorer_tests)
include(workshop_tests)

file(GLOB tests CONFIGURE_DEPENDS "${PATINA_TESTKIT}/tests/sim/*.cpp")
patina_own_tests(sim_tests ${tests})
target_link_libraries(sim_tests PRIVATE testkit_03 testkit_isolation)
set_target_properties(sim_tests PROPERTIES PATINA_IS_SIMULATED ON)

# Tests that fail on purpose. They are linked once with the main function of our own tests and once with that of the
# labs' tests, to check that both report the failures (grader/tests/stages/test_broken_rules.py).
add_library(planted OBJECT EXCLUDE_FROM_ALL "${CMAKE_SOURCE_DIR}/grader/tests/stages/planted.cpp")
target_link_libraries(planted PUBLIC testkit_sim PRIVATE patina_strict)
foreach(main catch_main testkit_runner)
  add_executable(planted_${main} EXCLUDE_FROM_ALL)
  target_link_libraries(planted_${main} PRIVATE planted ${main} patina_mode Threads::Threads)
  target_link_options(planted_${main} PRIVATE ${PATINA_FAST_LINK})
endforeach()

# The parts of the testkit that include judged code, compiled against the reference, as one unit per folder.
function(patina_reference_testkit room)
  file(GLOB sources CONFIGURE_DEPENDS "${PATINA_TESTKIT}/${room}/*.cpp")
  if(NOT sources)
    add_library(reference_testkit_${room} INTERFACE)
    target_link_libraries(reference_testkit_${room} INTERFACE ${ARGN})
    return()
  endif()
  add_library(reference_testkit_${room} STATIC EXCLUDE_FROM_ALL ${sources})
  target_link_libraries(reference_testkit_${room} PUBLIC ${ARGN})
  set_target_properties(reference_testkit_${room} PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0 PATINA_IS_SIMULATED ON)
  patina_compile_quickly(reference_testkit_${room})
endfunction()
patina_reference_testkit(mvcc patina_04_solutions_on_solutions_given testkit_03_nodes testkit_isolation
                         testkit_generated)
patina_reference_testkit(cluster patina_05_solutions_on_solutions_given_core reference_testkit_mvcc)

# Writes a recipe (engine/build/recipe.hpp) that lists these libraries for the grader. When the grader builds a whole
# lab's tests against the reference, it links the libraries instead of compiling their sources a second time.
function(patina_share_given id)
  set(lines "")
  foreach(library ${ARGN})
    string(APPEND lines "target ${library}\nlink $<TARGET_FILE:${library}>\n")
  endforeach()
  file(GENERATE OUTPUT "${CMAKE_BINARY_DIR}/recipes/patina_${id}_given" CONTENT "${lines}")
endfunction()
if(PATINA_MODE STREQUAL "plain")
  patina_share_given(04 reference_testkit_mvcc patina_04_solutions_on_solutions_given)
  patina_share_given(05 reference_testkit_cluster reference_testkit_mvcc
                     patina_05_solutions_on_solutions_given_core patina_04_solutions_on_solutions_given)
endif()

set(labs "${CMAKE_SOURCE_DIR}/labs")
file(GLOB untaken CONFIGURE_DEPENDS "${labs}/*/given/*/tests/*.cpp" "${labs}/*/server/*/tests/*.cpp"
     "${labs}/*/apps/*/tests/*.cpp" "${labs}/*/apps/*/*/tests/*.cpp")
add_custom_target(given_tests)

# Sets the list `tests` to the test files whose path below labs/ matches the pattern. Removes those files from the list
# `untaken`, which holds the test files that belong to no program yet.
macro(patina_take_tests pattern)
  set(tests ${untaken})
  list(FILTER tests INCLUDE REGEX "/labs/(${pattern})")
  list(FILTER untaken EXCLUDE REGEX "/labs/(${pattern})")
endmacro()

function(patina_given_tests target)  # builds the files in `tests`; further arguments are libraries
  patina_own_tests(${target} ${tests})
  target_link_libraries(${target} PRIVATE ${ARGN})
  add_dependencies(given_tests ${target})
endfunction()

# Adds a source file of the program `patina` to a test program that calls its functions.
function(patina_tested_source target name)
  file(GLOB_RECURSE source CONFIGURE_DEPENDS "${labs}/05-cluster/apps/patina/${name}")
  cmake_path(GET source PARENT_PATH room)
  target_sources(${target} PRIVATE ${source})
  target_include_directories(${target} PRIVATE ${room} "${labs}/05-cluster/apps/patina")
endfunction()

patina_take_tests("03-raft/given/storage/")
patina_given_tests(stores_tests patina_03_solutions_on_solutions testkit_03 testkit_generated SQLite3::SQLite3)
target_compile_options(stores_tests PRIVATE ${PATINA_COUNTING})
target_link_libraries(stores_tests PRIVATE ${PATINA_COUNTING_LINK})
add_dependencies(stores_tests testkit_counted)

patina_take_tests("03-raft/")
patina_given_tests(raft_tests patina_03_solutions_on_solutions testkit_03)
target_sources(raft_tests PRIVATE "${labs}/03-raft/tests/subject.cpp" "${labs}/03-raft/tests/surroundings.cpp")
target_link_libraries(raft_tests PRIVATE testkit_03_attack)
set_target_properties(raft_tests PROPERTIES PATINA_IS_SIMULATED ON)

patina_take_tests("04-mvcc/")
patina_given_tests(engines_tests reference_testkit_mvcc)

patina_take_tests("02-concurrency/given/async/")
if(PATINA_ASIO_HEADERS)
  patina_given_tests(asio_tests patina_02_solutions_on_solutions)
endif()

set(tests "${CMAKE_SOURCE_DIR}/grader/tests/labs/reference_locks.cpp")
patina_given_tests(locks_tests patina_02_solutions_on_solutions testkit_explore)

set(tests "${CMAKE_SOURCE_DIR}/grader/tests/labs/reference_values.cpp")
patina_given_tests(values_tests patina_02_solutions_on_solutions)

patina_take_tests("05-cluster/(server/(net|resp|http|observability)|apps/patina/(node|offload))/")
if(PATINA_ASIO_HEADERS AND OpenSSL_FOUND)
  patina_given_tests(resp_net_tests patina_05_solutions_on_solutions_given OpenSSL::SSL)
  patina_tested_source(resp_net_tests guards.cpp)
  patina_tested_source(resp_net_tests log.cpp)
  target_compile_definitions(resp_net_tests PRIVATE PATINA_HAS_OPENSSL)
elseif(PATINA_ASIO_HEADERS)
  list(FILTER tests EXCLUDE REGEX "/(tls|guards)_[a-z_]*\\.cpp$")
  patina_given_tests(resp_net_tests patina_05_solutions_on_solutions_given)
endif()
if(TARGET resp_net_tests)
  patina_tested_source(resp_net_tests channel_offload.cpp)
  patina_tested_source(resp_net_tests node_driver.cpp)
endif()

patina_take_tests("05-cluster/server/node/tests/(faults_campaign|faulty_|mixed_clients|mode_clients|redundancy_watch)")
patina_given_tests(campaign_tests reference_testkit_cluster)

patina_take_tests("05-cluster/")
patina_given_tests(cluster_tests reference_testkit_cluster patina_05_solutions_on_solutions_given)
target_sources(cluster_tests PRIVATE $<TARGET_OBJECTS:campaign_tests>)
add_dependencies(cluster_tests campaign_tests)
patina_tested_source(cluster_tests processes.cpp)

# The mutated source is linked before the server's library. The linker keeps the first of two definitions, so the
# mutated functions replace the original ones.
set(mutated "${CMAKE_BINARY_DIR}/cluster_mutant.cpp")
set_source_files_properties("${mutated}" PROPERTIES GENERATED ON)
add_executable(cluster_mutant EXCLUDE_FROM_ALL "${mutated}" $<TARGET_OBJECTS:cluster_tests>
               $<TARGET_OBJECTS:campaign_tests>)
add_dependencies(cluster_mutant cluster_tests)
target_link_libraries(cluster_mutant PRIVATE catch_main reference_testkit_cluster patina_05_solutions_on_solutions_given)
target_compile_options(cluster_mutant PRIVATE -w)  # a mutant may leave something unused
target_precompile_headers(cluster_mutant PRIVATE <server/raftstore/replica_set.hpp> <patina/cluster/calls.hpp>)
target_link_options(cluster_mutant PRIVATE ${PATINA_FAST_LINK} LINKER:--allow-multiple-definition)
set_target_properties(cluster_mutant PROPERTIES EXPORT_COMPILE_COMMANDS OFF)

# This target compiles lab 02's tests only to get clang's -Wthread-safety warnings, for the stage `clang` of ./test.
if(CMAKE_CXX_COMPILER_ID MATCHES "Clang")
  file(GLOB_RECURSE units "${labs}/02-concurrency/tests/*.cpp" "${CMAKE_SOURCE_DIR}/grader/hidden/02-concurrency/*.cpp")
  add_library(thread_safety OBJECT EXCLUDE_FROM_ALL ${units})
  target_link_libraries(thread_safety PRIVATE patina_02_solutions_on_solutions testkit)
  target_compile_definitions(thread_safety PRIVATE PATINA_TWIN)
  set_target_properties(thread_safety PROPERTIES EXPORT_COMPILE_COMMANDS OFF)
  list(FILTER units INCLUDE REGEX "/explore/[^/]*$")
  set_source_files_properties(${units} PROPERTIES COMPILE_DEFINITIONS PATINA_EXPLORE)
endif()

if(untaken)
  message(FATAL_ERROR "No program would run these tests. Add one to grader/cmake/own_tests.cmake: ${untaken}")
endif()
