# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# The stages of ./test, one a line, in the order in which they run:
#
#   stage(name  runs  command...)
#
# runs: in which of ./test --quick, ./test and ./test --full the stage takes part. A command that
# leaves with 77 has nothing to check here (a tool is absent) and counts as skipped.

function(stage name runs)
  string(REPLACE "," ";" labels "${runs}")
  add_test(NAME ${name} COMMAND ${ARGN} WORKING_DIRECTORY "${CMAKE_SOURCE_DIR}")
  set_tests_properties(${name} PROPERTIES LABELS "${labels}" TIMEOUT 3600 SKIP_RETURN_CODE 77
                       ENVIRONMENT "PATINA_ROOT=${CMAKE_SOURCE_DIR}")
  if(name STREQUAL "build")
    set_tests_properties(${name} PROPERTIES FIXTURES_SETUP built)
  else()
    set_tests_properties(${name} PROPERTIES FIXTURES_REQUIRED built)
  endif()
endfunction()

enable_testing()
set(always quick,default,full)
set(scripts "${CMAKE_SOURCE_DIR}/grader/tests")
set(grader "${CMAKE_BINARY_DIR}/grader")
set(grader_tests "${CMAKE_BINARY_DIR}/grader_tests")

if(NOT EXISTS "${scripts}")  # in a handout: is this machine fit for the course?
  stage(build         ${always} "${CMAKE_COMMAND}" --build "${CMAKE_BINARY_DIR}" --target grader)
  stage(doctor        ${always} "${grader}" doctor)
  return()
endif()

#     name              runs          command
stage(build             ${always}     "${CMAKE_COMMAND}" --build "${CMAKE_BINARY_DIR}" --target everyday grader grader_tests)
stage(style             ${always}     sh "${scripts}/style.sh")
stage(start             ${always}     sh "${scripts}/start.sh")
stage(compiler-cache    ${always}     sh "${scripts}/compiler_cache.sh")
stage(course-check      ${always}     "${grader}" course-check)
stage(grader-tests      ${always}     "${grader_tests}")
stage(testkit-tests     ${always}     sh "${scripts}/own_tests.sh" testkit_tests)
stage(explorer-tests    ${always}     sh "${scripts}/own_tests.sh" explorer_tests)
stage(sim-tests         ${always}     sh "${scripts}/own_tests.sh" sim_tests)
stage(asio-adaptor      default,full  sh "${scripts}/asio.sh")
stage(stores            default,full  sh "${scripts}/own_tests.sh" stores_tests)
stage(engines           default,full  sh "${scripts}/own_tests.sh" engines_tests)
stage(raft-together     default,full  sh "${scripts}/own_tests.sh" raft_tests)
stage(cluster-beyond    default,full  sh "${scripts}/own_tests.sh" cluster_tests)
stage(cluster-mutants   full          sh "${scripts}/cluster_mutants.sh")
stage(chaos             full          sh "${scripts}/chaos.sh")
stage(starter           default       sh "${scripts}/starter.sh" quick)
stage(starter-all       full          sh "${scripts}/starter.sh" auto solutions labs)
stage(starter-warnings  default,full  "${grader_tests}" "[warnings]")
stage(solution          default,full  "${grader}" run --tree solutions)
stage(solution-asan     default       sh "${scripts}/sanitized.sh" asan)
stage(solution-asan-all full          "${grader}" run --tree solutions --sanitize asan)
stage(solution-tsan     default       sh "${scripts}/sanitized.sh" tsan)
stage(solution-tsan-all full          "${grader}" run --tree solutions --sanitize tsan)
stage(prove             default       sh "${scripts}/prove.sh")
stage(prove-full        full          "${grader}" prove --full)
stage(abuse             default,full  "${grader_tests}" "[abuse]")
stage(abuse-judge       full          sh "${scripts}/abuse_judge.sh")
stage(class             full          sh "${scripts}/class.sh")
stage(lint              default,full  "${grader_tests}" "[lint]")
stage(bench             default       sh "${scripts}/bench.sh" quick)
stage(bench-all         full          sh "${scripts}/bench.sh")
stage(seeds             default,full  sh "${scripts}/seeds.sh")
stage(apps              default,full  sh "${scripts}/apps.sh")
stage(transcripts       default,full  sh "${scripts}/transcripts.sh")
stage(packages          full          sh "${scripts}/packages.sh")
stage(handout           default,full  sh "${scripts}/handout.sh")
stage(circumstances     default,full  sh "${scripts}/circumstances.sh")
stage(fuzz              full          sh "${scripts}/fuzz.sh")
stage(library           full          sh "${scripts}/library.sh")
stage(gradescope        full          sh "${scripts}/platform.sh" gradescope)
stage(autolab           full          sh "${scripts}/platform.sh" autolab)
stage(github-classroom  full          sh "${scripts}/platform.sh" github-classroom)
stage(exercism          full          sh "${scripts}/platform.sh" exercism)
stage(clang             full          sh "${scripts}/clang.sh")
stage(debian-13         full          sh "${scripts}/debian.sh" trixie)
stage(container         full          sh "${scripts}/container.sh")
stage(handout-alone     full          sh "${scripts}/handout_alone.sh")

# Every mutant against every test of its task in three modes: an hour and more on two cores.
set_tests_properties(prove-full PROPERTIES TIMEOUT 21600)
