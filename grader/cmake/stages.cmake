# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Registers each stage of ./test (stage_table.sh) as a ctest test that runs stage.sh.
#
# A stage that is marked `alone` waits for all earlier stages. Any other stage waits only for the last `alone` stage
# before it.

function(stage name runs is_alone)
  string(REPLACE " " ";" labels "${runs}")
  add_test(NAME ${name} COMMAND sh "${CMAKE_SOURCE_DIR}/grader/cmake/stage.sh" ${name} "${CMAKE_BINARY_DIR}"
           WORKING_DIRECTORY "${CMAKE_SOURCE_DIR}")
  list(LENGTH stages place)
  math(EXPR cost "1000 - ${place}")  # ctest starts tests in order of falling cost, so this keeps our order
  if(is_alone)
    set(awaited ${stages})
    set(awaited ${stages} ${name} PARENT_SCOPE)
  endif()
  set(stages ${stages} ${name} PARENT_SCOPE)
  set(seconds 3600)
  if(runs MATCHES "^(release|full)$")
    set(seconds 21600)  # some stages take hours on two cores
  endif()
  set_tests_properties(${name} PROPERTIES LABELS "${labels}" TIMEOUT ${seconds} SKIP_RETURN_CODE 77 COST ${cost}
                       DEPENDS "${awaited}" ENVIRONMENT "PATINA_ROOT=${CMAKE_SOURCE_DIR}")
  if(name STREQUAL "build")
    set_tests_properties(${name} PROPERTIES FIXTURES_SETUP built)
  else()
    set_tests_properties(${name} PROPERTIES FIXTURES_REQUIRED built)
  endif()
endfunction()

enable_testing()
file(GLOB tables CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/grader/tests/stages/table/*.ini")
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${tables})
execute_process(COMMAND sh "${CMAKE_CURRENT_LIST_DIR}/stage_table.sh" runs alone OUTPUT_VARIABLE rows
                COMMAND_ERROR_IS_FATAL ANY)
string(REGEX MATCHALL "[^\n]+" rows "${rows}")
foreach(row ${rows})
  string(REGEX MATCH "^(.*)\t(.*)\t(.*)$" row "${row}")
  stage("${CMAKE_MATCH_1}" "${CMAKE_MATCH_2}" "${CMAKE_MATCH_3}")
endforeach()
