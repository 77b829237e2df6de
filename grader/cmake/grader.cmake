# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# The grader: its rooms in three parts, the command, and its own tests (run by ctest).
find_package(fmt REQUIRED)
find_package(nlohmann_json REQUIRED)
find_package(SQLite3 REQUIRED)
find_package(CLI11 REQUIRED)

# ./grade builds the everyday program first: the verbs that a learner needs on the first evening, and of the rooms
# what these verbs use. The rest is compiled when a verb needs it; then all is linked to the whole grader.
# A file belongs to the everyday part unless it stands here. If the linker misses something in `everyday`, the file
# that has it goes out of this list, or cli/everyday.cpp hands the work over to the whole grader.
set(PATINA_SELDOM
    "cli/(bench|class|course_check|debug|debugger|demo|doctor|handout|lint|package|play|prove|starter|update)"
    "course/(check.*|page.*|snippets)"
    "engine/(bench|class|handout|package|prove|submission)/.*"
    "engine/(build/variant|judge/judge_submission|tools/(debug|doctor|lint|play|practice))"
    "report/(autolab|exercism|github|gradescope|json|junit|report)")
list(JOIN PATINA_SELDOM "|" PATINA_SELDOM)

# Of the everyday part, only what reads the course is optimised: the rest takes no time to run, but to compile.
# It is linked first: of a template that several parts have made, the linker takes the first.
# Ninja begins with the part and the room that are named first: they take longest.
set(PATINA_PARTS grader_reading grader_seldom grader_everyday)
foreach(part grader_everyday grader_reading grader_seldom)
  add_library(${part} OBJECT)
endforeach()
set_target_properties(grader_everyday PROPERTIES PATINA_IS_SELDOM_RUN ON)

