# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""A verdict depends only on the learner's file, and not on the state of the machine. These tests use a course whose
path contains spaces and parentheses.
"""

import os
import re
import shlex
import shutil
import time

import pytest
from course_files import BOX, ROOT

SOLUTION = (ROOT / "solutions" / BOX).read_text()
WRONG = SOLUTION.replace("std::swap(pointer_, taken.pointer_);", "pointer_ = std::exchange(taken.pointer_, nullptr);")
GRADER = ROOT / "build/grader/grader"


@pytest.fixture(scope="module")
def copy(copy_course):
    return copy_course(ROOT / "build/circumstances/my course (1)")


@pytest.fixture
def course(copy, run):
    run("rm", "-rf", copy / ".grader")
    (copy / "labs" / BOX).write_text(SOLUTION + "// more, so that there is something to compile\n")
    return copy


def test_submissions_that_are_unpacked_over_each_other_with_old_times(course, grade):
    yesterday = time.time() - 24 * 3600
    for content, status, line in [(SOLUTION.encode(), 0, "ok *1a.09 *PASS"),
                                  (WRONG.encode(), 1, "FAIL *1a.09 *WRONG"),
                                  (f"{SOLUTION}int x\n".encode(), 3, "FAIL *1a.09 *BUILD"),
                                  (SOLUTION.encode("utf-16"), 3, "Save the file as UTF-8")]:
        submission = course.parent / "submission"
        submission.write_bytes(content)
        os.utime(submission, (yesterday, yesterday))
        shutil.move(submission, course / "labs" / BOX)
        assert re.search(line, grade("run", "1a.09", course=course, status=status, merged=True).stdout)


def test_no_home(course, grade):
    assert "PASS" in grade("run", "1a.09", course=course, env={"HOME": os.devnull, "CCACHE_DIR": None}).stdout


def test_no_place_for_records(course, grade):
    (course / ".grader").touch()
    assert "can't add to your progress" in grade("run", "1a.09", course=course, merged=True).stdout
    assert "Ownership" in grade(course=course).stdout


@pytest.mark.parametrize("size", ["16k", "1m"])
def test_a_full_disk(course, run, may_mount, size):
    line = f'mkdir -p build/plain; mount -t tmpfs -o size={size} small build/plain; exec "$0" run 1a.09'
    done = run("unshare", "--mount", "sh", "-euc", line, GRADER, cwd=course, status=70, merged=True)
    assert "The disk is full" in done.stdout


def test_what_must_not_compile(course, grade):
    assert re.search("ok *1a.15 *PASS", grade("run", "1a.15", "1a.16", "--tree", "solutions", course=course).stdout)


def test_a_terminal_without_escapes(course, run, need):
    line = f"{shlex.quote(str(GRADER))} run 1a.09"
    printed = run(need("script"), "-qec", line, os.devnull, cwd=course, env={"TERM": "dumb"}).stdout
    assert "\x1b" not in printed and "1 passed, 1 judged here" in printed
