# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""On an untouched starter every test is NOT_IMPLEMENTED, with any value of --base."""

import pytest
from course_files import LABS, ROOT, TASKS, results_of
from sampling import git_lines, pick

pytestmark = pytest.mark.skipif(bool(git_lines("diff", "--name-only", "HEAD", "--", "labs/*/src/*")),
                                reason="labs/*/src is edited, as in a learner's clone")


def check_undone(grade, *words):
    """Checks that all these tests are NOT_IMPLEMENTED. Restores the progress file afterwards, because otherwise ./grade
    would suggest this task next to the person who ran ./test.
    """
    progress = ROOT / ".grader/progress.sqlite3"
    before = progress.read_bytes() if progress.exists() else None
    try:
        results = results_of(grade("run", *words, "--format", "json", status=1))
    finally:
        if before is None:
            progress.unlink(missing_ok=True)
        else:
            progress.write_bytes(before)
    assert results
    assert {test["id"]: test["verdict"] for test in results if test["verdict"] != "NOT_IMPLEMENTED"} == {}


@pytest.mark.parametrize("task", [pick(1, (task for task in TASKS if task[0] in labs))[0] for labs in ("12", "34")])
def test_a_sample(grade, task):
    check_undone(grade, task, "--public-only", "--base", "auto")


@pytest.mark.full
@pytest.mark.parametrize("lab", [folder[:2] for folder in LABS])
@pytest.mark.parametrize("base", ["auto", "labs"])
def test_a_whole_lab(grade_at_length, base, lab):
    """There is no case for `--base solutions`, because it would repeat `--base auto`: no task passes on the starter, so
    `auto` also takes every earlier task from the solutions.
    """
    check_undone(grade_at_length, lab, "--base", base)


@pytest.mark.parametrize("task", [task for task in TASKS if not TASKS[task]["uses"]])
def test_a_task_that_uses_none_includes_no_earlier_one(root, task):
    """A task whose list `uses` is empty is built only from labs/. If its code included the header of an earlier task
    that the learner has not solved, a right answer would fail.
    """
    text = "".join((root / "solutions" / TASKS[task]["lab"] / file).read_text() for file in TASKS[task]["files"])
    earlier = [file.removeprefix("src/") for other in TASKS if other < task for file in TASKS[other]["files"]]
    assert [file for file in earlier if f"#include <{file}>" in text] == []
