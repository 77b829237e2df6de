# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The reference passes every test when sources are joined into larger translation units. The generators of random tests
reach every case that they should, and every value in a check can be printed.
"""

import re
import shutil

import pytest
from course_files import LABS, ROOT, TASKS
from reach import counts_of, faults_of, read_reach

KINDS = ["core", "stretch"]
LISTED = re.findall(r"(?m)^\d.*", (ROOT / "grader/tests/labs/reach_tables.txt").read_text())
TABLES = {line for line in LISTED if " needs none: " not in line}


@pytest.mark.parametrize("kind", KINDS)
def test_the_reference_passes_in_joined_units(root, grade_at_length, kind):
    """The grader joins several sources into one translation unit. If such a unit fails to compile, the grader compiles
    its sources one by one. The verdicts are then still right, but every run is much slower, so this test treats that
    fallback as a failure.
    """
    unjoined = root / "build/plain/unjoined"
    shutil.rmtree(unjoined, ignore_errors=True)
    reach = root / f"build/reach-{kind}.txt"
    reach.write_text("")
    tasks = [task for task in TASKS if TASKS[task]["kind"] == kind]
    grade_at_length("run", *tasks, "--tree", "solutions", env={"PATINA_REACH": reach})
    errors = [line for log in unjoined.glob("*.log") for line in re.findall(r".*error.*", log.read_text())[:3]]
    assert not unjoined.exists(), "\n".join(["Two files may define the same name:", *errors])


@pytest.mark.parametrize("kind", KINDS)
def test_the_generators_reach_each_legal_pair_of_operation_and_state(root, kind):
    """Reads the coverage that the test above has recorded, with the seed that is used for grading."""
    measured = read_reach(root / f"build/reach-{kind}.txt")
    print(*counts_of(measured), sep="\n")
    assert faults_of(measured) == []
    assert {name for name in TABLES if TASKS[name[:2]]["kind"] == kind} - set(measured) == set(), "no test has them"
    assert set(measured) - TABLES == set(), "add them to reach_tables.txt"


def test_each_task_has_a_table_or_a_reason_for_none():
    assert {line[:2] for line in LISTED} == {name for name, task in TASKS.items() if not task.get("is_project")}


def test_an_unreached_pair_and_a_reached_illegal_one_are_faults(tmp_path):
    lines = ["2c send empty legal", "2c send empty reached", "2c send full legal",
             "2c send closed illegal", "2c send closed reached"]
    (tmp_path / "reach.txt").write_text("\n".join(lines).replace(" ", "\t"))
    assert faults_of(read_reach(tmp_path / "reach.txt")) == [
        "2c never does 'send' in the state 'full'",
        "2c does 'send' in the state 'closed', which is not among its legal pairs"]


def test_the_locks_of_the_reference_beyond_their_points(run, build):
    run("timeout", 60, build("locks_tests") / "locks_tests")


def test_the_reference_with_unusual_values(run, build):
    run("timeout", 60, build("values_tests") / "values_tests")


@pytest.mark.parametrize("lab", [folder[:2] for folder in LABS])
@pytest.mark.parametrize("kind", KINDS)
def test_every_value_in_a_check_can_be_printed(root, run, kind, lab):
    """Only the compiler knows the types in a check. For each type without a printer it instantiates the function
    `cannot_print`, so this test searches the programs for that symbol.
    """
    links = [link for task in TASKS if TASKS[task]["kind"] == kind
             for link in root.glob(f"build/plain/bin/patina_{lab}_solutions_on_solutions_{task}_*")]
    programs = {link.resolve() for link in links if re.search("_(public|hidden)_", link.name) and link.exists()}
    assert programs
    symbols = set(re.findall(r"_ZN7testkit6detail12cannot_print.*", run("nm", *programs).stdout))
    assert not symbols, "Compare the parts, or add a Catch::StringMaker:\n" + run("c++filt", *symbols).stdout
