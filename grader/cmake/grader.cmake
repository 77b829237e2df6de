# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Builds the grader: its parts (object libraries), the four programs that are linked from them, and its own tests.
find_package(fmt REQUIRED)
find_package(nlohmann_json REQUIRED)
find_package(CLI11 REQUIRED)
find_package(Iconv REQUIRED)  # iconv is in glibc, but is a separate library in a conda environment

# ./grade builds only the program that a command needs: demo, everyday, learner or grader (decision 0039).
# The programs are linked from the parts below. A file belongs to the first part that lists it, and otherwise to the
# everyday program. If the linker reports an undefined function, move the function's file to a part of a smaller
# program, or add a stub for the function to cli/everyday.cpp.
set(files_of_start  # builds and starts the demo; every program has it
    "cli/(arguments|choices|demo|progress|start)"
    "engine/build/(build|build_environment|build_inputs|build_lock|machine_trouble|packages|stale_objects)"
    "engine/os/(cgroup|file_lock|foreground|interruption|laptop|os_linux|own_children|process_tree|toolchain)"
    "report/(printable|terminal/layout)")
set(files_of_texts  # also in every program, but compiled with optimisation
    "course/(catalogue|encoding|request|root|sha256|syntax/pattern|text|translation)")
set(files_of_tools  # the commands that a learner needs less often
    "cli/(bench|debug|debugger|doctor|drill|lint|submit|update)"
    "engine/(build/variant|drill/.*|prove/(schema|shared_build|variant_run))"
    "engine/(bench/.*|handout/record|os/pseudo_terminal|package/pack|tools/(debug|doctor|lint|practice))"
    "report/formats/.*")
set(files_of_work  # reads a learner's work, for submit, judge mode and update
    "engine/(submission/.*|judge/(judge_submission|submission_build))"
    "engine/handout/(clone|clone_update|contracts|merge|outline|repository|update)")
set(files_of_checks  # for teachers and authors: reads every line of the course
    "course/checks/.*"
    "engine/handout/leaks")
set(files_of_staff  # the other code for teachers and authors
    "cli/(class|course_check|handout|package|prove|starter)"
    "engine/(class|handout|package|prove|teacher)/.*")
set(files_of_main "cli/main")

# Parts whose speed does not matter are compiled without optimisation, which saves compile time. They are linked last:
# when several parts instantiate the same template, the linker keeps the first copy, which should be an optimised one.
set(parts_of_demo grader_texts grader_start)
set(parts_of_everyday grader_reading grader_texts grader_everyday grader_start)
set(parts_of_learner grader_reading grader_texts grader_work grader_tools grader_everyday grader_start)
set(parts_of_grader grader_reading grader_texts grader_work grader_checks grader_staff grader_tools grader_everyday
    grader_start)
# Ninja starts with the parts and folders that are declared first, so the slowest to compile come first.
foreach(part everyday reading start texts staff work checks tools main)
  add_library(grader_${part} OBJECT)
endforeach()
set_target_properties(grader_start grader_everyday grader_tools grader_staff grader_main
                      PROPERTIES PATINA_IS_SELDOM_RUN ON)

function(patina_part_of name unit result)
  foreach(part start texts tools work checks staff main)
    list(JOIN files_of_${part} "|" pattern)
    if(name MATCHES "^(${pattern})\\.cpp$")
      set(${result} ${part} PARENT_SCOPE)
      return()
    endif()
  endforeach()
  if(unit MATCHES "course|json")
    set(${result} reading PARENT_SCOPE)
  else()
    set(${result} everyday PARENT_SCOPE)
  endif()
endfunction()

