# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The grader stops a learner's test soon after its first failed check. The test still runs its next step, so that an
assertion that fails in that step is reported too.
"""

import pytest
from course_files import TASKS

INCLUDES = "".join(f"#include <{name}>\n" for name in (
    "patina/base/assert.hpp", "testkit/catch.hpp", "testkit/sequences.hpp"))
ENDLESS = {
    "failed checks": "for (;;) CHECK(1 == 3);",
    "broken rules": 'for (;;) testkit::check(false, "it holds");',
    "steps": 'for (;;) testkit::step("again");',
    "searches": "for (;;) testkit::check_cases(1, [](testkit::Dice&) {});",
}
SEQUELS = [*ENDLESS.values(), 'testkit::step("one more"); PATINA_ASSERT(false, "the cause");']


@pytest.fixture
def run_sequel(course, grade):
    """Returns a function that runs a test whose first check fails, and which then executes one of SEQUELS."""
    file = course / "labs" / TASKS["1a"]["lab"] / "my_tests/1a/sequels.cpp"
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(INCLUDES + "".join(f'TEST_CASE("{number}", "[1a.my{number}]") {{ CHECK(1 == 2); {sequel} }}\n'
                                       for number, sequel in enumerate(SEQUELS, 1)))
    return lambda sequel: grade("run", f"1a.my{SEQUELS.index(sequel) + 1}", course=course, status=1).stdout


@pytest.mark.parametrize("kind", ENDLESS)
def test_an_endless_test_ends_with_its_first_failure(run_sequel, kind):
    report = run_sequel(ENDLESS[kind])
    assert "WRONG" in report and "1 == 2" in report


def test_an_assertion_in_the_next_step_is_still_reported(run_sequel):
    assert "the cause" in run_sequel(SEQUELS[-1])
