# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""./grade hint gives hints for one step of a task, and counts for each step how many hints it has shown."""

import json
import re
import sqlite3
from contextlib import closing

import pytest
from course_files import ROOT, TASKS

HINTS = "labs/02-concurrency/hints.md"


@pytest.fixture
def hint(grade, course):
    """Returns a function that runs ./grade hint, and joins its output into one line."""
    return lambda *words: " ".join(grade("hint", *words, course=course).stdout.split())


@pytest.fixture
def unmarked(course):
    (course / HINTS).write_text(re.sub(r"<!--.*\n\n?", "", (ROOT / HINTS).read_text()))
    yield
    (course / HINTS).write_text((ROOT / HINTS).read_text())


def test_a_test_gets_three_hints_about_its_own_step(hint, grade, course):
    assert "seen 0 of" in grade("solution", "2b", course=course, status=2).stderr
    hints = [hint("2b.11") for _ in range(3)]
    assert [re.search(r"Hint for 2b, (\d) of 3", text)[1] for text in hints] == ["1", "2", "3"]
    assert "`where`" in hints[1] and not re.search("Condvar|park|<!--", "".join(hints))
    assert "seen all 3" in hint("2b.06")
    grade("solution", "2b", course=course)

    assert "1 of 3: Nudge" in hint("2b.20")
    seen = hint("2b", "--seen")
    assert "lost wake-up" in seen and "fail_assertion" in seen and "Condvar" not in seen
    assert "fail_assertion" not in hint("2b.20", "--seen")


def test_a_task_gets_the_hints_of_its_first_open_test(hint):
    hints = "".join(hint("2b") for _ in range(3))
    assert "includes test 2b.01" in hints and "locked-with-sleepers" in hints and "Condvar" not in hints


def test_a_hidden_test_that_a_handout_lacks_is_not_the_open_test(hint, course):
    tests = json.loads((course / "labs/02-concurrency/lab.json").read_text())["tests"]
    passed = [(test["id"],) for test in tests if test["task"] == "2b" and test["visibility"] == "public"]
    hint("2b", "--seen")
    with closing(sqlite3.connect(course / ".grader/progress.sqlite3")) as database, database:
        database.executemany("INSERT INTO tests VALUES(?, 'PASS', 'PASS', 1, 0)", passed)
    assert "includes test 2b.h" in hint("2b")
    (course / "grader/hidden").rename(course / ".grader/hidden")
    try:
        assert "2b.h" not in hint("2b")
    finally:
        (course / ".grader/hidden").rename(course / "grader/hidden")


def test_rungs_that_an_older_version_has_shown_count_for_every_step(hint, course):
    hint("2b", "--seen")
    with closing(sqlite3.connect(course / ".grader/progress.sqlite3")) as database, database:
        database.executemany("INSERT INTO hints VALUES('2b', ?, 0)", [(1,), (2,)])
    assert "Condvar" in hint("2b", "--seen")
    assert "3 of 3: How" in hint("2b.11")
    assert "3 of 3: How" in hint("2b.20")


def test_hints_without_marks_are_about_the_whole_task(hint, unmarked):
    hints = [hint(word) for word in ("2b.11", "2b.20", "2b", "2b.01")]
    assert "all of task 2b" in hints[0] and "2 of 3" in hints[1] and "seen all 3" in hints[3]
    assert "locked-with-sleepers" in hints[2] and "Condvar" in hints[2]


def test_a_step_that_is_declared_twice_is_one_step(hint, course, unmarked):
    marks = "## 2b\n\n<!-- step lock: 01 -->\n<!-- step lock: 02 -->\n"
    (course / HINTS).write_text((course / HINTS).read_text().replace("## 2b\n", marks))
    assert "all of task 2b" in hint("2b.01")


def test_every_core_task_has_steps():
    for name, task in TASKS.items():
        hints = (ROOT / "labs" / task["lab"] / "hints.md").read_text()
        assert task["kind"] != "core" or f"## {name}\n\n<!-- step " in hints, name
