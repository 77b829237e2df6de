# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""A guest of lab 03's workshop sees only the first failing test of the path (the workshop's list of tests). So that
test must be about the mistake that the guest has made.
"""

import json
import re

import pytest
from course_files import LABS, ROOT

MUTANTS = ROOT / "grader/mutants/03-raft"
PATH = LABS["03-raft"]["workshop"]

# A test is about a mutant's mistake if the mutant's field killed_by names the test. The tests below count too, because
# their titles describe the mistake.
ALSO_ABOUT = {
    "3a-equal-waits": "3a.08",  # "Each wait of a candidate is drawn anew"
    "3a-half-is-enough": "3a.22",  # "more than half of the voters"
    "3a-keeps-vote-in-new-term": "3a.11",  # "with its vote still free"
}


def misleading_tests(path):
    """Reads the kill matrix. Returns each mutant whose first failing test is about another mistake, with that test."""
    misleading = {}
    for mutant, row in json.loads((MUTANTS / "matrix.json").read_text())["mutants"].items():
        if first := next((test for test in path if test in row.get("none", [])), None):
            named = re.search(r"^killed_by:(.*)", (MUTANTS / f"{mutant}.diff").read_text(), re.M)[1]
            if first not in (*named.replace(",", " ").split(), ALSO_ABOUT.get(mutant)):
                misleading[mutant] = first
    return misleading


def test_each_mutant_first_fails_a_test_about_its_mistake():
    assert misleading_tests(PATH) == {}, "in lab.json's workshop, put a test of the mutant's note before this one"


def test_a_misleading_order_is_noticed():
    assert misleading_tests(["3a.23", *PATH])["3a-keeps-old-votes"] == "3a.23"


@pytest.mark.parametrize("lab", LABS)
def test_the_labs_page_has_the_same_order(lab):
    assert " ".join(LABS[lab]["workshop"]) in (ROOT / "labs" / lab / "README.md").read_text()


@pytest.mark.parametrize("lab", LABS)
def test_a_path_goes_task_by_task_as_a_report_does(lab):
    tasks = [test.split(".")[0] for test in LABS[lab]["workshop"]]
    assert tasks == sorted(tasks)
