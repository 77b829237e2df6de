# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Checks that the explorer can see all the code that a project compiles into its explored programs (decision 37). Both
# library.cmake and the installed package include this file.
#
# The check runs at the end of the top folder, when all targets are defined. If an instrumented program links a library
# that is not instrumented, configuring fails. A program that passes gets the property PATINA_IS_CHECKED. Any other
# program that links the explorer can run, but refuses to explore (explore/runtime/runtime.cpp).
include_guard(GLOBAL)
cmake_policy(VERSION 4.4)

# Lists the names in a list of link items, also those inside generator expressions.
function(patina_names_in result items)
  string(REGEX REPLACE "\\$<INSTALL_INTERFACE:[^<>]*>" "" items "${items}")
  string(REGEX MATCHALL "[A-Za-z0-9_.+/-]+(::[A-Za-z0-9_.+-]+)*" words "${items}")
  set(names "")
  foreach(word IN LISTS words)
    if(TARGET "${word}")
      get_target_property(real "${word}" ALIASED_TARGET)
      if(real)
        set(word "${real}")
      endif()
    endif()
    list(APPEND names "${word}")
  endforeach()
  set(${result} "${names}" PARENT_SCOPE)
endfunction()

# Sets `result` to true iff the target's sources get the explorer's compiler flags. CMake evaluates the conditions in
# generator expressions only later, so `conditions` says whether to assume that they hold (TRUE) or not (FALSE).
function(patina_is_instrumented result target conditions)
  get_property(items TARGET ${target} PROPERTY LINK_LIBRARIES)
  set(visited "")
  while(NOT "${items}" STREQUAL "")
    list(FILTER items EXCLUDE REGEX "^\\$<LINK_ONLY:")
    if(NOT conditions)
      string(REGEX REPLACE "\\$<(BUILD_INTERFACE|BUILD_LOCAL_INTERFACE|TARGET_NAME_IF_EXISTS):([^<>]*)>" "\\2"
             items "${items}")
      string(GENEX_STRIP "${items}" items)
    endif()
    patina_names_in(names "${items}")
    set(items "")
    foreach(name IN LISTS names)
      if(name MATCHES "^patina(::|_)(instrumented|explorer)$")
        set(${result} TRUE PARENT_SCOPE)
        return()
      elseif(TARGET "${name}" AND NOT name IN_LIST visited)
        list(APPEND visited "${name}")
        get_property(more TARGET "${name}" PROPERTY INTERFACE_LINK_LIBRARIES)
        list(APPEND items ${more})
      endif()
    endforeach()
  endwhile()
  set(${result} FALSE PARENT_SCOPE)
endfunction()

# Lists the program, and every target that may be linked into it.
function(patina_linked_targets result program)
  set(found "")
  set(waiting ${program})
  while(NOT "${waiting}" STREQUAL "")
    list(POP_FRONT waiting target)
    if(NOT TARGET "${target}" OR target IN_LIST found)
      continue()
    endif()
    list(APPEND found "${target}")
    set(items "")
    foreach(property LINK_LIBRARIES INTERFACE_LINK_LIBRARIES INTERFACE_LINK_LIBRARIES_DIRECT SOURCES INTERFACE_SOURCES)
      get_property(more TARGET "${target}" PROPERTY ${property})
      if(property MATCHES "SOURCES")
        string(REGEX MATCHALL "\\$<TARGET_OBJECTS:[^>]*>" more "${more}")
      endif()
      list(APPEND items ${more})
    endforeach()
    patina_names_in(names "${items}")
    list(APPEND waiting ${names})
  endwhile()
  set(${result} "${found}" PARENT_SCOPE)
endfunction()

