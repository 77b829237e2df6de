"""The public tests of labs 03 to 05 write notes that describe the state that they check (decision 0088).

With tracing on, a passing test sends its notes too. A run of the reference therefore shows which tests have notes.
"""

import json
import os
import re
import subprocess

import pytest
from course_files import ROOT, TASKS
from sampling import pick

SOURCES = {test: path for path in sorted(ROOT.glob("labs/0[345]*/tests/??/*.cpp"))
           for test in re.findall(r'"\[(\d\w\.\d+)\]"', path.read_text())}
# Tests that call these functions have no notes: they search in child processes, or pause the notes while they measure.
# Their steps describe the failing case instead.
GENERATED = re.compile(r"\b(check_sequences|check_cases|check_answers|check_work|check_no_growth|every_run"
                       r"|check_page_work|check_plan_pages|check_plan_functions|check_read_points"
                       r"|check_follower_reads)\b")
# These tests need no notes. They call one function directly, with a few values that their checks and steps show.
WITHOUT_NOTES = {"3b.75", "3b.76", "3d.55", "3f.37", "3f.38", "3f.43", "3g.37", "3i.30", "4g.27", "4g.31", "4j.09",
                 "4j.10"}


def body_of(test):
    return SOURCES[test].read_text().split(f'"[{test}]"')[1].split("TEST_CASE")[0]


WITH_NOTES = [test for test in SOURCES if not GENERATED.search(body_of(test)) and test not in WITHOUT_NOTES]


def records_of(program, test):
    assignment, records = os.pipe(), os.pipe()
    os.write(assignment[1], f"PATINA1 nonce 80 {test} 1 trace".encode())
    os.close(assignment[1])
    ends = (assignment[0], records[1])
    with subprocess.Popen([program, "--channel={},{}".format(*ends)], pass_fds=ends):
        for end in ends:
            os.close(end)
        with os.fdopen(records[0]) as lines:
            return [json.loads(line) for line in lines]


def notes_of(test):
    kind = "_counted" if "testkit/work.hpp" in SOURCES[test].read_text() else ""
    program = ROOT / f"build/plain/bin/patina_0{test[0]}_solutions_on_solutions_{test[:2]}_public_plain{kind}"
    records = records_of(program.resolve(), test)
    assert records[-1]["t"] == "end" and records[-1]["failed"] == 0, test
    return "".join(record.get("text", "") for record in records if record["t"] == "note")


@pytest.mark.parametrize("kind", ["core", "stretch"])
def test_a_sample_has_notes_that_repeat(kind):
    """Two runs of a test must write the same notes. This test runs the programs that test_solution.py has built."""
    for test in pick(6, (test for test in WITH_NOTES if TASKS[test[:2]]["kind"] == kind)):
        notes = notes_of(test)
        assert 0 < notes.count("\n") <= 36 and notes == notes_of(test), test


@pytest.mark.full
def test_every_test_has_notes(grade):
    grade("run", "--tree", "solutions")
    assert [test for test in WITH_NOTES if not notes_of(test)] == []
    assert [test for test in WITHOUT_NOTES if notes_of(test)] == []
