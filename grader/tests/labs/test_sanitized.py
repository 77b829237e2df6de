# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The reference is clean under the sanitizers."""

import pytest
from course_files import LABS, TESTS
from sampling import pick


def of_some_tasks(count, labs, tests):
    tasks = pick(count, (test["task"] for test in tests if test["task"][0] in labs))
    assert len(tasks) == count
    return [test["id"] for test in tests if test["task"] in tasks]


def test_a_sample_under_asan(grade):
    tests = [test for test in TESTS if test["visibility"] == "public" and test["flavour"] not in ("sim", "compile")]
    sample = of_some_tasks(1, "1", tests) + of_some_tasks(1, "23", tests)
    grade("run", *sample, "--tree", "solutions", "--sanitize", "asan")


def test_a_sample_under_tsan(grade):
    sample = of_some_tasks(2, "2", [test for test in TESTS if test["flavour"] == "threads"])
    grade("run", *sample, "--tree", "solutions", "--sanitize", "tsan")


@pytest.mark.full
@pytest.mark.parametrize("lab", [folder[:2] for folder in LABS])
def test_a_whole_lab_under_asan(grade_at_length, lab):
    grade_at_length("run", lab, "--tree", "solutions", "--sanitize", "asan")


@pytest.mark.full
def test_the_tasks_with_real_threads_under_tsan(grade_at_length):
    tasks = sorted({test["task"] for test in TESTS if test["flavour"] == "threads"})
    grade_at_length("run", *tasks, "--tree", "solutions", "--sanitize", "tsan")
