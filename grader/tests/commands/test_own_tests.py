# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Tests how the grader runs the tests that a learner has written. The examples come from the student guide."""

import re

import pytest
from course_files import ROOT, TASKS, append, edit, results_of, solve


def save_example(course, task):
    guide = (ROOT / "docs/student.md").read_text()
    name, text = re.search(rf"`(my_tests/{task}/\S+)`:.*?```cpp\n(.*?)```", guide, re.S).groups()
    file = course / "labs" / TASKS[task]["lab"] / name
    file.parent.mkdir(parents=True)
    file.write_text(text)
    solve(course, task)
    return file


@pytest.mark.parametrize("task, right, wrong, event", [
    ("1a", "== 7", "== 8", "move the Box"),
    pytest.param("2b", "== 3", "== 4", "thread 1", marks=pytest.mark.full),
    pytest.param("3a", "!= first", "== first", "crash", marks=pytest.mark.full)])
def test_an_example_passes_and_a_failure_replays(course, grade, task, right, wrong, event):
    file = save_example(course, task)
    assert "1 of 1 pass" in grade("run", "mine", course=course).stdout
    edit(file, right, wrong)
    assert f"FAIL {task}.my1 WRONG" in grade("run", f"{task}.my1", course=course, status=1).stdout
    replayed = grade("replay", f".grader/capsules/{task}.my1.jsonl", course=course, status=1).stdout
    assert "fails again" in replayed and "All events are the same" in replayed
    assert event in grade("show", f"{task}.my1", "--text", course=course).stdout
    assert not (course / ".grader/progress.sqlite3").exists()


@pytest.mark.full
def test_they_change_no_grade(course, grade):
    edit(save_example(course, "1a"), "== 7", "== 8")
    assert "0 of 1 pass" in grade("run", "1a", course=course, status=0).stdout
    assert re.search(r"1a .* done", grade(course=course).stdout)
    assert all(test["verdict"] == "PASS" for test in results_of(grade("run", "1a", "--format", "json", course=course)))
    assert "not part of a grade" in grade("run", "mine", "--format", "json", course=course, status=2).stderr
    assert "_own_" in grade("debug", "1a.my1", "--print", course=course).stdout
    in_container = grade("debug", "1a.my1", "--print", course=course, env={"PATINA_HOST_ROOT": "/Users/me/patina"})
    assert "_own_" not in in_container.stdout and "./grade debug 1a.my1" in in_container.stdout
    assert "0 of 1 pass" in grade("run", "mine", "--tree", "solutions", course=course, status=1).stdout


def test_in_a_terminal_a_failure_of_the_courses_tests_comes_after_them(root, course, run):
    edit(save_example(course, "1a"), "== 7", "== 8")
    run("patch", "-p2", "-d", course / "labs", "-i", root / "grader/mutants/01-ownership/1a-assign-leaks.diff")
    command = f"stty rows 35 cols 100; NO_COLOR=1 PATINA_RECHECK=0 '{root}/build/grader/grader' run 1a"
    printed = run("script", "-qec", command, "/dev/null", cwd=course, env={"PATINA_ROOT": course}, status=1).stdout
    assert printed.index("FAIL 1a.my1 WRONG") < printed.rindex("FAIL 1a.09 WRONG")


@pytest.mark.parametrize("line, status, said", [
    ('TEST_CASE("b") {}', 2, "moves.cpp:11: This test needs a title and exactly one tag"),
    ('TEST_CASE("b", "[1a.01]") {}', 2, "exactly one tag"),
    ('TEST_CASE("b", "[1b.my1]") {}', 2, "exactly one tag"),
    ('TEST_CASE("', 2, "exactly one tag"),
    ('  TEST_CASE ("b",\n"[1a.my1]") {}', 2, "moves.cpp:5 has the same tag"),
    ('TEST_CASE("A value " "survives a move", "[1a.my2]") {}', 2, "has the same title"),
    ("\0", 2, "UTF-8"),
    ('TEST_CASE("b", "[1a.my2]") { nothing(); }', 3, "my_tests/1a/moves.cpp:11"),
    ('TEST_CASE("b", "[1a.my2]") {} // TEST_CASE("c")', 1, "checked nothing")], ids=range(9))
def test_a_mistake_is_explained(course, grade, line, status, said):
    file = save_example(course, "1a")
    append(file, line)
    file.write_text(file.read_text(), encoding="utf-8-sig", newline="\r\n")
    assert said in grade("run", "mine", course=course, status=status, merged=True).stdout


def test_a_test_that_is_not_there(course, grade):
    assert "no tests of your own" in grade("run", "mine", course=course, status=2).stderr
    assert "[1a.my9]" in grade("show", "1a.my9", course=course, status=2).stderr
    file = save_example(course, "1a")
    file.rename(file.parents[1] / file.name)
    assert "my_tests/moves.cpp is not run" in grade("run", "mine", course=course, status=2).stderr


@pytest.mark.full
def test_they_survive_an_update(root, grade, git, tmp_path):
    git(tmp_path, "clone", "-q", "--shared", root, "teacher")
    git(tmp_path / "teacher", "checkout", "-qB", "term")
    git(tmp_path, "clone", "-q", "--shared", "teacher", "learner")
    append(tmp_path / "teacher/README.md", "News")
    git(tmp_path / "teacher", "commit", "-qam", "News")
    clone = tmp_path / "learner"
    tracked, untracked = save_example(clone, "1a"), save_example(clone, "2b")
    git(clone, "add", tracked)
    before = tracked.read_text(), untracked.read_text()
    grade("update", course=clone)
    assert (clone / "README.md").read_text().endswith("News\n")
    assert (tracked.read_text(), untracked.read_text()) == before
