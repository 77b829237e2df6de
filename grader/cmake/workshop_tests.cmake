# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Builds the programs that play the guests in the workshop's tests. Before they are built,
# grader/tests/workshop/conftest.py writes their source folders.
set(work "${CMAKE_SOURCE_DIR}/build/workshop-test")
set(apps "${CMAKE_SOURCE_DIR}/labs/03-raft/apps")

# The target workshop_NAME: a program of these sources, in which the headers of `folder` replace the reference's.
function(patina_guest_program name folder)
  add_executable(workshop_${name} EXCLUDE_FROM_ALL ${ARGN})
  target_include_directories(workshop_${name} BEFORE PRIVATE "${folder}/src")
  target_compile_options(workshop_${name} PRIVATE -w)  # a guest's code has mistakes and stubs
  target_link_libraries(workshop_${name} PRIVATE patina_03_solutions_on_solutions)
  set_target_properties(workshop_${name} PROPERTIES OUTPUT_NAME ${name} RUNTIME_OUTPUT_DIRECTORY "${work}")
endfunction()

foreach(name mutant miscount)
  patina_guest_program(${name} "${work}/${name}-tree/solutions/03-raft" "${apps}/room-node/main.cpp")
endforeach()
file(GLOB alternates CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/grader/alternates/03-raft/3a-*")
foreach(alternate ${alternates})
  cmake_path(GET alternate FILENAME name)
  patina_guest_program(alternate-${name} "${work}/${name}-tree/solutions/03-raft" "${apps}/room-node/main.cpp")
endforeach()

patina_guest_program(live-mutant "${work}/mutant-tree/solutions/03-raft" "${apps}/live/subject.cpp"
    "$<FILTER:$<TARGET_OBJECTS:patina_03_solutions_on_solutions_app_live>,EXCLUDE,/subject[.]cpp>")
target_link_libraries(workshop_live-mutant PRIVATE testkit_03)