# Each room of a part compiles as one file, and so does all that makes the templates of JSON: the headers are read, and
# templates made, once a unit and not once a file. So a name is used for one thing in a room. Who changes the grader
# itself waits less without this: cmake build/grader -DPATINA_WHOLE_ROOMS=OFF
option(PATINA_WHOLE_ROOMS "compile each room of the grader as one file" ON)
foreach(room cli engine/* report course gradebook)
  file(GLOB sources CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/grader/${room}/*.cpp")
  foreach(source ${sources})
    cmake_path(RELATIVE_PATH source BASE_DIRECTORY "${CMAKE_SOURCE_DIR}/grader" OUTPUT_VARIABLE name)
    string(REGEX REPLACE "/.*" "" unit "${name}")
    file(STRINGS "${source}" json REGEX "nlohmann::json")
    if(json)
      set(unit json)
    endif()
    set_source_files_properties("${source}" PROPERTIES UNITY_GROUP ${unit})
    if(name MATCHES "^(${PATINA_SELDOM})\\.cpp$")
      target_sources(grader_seldom PRIVATE "${source}")
    elseif(unit MATCHES "course|json")
      target_sources(grader_reading PRIVATE "${source}")
    elseif(NOT name MATCHES "^cli/(main|everyday)\\.cpp$")
      target_sources(grader_everyday PRIVATE "${source}")
    endif()
  endforeach()
endforeach()
foreach(part ${PATINA_PARTS})
  target_include_directories(${part} PUBLIC "${CMAKE_SOURCE_DIR}")
  target_link_libraries(${part} PUBLIC fmt::fmt nlohmann_json::nlohmann_json SQLite::SQLite3
                        CLI11::CLI11 Threads::Threads patina_mode patina_strict)
  target_compile_definitions(${part} PRIVATE PATINA_VERSION="${PROJECT_VERSION}")
  if(PATINA_WHOLE_ROOMS)
    set_target_properties(${part} PROPERTIES UNITY_BUILD ON UNITY_BUILD_MODE GROUP)
  else()
    target_precompile_headers(${part} PRIVATE <algorithm> <filesystem> <fstream> <functional> <map> <memory>
        <optional> <set> <sstream> <string> <vector> <fmt/format.h>)
  endif()
endforeach()

set(main "${CMAKE_SOURCE_DIR}/grader/cli/main.cpp")
add_executable(everyday EXCLUDE_FROM_ALL "${main}" "${CMAKE_SOURCE_DIR}/grader/cli/everyday.cpp")
target_link_libraries(everyday PRIVATE grader_reading grader_everyday)
set_target_properties(everyday PROPERTIES UNITY_BUILD ${PATINA_WHOLE_ROOMS} PATINA_IS_SELDOM_RUN ON)
add_executable(grader "${main}")
target_link_libraries(grader PRIVATE ${PATINA_PARTS})

# The grader's own tests, and every other stage of ./test. A handout has none of these tests.
if(NOT EXISTS "${CMAKE_SOURCE_DIR}/grader/tests")
  include(stages)
  return()
endif()
include(testkit)
include(testkit_main)
file(GLOB tests CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/grader/tests/*.cpp")
add_executable(grader_tests EXCLUDE_FROM_ALL ${tests} $<TARGET_OBJECTS:catch_main>)
target_link_libraries(grader_tests PRIVATE ${PATINA_PARTS} catch2)
set_target_properties(grader_tests PROPERTIES PATINA_IS_SELDOM_RUN ON)
target_precompile_headers(grader_tests PRIVATE
    <catch2/catch.hpp> <filesystem> <fstream> <sstream> <string> <vector> <fmt/format.h>)
target_compile_definitions(grader_tests PRIVATE PATINA_ROOT="${CMAKE_SOURCE_DIR}")

# Tests of what tests are written with: the shim that labs use, the explorer and its litmus suite.
set(folder "${CMAKE_SOURCE_DIR}/grader/testkit/tests")
file(GLOB native CONFIGURE_DEPENDS "${folder}/*.cpp")
file(GLOB explored CONFIGURE_DEPENDS "${folder}/explore/*.cpp")
add_executable(testkit_tests EXCLUDE_FROM_ALL ${native} $<TARGET_OBJECTS:catch_main>)
target_include_directories(testkit_tests PRIVATE "${PATINA_RT_INCLUDE}")
target_link_libraries(testkit_tests PRIVATE testkit patina_mode patina_strict Threads::Threads)
add_executable(explorer_tests EXCLUDE_FROM_ALL ${explored} $<TARGET_OBJECTS:catch_main>)
target_link_libraries(explorer_tests PRIVATE testkit_explore patina_mode patina_strict)
set_target_properties(explorer_tests PROPERTIES PATINA_IS_SELDOM_RUN ON)

# Tests of the simulator and of the referees of lab 03, which know no learner's code.
file(GLOB simulated CONFIGURE_DEPENDS "${folder}/sim/*.cpp")
if(simulated)
  add_executable(sim_tests EXCLUDE_FROM_ALL ${simulated} $<TARGET_OBJECTS:catch_main>)
  target_link_libraries(sim_tests PRIVATE testkit_03 patina_mode patina_strict)
  set_target_properties(sim_tests PROPERTIES PATINA_IS_SELDOM_RUN ON)
  target_precompile_headers(sim_tests PRIVATE <testkit/catch.hpp>)
endif()

# What is given for asio, driven by the reference, where asio and the solutions are: futures (lab 02) and
# frames and pages over TCP, with what a node shows there (lab 05).
find_path(PATINA_ASIO asio.hpp)
if(PATINA_ASIO AND EXISTS "${CMAKE_SOURCE_DIR}/solutions")
  add_executable(asio_tests EXCLUDE_FROM_ALL "${folder}/asio/asio_test.cpp" "${folder}/asio/transport_test.cpp"
                 "${folder}/asio/later_requests_test.cpp" "${folder}/asio/http_test.cpp"
                 "${folder}/asio/seeing_test.cpp" "${folder}/asio/access_test.cpp"
                 "${folder}/asio/silent_test.cpp"
                 $<TARGET_OBJECTS:catch_main>)
  foreach(lab 01-ownership 02-concurrency 03-raft 04-mvcc 05-cluster)
    target_include_directories(asio_tests PRIVATE "${CMAKE_SOURCE_DIR}/solutions/${lab}/src"
                               "${CMAKE_SOURCE_DIR}/labs/${lab}/include")
  endforeach()
  target_include_directories(asio_tests PRIVATE "${CMAKE_SOURCE_DIR}/labs/05-cluster")
  target_link_libraries(asio_tests PRIVATE catch2 patina_mode patina_strict Threads::Threads)
  find_package(OpenSSL 3 QUIET)  # what nodes need beyond one machine
  if(OpenSSL_FOUND)
    set(program "${CMAKE_SOURCE_DIR}/labs/05-cluster/apps/patina")
    target_sources(asio_tests PRIVATE "${folder}/asio/tls_test.cpp" "${folder}/asio/tls_clients_test.cpp"
                   "${folder}/asio/guards_test.cpp" "${program}/guards.cpp")
    target_include_directories(asio_tests PRIVATE "${program}")
    target_compile_definitions(asio_tests PRIVATE PATINA_HAS_OPENSSL)
    target_link_libraries(asio_tests PRIVATE OpenSSL::SSL)
  endif()
endif()

# The given stores of lab 03, and the reference's, on a real file system.
if(EXISTS "${CMAKE_SOURCE_DIR}/solutions/03-raft")
  add_executable(stores_tests EXCLUDE_FROM_ALL "${folder}/stores/stores_test.cpp" $<TARGET_OBJECTS:catch_main>)
  target_include_directories(stores_tests PRIVATE "${CMAKE_SOURCE_DIR}/solutions/03-raft/src"
                             "${CMAKE_SOURCE_DIR}/solutions/01-ownership/src")
  target_link_libraries(stores_tests PRIVATE testkit_03 patina_mode patina_strict SQLite::SQLite3)
endif()

# The given engines of lab 04, on a real file system and on disks that lose what is not synced, and what
# its simulated clients tell.
if(EXISTS "${CMAKE_SOURCE_DIR}/solutions/01-ownership")
  file(GLOB engines CONFIGURE_DEPENDS "${folder}/engine/*.cpp")
  add_executable(engines_tests EXCLUDE_FROM_ALL ${engines} $<TARGET_OBJECTS:catch_main>)
  foreach(lab 01-ownership 02-concurrency 04-mvcc)
    target_include_directories(engines_tests PRIVATE "${CMAKE_SOURCE_DIR}/solutions/${lab}/src"
                               "${CMAKE_SOURCE_DIR}/labs/${lab}/include")
  endforeach()
  target_link_libraries(engines_tests PRIVATE testkit_03 patina_mode patina_strict SQLite::SQLite3 Threads::Threads)
endif()

# The reference of lab 03 with the rules of all its tasks at once, and what joins them.
if(EXISTS "${CMAKE_SOURCE_DIR}/solutions/03-raft")
  file(GLOB together CONFIGURE_DEPENDS "${folder}/raft/*.cpp")
  add_executable(raft_tests EXCLUDE_FROM_ALL ${together}
                 "${CMAKE_SOURCE_DIR}/labs/03-raft/tests/subject.cpp"
                 "${CMAKE_SOURCE_DIR}/labs/03-raft/tests/surroundings.cpp" $<TARGET_OBJECTS:catch_main>)
  target_include_directories(raft_tests PRIVATE "${CMAKE_SOURCE_DIR}/solutions/03-raft/src"
                             "${CMAKE_SOURCE_DIR}/solutions/01-ownership/src")
  target_compile_options(raft_tests PRIVATE -O2)
  target_link_libraries(raft_tests PRIVATE testkit_03 patina_strict)
endif()

# The reference of lab 05 with requests that no task of its own needs: those of lab 04 beyond the core. And
# with replicas that move.
if(EXISTS "${CMAKE_SOURCE_DIR}/solutions/05-cluster")
  file(GLOB clusters CONFIGURE_DEPENDS "${folder}/cluster/*.cpp")
  set(program "${CMAKE_SOURCE_DIR}/labs/05-cluster/apps/patina")
  add_executable(cluster_tests EXCLUDE_FROM_ALL ${clusters} "${program}/processes.cpp" $<TARGET_OBJECTS:catch_main>)
  target_include_directories(cluster_tests PRIVATE "${program}")
  foreach(lab 01-ownership 02-concurrency 03-raft 04-mvcc 05-cluster)
    target_include_directories(cluster_tests PRIVATE "${CMAKE_SOURCE_DIR}/solutions/${lab}/src"
                               "${CMAKE_SOURCE_DIR}/labs/${lab}/include")
  endforeach()
  target_include_directories(cluster_tests PRIVATE "${CMAKE_SOURCE_DIR}/labs/05-cluster")
  target_link_libraries(cluster_tests PRIVATE testkit_03 patina_mode patina_strict SQLite::SQLite3 Threads::Threads)
endif()

# How fast the simulator is.
add_executable(sim_bench EXCLUDE_FROM_ALL "${CMAKE_SOURCE_DIR}/grader/testkit/bench/sim_bench.cpp")
target_compile_options(sim_bench PRIVATE -O2)
target_link_libraries(sim_bench PRIVATE testkit_sim patina_strict)
if(EXISTS "${CMAKE_SOURCE_DIR}/solutions/03-raft")  # and with the reference of lab 03 in it
  add_executable(raft_sim_bench EXCLUDE_FROM_ALL
                 "${CMAKE_SOURCE_DIR}/grader/testkit/bench/raft_sim_bench.cpp"
                 "${CMAKE_SOURCE_DIR}/labs/03-raft/tests/subject.cpp"
                 "${CMAKE_SOURCE_DIR}/labs/03-raft/tests/surroundings.cpp")
  target_include_directories(raft_sim_bench PRIVATE "${CMAKE_SOURCE_DIR}/solutions/03-raft/src"
                             "${CMAKE_SOURCE_DIR}/solutions/01-ownership/src")
  target_compile_options(raft_sim_bench PRIVATE -O2)
  target_link_libraries(raft_sim_bench PRIVATE testkit_03 patina_strict)
endif()

# How fast the explorer is, and relacy on the same tests (grader/tests/explorer_bench.sh).
add_executable(explorer_bench EXCLUDE_FROM_ALL "${CMAKE_SOURCE_DIR}/grader/testkit/bench/explorer_bench.cpp")
target_compile_options(explorer_bench PRIVATE -O2)
target_link_libraries(explorer_bench PRIVATE testkit_explore patina_strict)
find_path(PATINA_RELACY relacy/relacy.hpp)
if(PATINA_RELACY)
  add_executable(relacy_bench EXCLUDE_FROM_ALL "${CMAKE_SOURCE_DIR}/grader/peers/relacy/relacy_bench.cpp")
  target_include_directories(relacy_bench SYSTEM PRIVATE "${PATINA_RELACY}")
  target_compile_options(relacy_bench PRIVATE -O2 -w)
endif()
include(stages)
