# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Builds the test runner and the testkit's libraries, which test programs link in addition to their own sources. The
# runner holds Catch2's main and no judged code. It is the slowest part to compile, so it is compiled once, without
# optimisation and without a sanitizer.
set(PATINA_TESTKIT "${CMAKE_SOURCE_DIR}/grader/testkit")
set(PATINA_BASE_INCLUDE "${CMAKE_SOURCE_DIR}/labs/01-ownership/include")
include(catch2)

add_library(testkit_include INTERFACE)
target_include_directories(testkit_include INTERFACE "${PATINA_TESTKIT}/include" "${PATINA_BASE_INCLUDE}")
target_link_libraries(testkit_include INTERFACE catch2)

add_library(testkit_runner OBJECT EXCLUDE_FROM_ALL "${PATINA_TESTKIT}/runner_catch2_v${PATINA_CATCH2_MAJOR}.cpp")
target_link_libraries(testkit_runner PRIVATE testkit_include patina_strict)
target_compile_options(testkit_runner PRIVATE -O0)  # compiles a third faster; a test starts 2 ms later

file(GLOB PATINA_TESTKIT_SOURCES CONFIGURE_DEPENDS "${PATINA_TESTKIT}/*.cpp")
list(FILTER PATINA_TESTKIT_SOURCES EXCLUDE REGEX "/runner_")
add_library(testkit STATIC EXCLUDE_FROM_ALL ${PATINA_TESTKIT_SOURCES})
target_link_libraries(testkit PUBLIC testkit_include PRIVATE patina_mode patina_strict)
set_target_properties(testkit PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0)  # compiles in 40 % of the time

