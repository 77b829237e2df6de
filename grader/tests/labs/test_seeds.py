# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""--seeds runs as many seeds as it is given, and the reference passes on many seeds. PATINA_WORLDS sets how many."""

import os

import pytest
from course_files import TESTS, results_of
from sampling import pick

SIMULATED = [test["id"] for test in TESTS if test["flavour"] == "sim"]


@pytest.fixture
def result(grade):
    return lambda *words: results_of(grade("run", *words, "--tree", "solutions", "--format", "json"))[0]


def test_a_campaign_plays_as_many_worlds_as_asked(result):
    assert result("3a.50")["campaign"]["seeds"] > 3
    assert result("3a.50", "--seeds", 3)["campaign"]["seeds"] == 3
    single = result("3a.50", "--seeds", 1)
    assert (single["verdict"], single["campaign"]) == ("PASS", None)


def test_another_test_is_repeated_only_if_it_draws_from_its_seed(result):
    assert result("3a.01")["seed"] == result("3a.01", "--seeds", 3)["seed"]
    assert result("2e.h01")["seed"] != result("2e.h01", "--seeds", 3)["seed"]


@pytest.mark.parametrize("worlds", [60, pytest.param(600, marks=pytest.mark.full)])
def test_the_reference_passes(grade, worlds, record_property):
    tests = pick(6, SIMULATED) if worlds == 60 and "PATINA_WORLDS" not in os.environ else SIMULATED
    assert tests
    grade("run", *tests, "--tree", "solutions", "--seeds", os.environ.get("PATINA_WORLDS", worlds), "--timeout", 600)
    record_property("tests", len(tests))
