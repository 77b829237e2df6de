# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The tests that a page promises after a step pass without the code of the later steps."""

import json

import pytest
from course_files import ROOT, TASKS, results_of
from page_steps import STEPS, files_after, promises_of


@pytest.mark.parametrize("task", STEPS)
def test_each_step_has_new_code_and_a_promise(task):
    assert len(promises_of(task)) == len(STEPS[task]) and all(promises_of(task))
    versions = [files_after(task, count) for count in range(len(STEPS[task]) + 1)]
    assert all(before != after for before, after in zip(versions, versions[1:]))


@pytest.mark.parametrize("task", STEPS)
def test_watch_meets_the_tests_in_the_order_of_the_page(labs, task):
    listed = [test["id"] for test in labs[TASKS[task]["lab"]]["tests"] if test["task"] == task]
    promised = [test for promise in promises_of(task) for test in promise]
    assert listed[:len(promised)] == promised


@pytest.mark.full
@pytest.mark.parametrize("task, count", [(task, count + 1) for task in STEPS for count in range(len(STEPS[task]))])
def test_the_promised_tests_pass_and_no_other_waits_out_its_limit(grade, copy_course, task, count):
    course = copy_course(ROOT / "build/page-steps")
    for name, text in files_after(task, count).items():
        (course / "labs" / TASKS[task]["lab"] / name).write_text(text)
    promised = promises_of(task)[count - 1]
    results = results_of(grade("run", task, "--base", "solutions", "--format", "json", course=course, status=None))
    verdicts = {test["id"]: test["verdict"] for test in results}
    assert {test: verdicts[test] for test in promised} == dict.fromkeys(promised, "PASS")
    # Search for the message and not for the verdict: the explorer also gives TIMEOUT for a livelock, but it does so
    # long before the time limit, and with another message.
    at_limit = json.loads((ROOT / "grader/report/messages/en.json").read_text())["judge.timeout"]
    assert [test["id"] for test in results if at_limit in test["message"]] == []