# This library generates sequences of operations for tests, and counts the work and memory that judged code uses. Only
# a program that counts work can link work.cpp, so that file and its caller entry_race.cpp stay out of the unity build.
file(GLOB sources CONFIGURE_DEPENDS "${PATINA_TESTKIT}/generated/*.cpp")
add_library(testkit_generated STATIC EXCLUDE_FROM_ALL ${sources})
target_link_libraries(testkit_generated PUBLIC testkit PRIVATE patina_strict)
set_target_properties(testkit_generated PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0)
set_source_files_properties("${PATINA_TESTKIT}/generated/work.cpp" "${PATINA_TESTKIT}/generated/entry_race.cpp"
                            PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

# What a program that counts work needs (testkit/work.hpp): options for its own files, options for the linker, and the
# object file of testkit_counted.
set(PATINA_COUNTING -fsanitize-coverage=trace-pc)
set(PATINA_COUNTING_LINK -Wl,--wrap=memmove,--wrap=memcpy,--wrap=memset,--wrap=memcmp $<TARGET_OBJECTS:testkit_counted>)
add_library(testkit_counted OBJECT EXCLUDE_FROM_ALL "${PATINA_TESTKIT}/generated/counted/string.cpp")
target_compile_options(testkit_counted PRIVATE -O0 ${PATINA_COUNTING})
target_link_libraries(testkit_counted PRIVATE patina_strict)

# The library with the schedule explorer and its fibers. It is optimised in every mode. It is never built with a
# sanitizer, because it is not judged code and because its stack switches would confuse the sanitizer. (The explorer
# itself reports each switch to ASan.) A program that links this library gets the explorer's version of patina/rt. A
# unity build compiles the library in a quarter of the time, and makes each explored execution a few percent faster.
find_library(PATINA_BOOST_CONTEXT boost_context REQUIRED)
file(GLOB PATINA_EXPLORE_SOURCES CONFIGURE_DEPENDS "${PATINA_TESTKIT}/explore/*.cpp")
set(PATINA_RT_INCLUDE "${CMAKE_SOURCE_DIR}/labs/02-concurrency/include")
add_library(testkit_explore STATIC EXCLUDE_FROM_ALL ${PATINA_EXPLORE_SOURCES})
target_include_directories(testkit_explore PUBLIC "${PATINA_RT_INCLUDE}")
target_compile_definitions(testkit_explore PUBLIC PATINA_EXPLORE)
target_compile_options(testkit_explore PRIVATE -O2 -g1)
target_link_libraries(testkit_explore PUBLIC testkit "${PATINA_BOOST_CONTEXT}" PRIVATE patina_strict)
set_target_properties(testkit_explore PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0)

# The code that answers ./grade step inside a test program is a second unit. It runs only briefly, so it is not
# optimised.
file(GLOB sources CONFIGURE_DEPENDS "${PATINA_TESTKIT}/explore/view/*.cpp")
add_library(testkit_view OBJECT EXCLUDE_FROM_ALL ${sources})
target_link_libraries(testkit_view PRIVATE testkit_include patina_strict)
set_target_properties(testkit_view PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0)
target_sources(testkit_explore PRIVATE $<TARGET_OBJECTS:testkit_view>)
target_compile_definitions(testkit_explore PRIVATE PATINA_HAS_STEPPER)

# A program with the levels of the game "You Are the Scheduler". The target scheduler_graphs runs it, to record the
# levels in a JSON file for ./grade step.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS "${PATINA_TESTKIT}/scheduler/*.cpp")
add_executable(scheduler_levels EXCLUDE_FROM_ALL ${sources})
target_compile_options(scheduler_levels PRIVATE -O0 -g1)
target_link_libraries(scheduler_levels PRIVATE testkit_explore patina_strict)
set_target_properties(scheduler_levels PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0)
add_custom_command(OUTPUT scheduler_graphs.json COMMAND scheduler_levels record scheduler_graphs.json
                   DEPENDS scheduler_levels)
add_custom_target(scheduler_graphs DEPENDS scheduler_graphs.json)

# The libraries for simulated tests. The simulator and the history checkers depend on no lab. The simulated clients,
# faults and referees for Raft depend on lab 03's headers. All of them are optimised in every mode and never sanitized,
# because they are not judged code and a test runs a thousand simulations. -O2 makes them no faster than -O1, and takes
# a quarter longer to compile.
#
#   testkit_sim         the simulator and the checker of linearizability
#   testkit_isolation   the checker of transactions; links testkit_sim
#   testkit_03_nodes    drives Raft's nodes and stores without the simulator
#   testkit_03          clusters in the simulator, and their referee; links testkit_03_nodes and testkit_sim
#
# Building one of these libraries does not build the others, so the first run of a test waits only for the libraries
# that the test links.
function(patina_testkit_part target)
  add_library(${target} STATIC EXCLUDE_FROM_ALL ${ARGN})
  target_include_directories(${target} PUBLIC "${CMAKE_SOURCE_DIR}/labs/03-raft/include")
  target_compile_options(${target} PRIVATE -O1 -g1 ${PATINA_FOLD_INLINES})
  target_link_libraries(${target} PUBLIC testkit PRIVATE patina_strict)
  set_target_properties(${target} PROPERTIES UNITY_BUILD ON UNITY_BUILD_MODE GROUP OPTIMIZE_DEPENDENCIES ON)
endfunction()

# Moves the files whose names match out of the list `sources` into the list `unit`. They compile as one unit.
function(patina_take_unit unit names)
  set(taken ${sources})
  list(FILTER taken INCLUDE REGEX "/(${names})\\.cpp$")
  list(REMOVE_ITEM sources ${taken})
  set_source_files_properties(${taken} PROPERTIES UNITY_GROUP ${unit})
  set(${unit} ${taken} PARENT_SCOPE)
  set(sources ${sources} PARENT_SCOPE)
endfunction()

file(GLOB sources CONFIGURE_DEPENDS "${PATINA_TESTKIT}/sim/*.cpp" "${PATINA_TESTKIT}/check/*.cpp")
patina_take_unit(isolation "isolation[a-z_]*")
patina_take_unit(simulator "[^/]*")
patina_testkit_part(testkit_isolation ${isolation})
patina_testkit_part(testkit_sim ${simulator})
target_link_libraries(testkit_isolation PUBLIC testkit_sim)

# The Raft testkit is split into four translation units. The unit `solo` calls make_node, and the unit `cluster` calls
# make_replica. Lab 03's subject.cpp and surroundings.cpp define those functions. A program without these definitions
# can still link the units `values` and `referee`.
file(GLOB sources CONFIGURE_DEPENDS "${PATINA_TESTKIT}/raft/*.cpp")
patina_take_unit(solo "digests|drive|ensemble|node_[a-z]*|noted_node|promises|run_[a-z]*|script|small_scope|solo|spoken")
patina_take_unit(values "disk_change|file_records|noted_kv|payload|print|store_model|trial_disk")
patina_take_unit(cluster "campaign|changes|clients|cluster[a-z_]*|kv_clients|lease_hunt")
patina_take_unit(referee "[^/]*")
patina_testkit_part(testkit_03_nodes ${solo} ${values})
patina_testkit_part(testkit_03 ${cluster} ${referee})
target_link_libraries(testkit_03 PUBLIC testkit_03_nodes testkit_sim)

# The code that judges an attack script, for the programs `script` and `step`. The tests of 3j compile only the files
# that they need from this folder.
file(GLOB sources CONFIGURE_DEPENDS "${PATINA_TESTKIT}/attack/*.cpp")
patina_take_unit(attack "[^/]*")
patina_testkit_part(testkit_03_attack ${attack})
target_link_libraries(testkit_03_attack PUBLIC testkit_03_nodes)

# Lab 04's script player is header-only, because it encodes rows with the code that is being judged.
add_library(testkit_04 INTERFACE)
target_link_libraries(testkit_04 INTERFACE testkit)

# Some tests make a copy of the course (build/abuse, build/transcripts). PATINA_GIVEN_LAUNCHER runs ccache with relative
# paths (policy.cmake), so such a copy gets these targets from the cache instead of compiling them again.
if(PATINA_CCACHE)
  set_target_properties(testkit_runner testkit testkit_explore testkit_isolation testkit_sim testkit_03_nodes
                        testkit_03 testkit_generated testkit_counted testkit_03_attack testkit_view
                        PROPERTIES CXX_COMPILER_LAUNCHER "${PATINA_GIVEN_LAUNCHER}")
endif()
