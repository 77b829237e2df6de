# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Records the options with which a lab's tests are compiled and linked. The grader runs the compiler itself
# (engine/build/test_programs.hpp), because what it compiles depends on the tests that were asked for and on the file
# that is being edited. For each tree and flavour, patina_lab_tests declares:
#
#   patina_01_<tree>_<flavour>           a target that is never built. compile_commands.json has its options, for the
#                                        grader and for editors
#   recipes/patina_01_<tree>_<flavour>   a file with the other options, one per line (engine/build/recipe.hpp)
#
# A test's folder determines its flavour: tests in tests/2a/ are `plain`, and the others are in tests/2a/FLAVOUR/. The
# flavour `threads` uses real threads, which ThreadSanitizer can check. `explore` runs on fibers under the schedule
# explorer, with -DPATINA_EXPLORE. For a `compile` test, which must fail to compile, these options build its twin: the
# variant with PATINA_TWIN defined, which must compile.
#
# A .cpp file directly under tests/ is part of each of the lab's test programs. In lab 03, subject.cpp and
# surroundings.cpp implement the testkit's factory functions with the code that is judged. A plugin.cpp next to a task's
# tests becomes a shared object that those tests load (engine/build/attachments.cpp).

# These headers are precompiled and included before every translation unit. So a learner's file that forgets to include
# one of them still compiles in the tests of every task, whichever headers those tests include themselves.
set(PATINA_PRELUDE testkit/catch.hpp algorithm array chrono coroutine cstring deque functional limits list map memory
    numeric optional set span sstream string tuple unordered_map utility variant vector)
set(PATINA_PRELUDE_03 testkit/raft/cluster.hpp testkit/raft/ensemble.hpp testkit/raft/print.hpp)

function(patina_lab_tests name id)
  set(public "${CMAKE_SOURCE_DIR}/labs/${name}/tests")
  set(hidden "${CMAKE_SOURCE_DIR}/grader/hidden/${name}")
  file(GLOB subjects "${public}/*.cpp")
  foreach(flavour plain compile threads explore sim process)
    set(folder "*/${flavour}")
    if(flavour STREQUAL "plain")
      set(folder "*")
    endif()
    file(GLOB units "${public}/${folder}/*.cpp" "${hidden}/${folder}/*.cpp")
    set(libraries testkit_generated testkit)
    if(flavour STREQUAL "explore")
      list(PREPEND libraries testkit_explore)
    elseif(flavour STREQUAL "sim" AND subjects)
      list(PREPEND libraries testkit_${id} testkit_${id}_nodes testkit_sim)
    elseif(flavour STREQUAL "sim")
      list(PREPEND libraries testkit_isolation testkit_sim)
    elseif(subjects)
      list(PREPEND libraries testkit_${id}_nodes)
    endif()
    foreach(tree labs solutions)
      set(target patina_${id}_${tree}_${flavour})
      add_library(${target} OBJECT EXCLUDE_FROM_ALL "${PATINA_TESTKIT}/pch.cpp")
      if(tree STREQUAL "labs")
        target_sources(${target} PRIVATE ${units})
      elseif(id STRGREATER_EQUAL "04" AND NOT flavour STREQUAL "sim")
        # The reference's tests may link whole folders of the testkit as one object, which needs these libraries.
        list(PREPEND libraries testkit_isolation testkit_sim)
      endif()
      target_link_libraries(${target} PRIVATE patina_${id}_${tree}_on_${tree} ${libraries} Threads::Threads)
      if(flavour STREQUAL "compile")
        target_compile_definitions(${target} PRIVATE PATINA_TWIN)
      elseif(flavour STREQUAL "sim")
        set_target_properties(${target} PROPERTIES PATINA_IS_SIMULATED ON)
      endif()
      patina_write_recipe(${target} ${id} "${libraries}")
    endforeach()
  endforeach()
endfunction()

function(patina_write_recipe target id libraries)
  set(prelude ${PATINA_PRELUDE} ${PATINA_PRELUDE_${id}})
  set(precompile "")
  if(CMAKE_CXX_COMPILER_ID MATCHES "Clang")  # our cache key, not a timestamp, decides if a PCH is up to date
    set(precompile -fpch-instantiate-templates -Xclang -fno-pch-timestamp)
  endif()
  set(compile ${PATINA_FOLD_INLINES})
  separate_arguments(link UNIX_COMMAND "${CMAKE_CXX_FLAGS} ${CMAKE_EXE_LINKER_FLAGS}")
  get_target_property(of_mode patina_mode INTERFACE_LINK_OPTIONS)
  if(of_mode)
    list(APPEND link ${of_mode})
  endif()
  # Task 3k loads a separate copy of its plugin for each node. GCC's unique symbols (STB_GNU_UNIQUE) would be shared
  # between the copies, and would keep them from being unloaded.
  set(plugin -fPIC -fvisibility=hidden)
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    list(APPEND plugin -fno-gnu-unique)
  endif()
  set(plugin-link ${link} -shared)
  # Make an undefined symbol in a plugin a link error, except in a sanitizer's build mode. There, clang leaves the
  # functions of the sanitizer's runtime undefined in every shared object.
  if(NOT of_mode)
    list(APPEND plugin-link -Wl,--no-undefined)
  endif()
  set(plugin-copy plugin-1.so plugin-2.so plugin-3.so plugin-4.so plugin-5.so)
  set(counting ${PATINA_COUNTING})
  set(counting-link ${PATINA_COUNTING_LINK})
  list(APPEND link "$<TARGET_OBJECTS:testkit_runner>")
  foreach(library ${libraries})
    list(APPEND link "$<TARGET_FILE:${library}>")
  endforeach()
  list(APPEND link ${PATINA_CATCH2_LIBRARY} -pthread -ldl)
  if("testkit_explore" IN_LIST libraries)
    list(APPEND link "${PATINA_BOOST_CONTEXT}")
  endif()
  if(id STRGREATER_EQUAL "04")
    list(APPEND link "$<TARGET_FILE:SQLite3::SQLite3>")
  endif()
  set(lines "target testkit_runner" "target testkit_counted")
  set(fast-link ${PATINA_FAST_LINK})
  foreach(library ${libraries})
    list(APPEND lines "target ${library}")
  endforeach()
  foreach(kind compile prelude precompile link fast-link counting counting-link plugin plugin-link plugin-copy)
    foreach(word ${${kind}})
      list(APPEND lines "${kind} ${word}")
    endforeach()
  endforeach()
  list(JOIN lines "\n" lines)
  file(GENERATE OUTPUT "${CMAKE_BINARY_DIR}/recipes/${target}" CONTENT "${lines}\n")
endfunction()