# Within a part, each room (a top-level source folder) compiles as one translation unit, and the files that use
# nlohmann::json share another. Headers are then parsed, and templates instantiated, once per unit instead of once per
# file. Two files in one unit therefore must not use the same name for different things.
# If you are editing the grader, rebuilds are faster without this: cmake build/grader -DPATINA_WHOLE_ROOMS=OFF
option(PATINA_WHOLE_ROOMS "compile each room of the grader as one file" ON)
foreach(room cli engine/* report/* report course/checks course/mutants course/starters course/syntax course gradebook)
  file(GLOB sources CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/grader/${room}/*.cpp")
  foreach(source ${sources})
    cmake_path(RELATIVE_PATH source BASE_DIRECTORY "${CMAKE_SOURCE_DIR}/grader" OUTPUT_VARIABLE name)
    string(REGEX REPLACE "/.*" "" unit "${name}")
    file(STRINGS "${source}" json REGEX "nlohmann::json")
    if(json)
      set(unit json)
    elseif(name MATCHES "^engine/(build/includes|handout/leaks)\\.cpp$")  # optimised: they read hundreds of files
      set(unit course)
    endif()
    patina_part_of("${name}" ${unit} part)
    if(part MATCHES "start|texts")  # one unit per part, so that the demo's two parts compile in parallel
      set(unit ${part})
    elseif(unit STREQUAL "cli" AND part MATCHES "tools|staff")  # too little code for a unit of its own
      set(unit engine)
    elseif(part STREQUAL "checks" AND json)
      set(part staff)
    endif()
    set_source_files_properties("${source}" PROPERTIES UNITY_GROUP ${unit})
    target_sources(grader_${part} PRIVATE "${source}")
  endforeach()
endforeach()

# The grader's HTML pages embed their style sheets and script, so those files are compiled into the grader.
file(GLOB sources CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/grader/report/pages/*")
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${sources})
foreach(source ${sources})
  cmake_path(GET source FILENAME name)
  file(READ "${source}" text)
  string(APPEND page_files "  if (name == \"${name}\") return R\"page(${text})page\";\n")
endforeach()
configure_file("${CMAKE_SOURCE_DIR}/grader/report/page_files.cpp.in" page_files.cpp @ONLY)
target_sources(grader_everyday PRIVATE "${CMAKE_BINARY_DIR}/page_files.cpp")
set_source_files_properties("${CMAKE_BINARY_DIR}/page_files.cpp" PROPERTIES UNITY_GROUP report)

foreach(part ${parts_of_grader} grader_main)
  target_include_directories(${part} PUBLIC "${CMAKE_SOURCE_DIR}")
  target_link_libraries(${part} PUBLIC fmt::fmt nlohmann_json::nlohmann_json SQLite3::SQLite3
                        CLI11::CLI11 Iconv::Iconv Threads::Threads patina_mode patina_strict)
  target_compile_definitions(${part} PRIVATE PATINA_VERSION="${PROJECT_VERSION}")
  if(PATINA_WHOLE_ROOMS)
    set_target_properties(${part} PROPERTIES UNITY_BUILD ON UNITY_BUILD_MODE GROUP)
    if(PATINA_CCACHE)  # a second clone or worktree takes these objects from the cache
      set_target_properties(${part} PROPERTIES CXX_COMPILER_LAUNCHER "${PATINA_GIVEN_LAUNCHER}")
    endif()
  else()
    target_precompile_headers(${part} PRIVATE <algorithm> <filesystem> <fstream> <functional> <map> <memory>
        <optional> <set> <sstream> <string> <vector> <fmt/format.h>)
  endif()
endforeach()

add_executable(demo "${CMAKE_SOURCE_DIR}/grader/cli/demo/main.cpp")
target_link_libraries(demo PRIVATE ${parts_of_demo})
set_target_properties(demo PROPERTIES PATINA_IS_SELDOM_RUN ON)
foreach(program everyday learner grader)
  add_executable(${program})
  target_link_libraries(${program} PRIVATE ${parts_of_${program}} grader_main)
endforeach()

# The program for the commands that use the network: ./grade room, join and step. It is built on their first use.
file(GLOB sources CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/grader/workshop/*.cpp")
if(sources)
  list(APPEND sources "${CMAKE_SOURCE_DIR}/grader/cli/workshop/main.cpp" "${CMAKE_SOURCE_DIR}/grader/cli/workshop/step.cpp")
  add_executable(workshop EXCLUDE_FROM_ALL ${sources})
  target_link_libraries(workshop PRIVATE ${parts_of_everyday})
  set_source_files_properties(${sources} PROPERTIES UNITY_GROUP room)
  list(FILTER sources INCLUDE REGEX "/http_[a-z]*\\.cpp$")
  set_source_files_properties(${sources} PROPERTIES UNITY_GROUP http)
  set_target_properties(workshop PROPERTIES UNITY_BUILD ON UNITY_BUILD_MODE GROUP PATINA_IS_SELDOM_RUN ON
                        RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/bin")
endif()

# The grader's own tests, and every other stage of ./test. A handout has none of these tests.
if(NOT EXISTS "${CMAKE_SOURCE_DIR}/grader/tests")
  include(stages)
  return()
endif()
include(testkit)
include(testkit_main)
# The grader's tests are split into two translation units, so that two cores can compile them in parallel.
file(GLOB early CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/grader/tests/[a-h]*/*_test.cpp")
file(GLOB late CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/grader/tests/[i-z]*/*_test.cpp")
file(GLOB support CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/grader/tests/support/*.cpp")
patina_own_tests(grader_tests ${support} "${CMAKE_SOURCE_DIR}/grader/tests/abuse/abuses.cpp" ${early})
patina_join_tests(grader_tests grader_tests_late ${late})
target_link_libraries(grader_tests PRIVATE ${parts_of_grader})
target_compile_definitions(grader_tests PRIVATE PATINA_ROOT="${CMAKE_SOURCE_DIR}")

# Benchmarks that run the same tests under our schedule explorer and under Relacy, a similar tool
# (grader/figures/measure.py).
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