# Sets `result` to true iff the project compiles code for this target that a test could be about.
function(patina_has_tested_code result target)
  set(${result} FALSE PARENT_SCOPE)
  foreach(property IMPORTED TYPE PATINA_NOT_UNDER_TEST SOURCES SOURCE_DIR)
    get_property(its_${property} TARGET ${target} PROPERTY ${property})
  endforeach()
  if(its_IMPORTED OR its_PATINA_NOT_UNDER_TEST OR its_TYPE MATCHES "INTERFACE_LIBRARY|UTILITY"
     OR target MATCHES "^(g(test|mock)(_main)?|Catch2(WithMain)?|patina_(explorer|testkit|testkit_core))$")
    return()
  endif()
  list(FILTER its_SOURCES EXCLUDE REGEX "\\.(h|hh|hpp|hxx|inl|ipp)$|^\\$<TARGET_OBJECTS:")
  foreach(source IN LISTS its_SOURCES)
    # Catch2 2 has no library: a project compiles the framework from a file that defines this macro.
    cmake_path(ABSOLUTE_PATH source BASE_DIRECTORY "${its_SOURCE_DIR}")
    set(catch_main "")
    if(EXISTS "${source}")
      file(STRINGS "${source}" catch_main REGEX "^ *# *define +CATCH_CONFIG_(MAIN|RUNNER)")
    endif()
    if("${catch_main}" STREQUAL "")
      set(${result} TRUE PARENT_SCOPE)
      return()
    endif()
  endforeach()
endfunction()

function(patina_check_program program)
  # If the program links the explorer only under a condition, its libraries may do the same.
  foreach(conditions FALSE TRUE)
    set(assumed ${conditions})
    patina_is_instrumented(is_test ${program} ${conditions})
    if(is_test)
      break()
    endif()
  endforeach()
  patina_linked_targets(targets ${program})
  if(NOT is_test AND NOT "${targets}" MATCHES "patina(::|_)explorer")
    return()
  endif()
  set(advice "")
  foreach(target IN LISTS targets)
    patina_has_tested_code(has_code ${target})
    patina_is_instrumented(is_seen ${target} ${assumed})
    get_property(type TARGET ${target} PROPERTY TYPE)
    if(has_code AND type STREQUAL "SHARED_LIBRARY")
      string(APPEND advice "  ${target} is a shared library. Link the test with a STATIC library of the same sources, "
                           "and link patina::instrumented to that library.\n")
    elseif(has_code AND NOT is_seen)
      string(APPEND advice "  target_link_libraries(${target} PRIVATE patina::instrumented)\n")
    endif()
  endforeach()
  if("${advice}" STREQUAL "")
    set_property(TARGET ${program} PROPERTY PATINA_IS_CHECKED TRUE)
  elseif(is_test)
    message(SEND_ERROR
            "${program} links Patina's explorer, but also code that is not instrumented. The explorer would miss "
            "every data race in that code. To instrument it:\n${advice}"
            "If a program that you ship links such a library too, give the test a second library of the same sources. "
            "If no explored test calls the library, say so:\n"
            "  set_target_properties(LIBRARY PROPERTIES PATINA_NOT_UNDER_TEST ON)\n")
  endif()
endfunction()

function(patina_check_programs folder)
  get_property(targets DIRECTORY "${folder}" PROPERTY BUILDSYSTEM_TARGETS)
  foreach(target IN LISTS targets)
    get_property(type TARGET ${target} PROPERTY TYPE)
    if(type STREQUAL "EXECUTABLE")
      patina_check_program(${target})
    endif()
  endforeach()
  get_property(folders DIRECTORY "${folder}" PROPERTY SUBDIRECTORIES)
  foreach(inner IN LISTS folders)
    patina_check_programs("${inner}")
  endforeach()
endfunction()

# Deferred twice, so that the check also comes after the calls that the project itself has deferred.
function(patina_defer_check)
  cmake_language(DEFER CALL patina_check_programs "${CMAKE_SOURCE_DIR}")
endfunction()
cmake_language(DEFER DIRECTORY "${CMAKE_SOURCE_DIR}" CALL patina_defer_check)
