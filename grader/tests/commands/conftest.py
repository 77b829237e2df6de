# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""A copy of the course for tests that edit a learner's files."""

import shutil

import pytest


@pytest.fixture(scope="session")
def learners_copy(root, copy_course):
    return copy_course(root / "build/learner")


@pytest.fixture
def course(root, learners_copy):
    """The copy of the course, reset to its starters, without progress and without tests that the learner wrote."""
    for folder in [learners_copy / ".grader", *learners_copy.glob("labs/*/my_tests")]:
        shutil.rmtree(folder, ignore_errors=True)
    for source in root.glob("labs/*/src"):
        shutil.copytree(source, learners_copy / source.relative_to(root), dirs_exist_ok=True)
    return learners_copy
