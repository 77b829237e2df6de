# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""A task's time estimate fits the size of its solution, and the task's page gives the same estimate as lab.json."""

import re

from course_files import ROOT, TASKS


def solution_lines(name):
    task = TASKS[name]
    text = "".join((ROOT / "solutions" / task["lab"] / file).read_text() for file in task["files"])
    return sum(body.count("\n") for body in re.findall(r"BEGIN SOLUTION[^\n]*\n(.*?)END SOLUTION", text, re.S))


def test_a_quick_learner_needs_20_minutes_to_read_and_at_most_90_seconds_a_line():
    lowest = {name: task["minutes"][0] for name, task in TASKS.items() if not task.get("is_project")}
    assert {name: low for name, low in lowest.items() if low > 20 + 1.5 * solution_lines(name)} == {}


def test_the_page_agrees_with_the_manifest():
    for name, task in TASKS.items():
        page = " ".join((ROOT / task["chapter"]).read_text().split())
        low, high = task["minutes"]
        assert re.search(rf"\b{low} to {high} minutes|Minutes: {low} to {high}\b", page), name
