# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# The stages of ./test, one a line, in the order in which they start:
#
#   stage(name  runs  command...)
#
# runs: in which of ./test --quick, ./test and ./test --full the stage takes part; `named`: only with --stage.
# A command that leaves with 77 has nothing to check here (a tool is absent) and counts as skipped, and so does a
# script that reports no check (stage.sh). What a stage needs installed is in grader/tests/packages.txt.
#
# A stage runs alone, after all that stand before it. While `side_by_side` is on, two run at once: such
# stages leave a core idle for much of their time.

function(stage name runs)
  string(REPLACE "," ";" labels "${runs}")
  add_test(NAME ${name} COMMAND sh "${CMAKE_SOURCE_DIR}/grader/cmake/stage.sh" ${name} ${ARGN}
           WORKING_DIRECTORY "${CMAKE_SOURCE_DIR}")
  list(LENGTH stages place)
  math(EXPR cost "1000 - ${place}")  # ctest starts the most costly first
  if(NOT side_by_side)
    set(awaited ${stages})
    set(awaited ${stages} ${name} PARENT_SCOPE)
  endif()
  set(stages ${stages} ${name} PARENT_SCOPE)
  set_tests_properties(${name} PROPERTIES LABELS "${labels}" TIMEOUT 3600 SKIP_RETURN_CODE 77 COST ${cost}
                       DEPENDS "${awaited}" ENVIRONMENT "PATINA_ROOT=${CMAKE_SOURCE_DIR}")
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
stage(solution          default,full  sh "${scripts}/solution.sh")
stage(build-tests       default,full  sh "${scripts}/own_tests.sh" --build testkit_tests explorer_tests sim_tests given_tests patina_05_solutions_on_solutions_app_patina)

set(side_by_side ON)
stage(abuse             default,full  "${grader_tests}" "[abuse]")
stage(apps              default       sh "${scripts}/apps.sh" --once)
stage(transcripts       default       sh "${scripts}/transcripts.sh" --quick)
stage(prove             default       sh "${scripts}/prove.sh")
stage(solution-asan     default       sh "${scripts}/sanitized.sh" asan)
stage(solution-tsan     default       sh "${scripts}/sanitized.sh" tsan)
stage(starter           default       sh "${scripts}/starter.sh" quick)
stage(circumstances     default,full  sh "${scripts}/circumstances.sh")
stage(tidy              default       sh "${scripts}/own_code.sh" tidy --sample)
stage(cluster-beyond    default,full  sh "${scripts}/own_tests.sh" cluster_tests --filenames-as-tags "~[#moves_test]")
stage(raft-together     default,full  sh "${scripts}/own_tests.sh" raft_tests)
stage(engines           default,full  sh "${scripts}/own_tests.sh" engines_tests)
stage(stores            default,full  sh "${scripts}/own_tests.sh" stores_tests)
stage(asio-adaptor      default,full  sh "${scripts}/asio.sh")
stage(seeds             default       sh "${scripts}/seeds.sh")
stage(lint              default       "${grader_tests}" "[lint]~[labs]")
stage(handout           default,full  sh "${scripts}/handout.sh")
stage(editors           default,full  sh "${scripts}/editors.sh")
stage(clangd            default       sh "${scripts}/clangd.sh" --sample)
stage(grader-tests      ${always}     "${grader_tests}")
stage(sim-tests         ${always}     sh "${scripts}/own_tests.sh" sim_tests)
stage(explorer-tests    ${always}     sh "${scripts}/own_tests.sh" explorer_tests)
stage(testkit-tests     ${always}     sh "${scripts}/own_tests.sh" testkit_tests)
stage(course-check      ${always}     "${grader}" course-check)
stage(style             ${always}     sh "${scripts}/style.sh")
stage(format            ${always}     sh "${scripts}/own_code.sh" format)
stage(start             ${always}     sh "${scripts}/start.sh")
stage(stages            ${always}     sh "${scripts}/stages.sh")
stage(compiler-cache    ${always}     sh "${scripts}/compiler_cache.sh")
set(side_by_side OFF)

stage(tidy-all          full          sh "${scripts}/own_code.sh" tidy)
stage(lint-all          full          "${grader_tests}" "[lint]")
stage(starter-warnings  full          "${grader_tests}" "[warnings]")
stage(apps-all          full          sh "${scripts}/apps.sh")
stage(transcripts-all   full          sh "${scripts}/transcripts.sh")
stage(seeds-all         full          sh "${scripts}/seeds.sh" 600)
stage(cluster-moves     full          sh "${scripts}/own_tests.sh" cluster_tests --filenames-as-tags "[#moves_test]")
stage(cluster-faults    full          env PATINA_WORLDS=1000 sh "${scripts}/own_tests.sh" cluster_tests "The cluster loses*")
stage(cluster-mutants   full          sh "${scripts}/cluster_mutants.sh")
stage(chaos             full          sh "${scripts}/chaos.sh")
stage(chaos-faults      full          sh "${scripts}/chaos_faults.sh")
stage(redis             full          sh "${scripts}/redis.sh")
stage(own-cluster       full          sh "${scripts}/own_cluster.sh")
stage(workshop          full          sh "${scripts}/workshop.sh" all)
stage(starter-all       full          sh "${scripts}/starter.sh" auto solutions labs)
stage(solution-asan-all full          "${grader}" run --tree solutions --sanitize asan)
stage(solution-tsan-all full          "${grader}" run --tree solutions --sanitize tsan)
stage(clangd-all        full          sh "${scripts}/clangd.sh")
stage(next              full          sh "${scripts}/next.sh")
stage(old-clone         full          sh "${scripts}/old_clone.sh")
stage(old-solutions     full          sh "${scripts}/old_solutions.sh")
stage(prove-full        full          "${grader}" prove --full)
stage(abuse-judge       full          sh "${scripts}/abuse_judge.sh")
stage(class             full          sh "${scripts}/class.sh")
stage(submit            full          sh "${scripts}/submit.sh")
stage(bench             named         sh "${scripts}/bench.sh" quick)
stage(bench-all         full          sh "${scripts}/bench.sh")
stage(packages          full          sh "${scripts}/packages.sh")
stage(fuzz              full          sh "${scripts}/fuzz.sh")
stage(released-names    full          sh "${scripts}/released.sh")
stage(library           full          sh "${scripts}/library.sh")
stage(explorer-plain    full          sh "${scripts}/explorer.sh" plain)
stage(explorer-clang    full          sh "${scripts}/explorer.sh" plain clang++-16)
stage(explorer-libraries full         sh "${scripts}/explorer.sh" libraries)
stage(gradescope        full          sh "${scripts}/platform.sh" gradescope)
stage(autolab           full          sh "${scripts}/platform.sh" autolab)
stage(github-classroom  full          sh "${scripts}/platform.sh" github-classroom)
stage(exercism          full          sh "${scripts}/platform.sh" exercism)
stage(clang             full          sh "${scripts}/clang.sh")
stage(debian-13         full          sh "${scripts}/debian.sh" trixie)
stage(container         full          sh "${scripts}/container.sh")
stage(handout-alone     full          sh "${scripts}/handout_alone.sh")

# Every mutant against every test of its task: hours on two cores.
set_tests_properties(prove-full PROPERTIES TIMEOUT 21600)
