# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""A copy of the course, in which the tests of the projects write their designs."""

import json

import pytest


@pytest.fixture
def course(root, copy_course):
    return copy_course(root / "build/projects/course")


@pytest.fixture
def judge(grade, course):
    """Returns a function that runs ./grade run, and maps each test's id to its result."""

    def results(*words, folder=course):
        report = json.loads(grade("run", *words, "--format", "json", course=folder, status=None).stdout)
        return {test["id"]: test for lab in report["labs"] for task in lab["tasks"] for test in task["tests"]}

    return results
