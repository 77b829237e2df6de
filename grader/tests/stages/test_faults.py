# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Every stage can fail: each stage declares a fault, and the stage `planted-faults` checks that this fault fails it.

The fault is planted in this course and then taken out, so run nothing else meanwhile.
For one stage: sh grader/tests/pytest.sh 'stages/test_faults.py::test_it_turns_red[apps]'
"""

import re

import pytest
from course_files import ROOT
from planted_faults import planted, read_stages, unmatched_faults

STAGES = read_stages(ROOT)
FAULTS = {name: STAGES[stage.get("fault", name)] for name, stage in STAGES.items() if name != "planted-faults"}

# For each of our own test programs: a stage that runs it, and one of its files.
PROGRAMS = {
    "grader_tests": ("grader-tests", "grader/tests/course/lexer_test.cpp"),
    "testkit_tests": ("testkit-tests", "grader/testkit/tests/print_test.cpp"),
    "explorer_tests": ("explorer-tests", "grader/testkit/explore/tests/history_test.cpp"),
    "sim_tests": ("sim-tests", "grader/testkit/tests/sim/time_test.cpp"),
    "stores_tests": ("stores", "labs/03-raft/given/storage/tests/stores_test.cpp"),
    "raft_tests": ("raft-together", "labs/03-raft/given/raft/tests/all_features_test.cpp"),
    "engines_tests": ("engines", "labs/04-mvcc/given/storage/tests/memory_test.cpp"),
    "asio_tests": ("asio-adaptor", "labs/02-concurrency/given/async/tests/asio_test.cpp"),
    "locks_tests": ("solution-stretch", "grader/tests/labs/reference_locks.cpp"),
    "values_tests": ("solution-stretch", "grader/tests/labs/reference_values.cpp"),
    "resp_net_tests": ("resp-and-net", "labs/05-cluster/server/http/tests/http_test.cpp"),
    "campaign_tests": ("cluster-campaign", "labs/05-cluster/server/node/tests/faults_campaign_test.cpp"),
    "cluster_tests": ("cluster-beyond", "labs/05-cluster/server/raftstore/tests/reads_test.cpp"),
}
FALSE_CHECK = """1i #include <testkit/check.hpp>
$a TEST_CASE("Planted") { CHECK(true); ::testkit::check(false, "it holds"); }"""


def test_every_stage_has_a_fault_that_still_applies():
    fields = {"fault_file", "fault_edit", "fault_shows"}
    assert [name for name, fault in FAULTS.items() if not fields <= set(fault)] == []
    assert unmatched_faults(ROOT) == []


def expect_red(run, stage, fault):
    texts = planted(ROOT, fault)
    originals = {path: path.read_bytes() for path in texts}
    try:
        for path, text in texts.items():
            path.write_text(text)
        done = run(ROOT / "test", "--stage", stage, status=None, merged=True,
                   env={"PYTEST_ADDOPTS": "--exitfirst", "PATINA_RECORDS": ROOT / "build/planted-stages"})
    finally:
        for path, content in originals.items():
            path.write_bytes(content)
    if re.search(rf" {stage} \.*\*+Skipped", done.stdout):
        pytest.skip("the stage cannot run here")
    if not (re.search(rf" {stage} \.*\*+Failed", done.stdout) and re.search(fault["fault_shows"], done.stdout)):
        pytest.fail(f"not red, or for another reason:\n{done.stdout[-6000:]}", pytrace=False)


@pytest.mark.full
@pytest.mark.parametrize("stage", FAULTS)
def test_it_turns_red(run, stage):
    expect_red(run, stage, FAULTS[stage])


def test_every_own_program_has_a_place_for_a_false_check():
    cmake = "".join(file.read_text() for file in ROOT.glob("grader/cmake/*.cmake"))
    assert set(PROGRAMS) == set(re.findall(r"^ *patina_(?:own|given)_tests\((\w+)", cmake, re.M))
    assert [file for stage, file in PROGRAMS.values() if stage not in FAULTS or not (ROOT / file).exists()] == []


@pytest.mark.full
@pytest.mark.parametrize("program", PROGRAMS)
def test_a_false_check_turns_it_red(run, program):
    stage, file = PROGRAMS[program]
    shows = "FAIL  Planted: it breaks a rule"
    expect_red(run, stage, {"fault_file": file, "fault_edit": FALSE_CHECK, "fault_shows": shows})
