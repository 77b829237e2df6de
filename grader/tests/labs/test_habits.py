# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Harmless coding habits cost no points: the reference, rewritten with the habits of support/habits.py, passes all
tests.
"""

import pytest
from course_files import TASKS, TESTS, results_of
from habits import helper_names, solve_with_habits


def check_full(process, task):
    results = results_of(process)
    assert {test["id"] for test in results} == {test["id"] for test in TESTS if test["task"] == task}
    assert {test["id"]: test["message"] for test in results if test["verdict"] not in ("PASS", "SKIPPED")} == {}
    assert process.returncode == 0


@pytest.fixture(scope="module")
def course(root, copy_course):
    assert {"step", "check", "story_of"} <= set(helper_names())
    return solve_with_habits(copy_course(root / "build/habits"))


@pytest.mark.parametrize("task", TASKS)
def test_the_task_gets_all_points(grade, course, task):
    check_full(grade("run", task, "--base", "labs", "--format", "json", course=course, status=None), task)
