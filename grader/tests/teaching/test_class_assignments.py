# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""A teacher's own assignments, points, written answers and private tests give the right grades."""

import json
import re
import shutil

import pytest

from classroom import GOOD, LEAKS, ROOT, TAKES_NULL, Results, replace, write, zip_of
from course_files import TESTS, results_of

PRIVATE = (ROOT / "grader/example-term/tests/refill.cpp").read_text().replace("1a.09", "1a.02")
ATTACKS = (ROOT / "solutions/03-raft/src/attacks.txt").read_text()


def test_a_named_task_counts_whatever_its_kind(judge, grade, small_course, lab, request, tmp_path):
    original = (lab / "lab.json").read_text()
    request.addfinalizer(lambda: write(lab / "lab.json", original))
    write(lab / "lab.json", original.replace('"core"', '"stretch"', 1))
    source = write(tmp_path / "in", {"a_101_5001_box.hpp": GOOD})
    assert judge(source, "--for", "canvas").gradebook() == {"101": "15"}

    def report(form):
        return grade("run", "1a", "--mode", "judge", "--submission", source, "--format", form,
                     course=small_course).stdout

    assert json.loads(report("gradescope"))["score"] == 15
    assert report("autolab").endswith('{"scores":{"1a":15.0}}\n')
    assert "Points 15/15" in report("github")
    assert json.loads(report("json"))["labs"][0]["bonus"] == 15

    # The grader reads from the current lab.json whether a task is core or stretch, even when it reuses stored verdicts
    # and judges nothing.
    words = ("class", write(tmp_path / "none", {"a/notes.md": ""}), "--lab", "01")
    for top in ("85", "100"):
        results = Results(tmp_path / "none-01", grade(*words, course=small_course).stdout)
        assert results.column("max") == {"a": top}
        write(lab / "lab.json", original)
    assert results.judged == []


def test_written_points_survive_regrades(graded, teacher, tmp_path):
    plan = write(teacher, {"assignments.ini": "[one]\n1a = 30\nwritten = why.md, 10\n", "why.md": "Why?\n"})
    plan /= "assignments.ini"
    source = write(tmp_path / "in", {
        "a_101_5001_one.zip": zip_of({"box.hpp": GOOD, "assignments/one/why.md": "<b>Ça va</b>".encode("utf-16")}),
        "b_102_5002_box.hpp": TAKES_NULL, "b_102_5003_answers.pdf": "%PDF-1.4",
        "c_103_5004_box.hpp": GOOD, "c_103_5005_why-1.md": "Why?\r\n"})
    results = graded(source, "--for", "canvas")
    assert results.gradebook() == {} and set(results.column("review").values()) == {"written"}
    page = (results.folder / "answers.html").read_text()
    assert "&lt;b&gt;Ça va" in page and "answers.pdf" in page and "without writing in it" in page
    results.decide("101", why="11")
    assert "Write a number from 0 to 10" in graded(source, status=2).said
    results.decide("101", why="7,5")
    results.decide("102", why="4")
    assert graded(source).gradebook() == {"101": "37.5", "102": "24"}
    assert "37.5 of 40 points.\nWritten answer why.md: 7.5 of 10" in results.feedback()["101"]

    replace(plan, "30", "60, all or nothing")
    assert graded(source).gradebook() == {"101": "67.5", "102": "4"}
    assert "all or nothing" in results.report("102")
    assert graded(source, "--drop", "1a.03").gradebook()["102"] == "64"

    write(source, {"b_102_5009_why.md": "A second thought"})
    assert graded(source).waiting == {"102": "written", "103": "written"} and "second thought" in results.card("102")
    results.decide("102", decision="ignore")
    assert graded(source).gradebook()["102"] == "64" and "second thought" not in results.card("102")

    before = {file: file.read_bytes() for file in results.folder.rglob("*.*")}
    replace(plan, "60", "6o")
    assert "teacher/assignments.ini:2: " in graded(source, status=2).said
    assert before == {file: file.read_bytes() for file in results.folder.rglob("*.*")}


@pytest.mark.full
def test_an_assignment_gains_and_loses_tasks_of_several_labs(graded, teacher, tmp_path):
    """The submission has two versions of attacks.txt, so task 3j is refused, and takes no time to judge."""
    source = write(tmp_path / "in/a", {"box.hpp": GOOD, "x/attacks.txt": "one", "y/attacks.txt": "two"}).parent
    write(teacher / "assignments.ini", "[one]\n3j = 5\n1a = 30\n")
    results = graded(source)
    results.decide("a", decision="accept")
    assert "Grade: 30 of 35" in graded(source).report("a")
    write(teacher / "assignments.ini", "[one]\n3j = 5\n[not-one]\n1a = 3\n")
    assert "Grade: 0 of 5" in graded(source).report("a")
    shutil.rmtree(results.folder)
    assert graded(source, name="not-one").scores == {"a": "3"}
    assert graded(source).column("max") == {"a": "5"}


@pytest.mark.full
def test_only_the_teacher_reads_why_a_private_test_failed(graded, grade, teacher, tmp_path):
    write(teacher, {"assignments.ini": "[one]\n1a = 90\n", "tests/refill.cpp": PRIVATE})
    source = write(tmp_path / "in", {"a_101_5001_box.hpp": GOOD, "b_102_5002_box.hpp": LEAKS})
    results = graded(source, "--for", "canvas")
    assert results.gradebook() == {"101": "90", "102": "40"}
    revealed = grade("run", "1a.h50", "--mode", "judge", "--submission", source / "b_102_5002_box.hpp", "--reveal",
                     course=teacher.parent, status=1).stdout
    for secret in ("refilled in a loop", "assign five", "counter.use_count()", "teacher/tests/refill.cpp:17"):
        assert secret in (results.folder / "private/b_102.txt").read_text() and secret in revealed
        assert secret not in results.feedback()["102"]
    assert "1a.h50" in results.feedback()["102"]
    (teacher / "tests/refill.cpp").unlink()
    assert graded(source).gradebook()["102"] == "60"
    assert list(results.folder.glob("private/*")) == []


@pytest.mark.parametrize("file, text, advice", [
    ("tests/a.cpp", PRIVATE.replace("like:", "as"), "// like:"), ("tests/a.cc", PRIVATE, "ends in .cpp"),
    ("a.cpp", PRIVATE, "teacher/tests/"), ("tests/a.cpp", PRIVATE.replace("h50", "h01"), "free id"),
    ("tests/a.cpp", PRIVATE.replace("\nTEST", "\n  TEST"), "start of a line"),
    ("tests/a.cpp", f"/*\n{PRIVATE}*/", "start of a line"), ("tests/a.cpp", PRIVATE.replace(": 3", ": 0"), "weight"),
    ("tests/a.cpp", PRIVATE.replace("1a", "1b"), "no assignment has task 1b")], ids=range(8))
def test_a_private_test_that_would_not_count_is_an_error(grade, teacher, file, text, advice):
    write(teacher, {"assignments.ini": "[one]\n1a = 9\n", file: text})
    said = grade(course=teacher.parent, status=2).stderr
    assert said.startswith(f"teacher/{file}:") and advice in said


def test_an_unlisted_hidden_test_is_an_error(judge, small_course, request, tmp_path):
    request.addfinalizer(write(small_course / "grader/hidden/01-ownership/1a/ours.cpp", PRIVATE).unlink)
    assert "ours.cpp:12: The test 1a.h50 would not count" in judge(tmp_path, status=2).said


def test_the_course_leaves_teachers_their_ids():
    assert [test["id"] for test in TESTS if re.search(r"\.h[5-9]", test["id"])] == []


@pytest.mark.parametrize("line, advice", [
    ("1z = 3", "neither a task"), ("1a = 3", "twice"), ("1b = 2,5", "whole number"), ("1b = -1", "whole number"),
    ("1b = 99999999999", "whole number"), ("1b: 3", "key = value"), ("[week 2]", "hyphens"), ("[One]", "taken"),
    ("[two]", "no task"), ("withold hints = all", "withhold hints"), ("given = 01", "answer of 1a"),
    ("withhold hints = yes", '"all"'), ("written = no.md, 5", "no file"), ("written = no.md", "its points"),
    ("files = ../README.md", "no file"), ("files = ./assignments.ini", "private"), ("title = Café", "UTF-8")])
def test_a_mistake_gets_its_line_and_a_remedy(grade, teacher, line, advice):
    write(teacher / "assignments.ini", f"[one]\n1a = 9\n{line}\n".encode("cp1252"))
    said = grade(course=teacher.parent, status=2).stderr
    assert said.startswith("teacher/assignments.ini:3: ") and advice in said


@pytest.mark.parametrize("encoding, end", [("utf-8-sig", "\r\n"), ("utf-16", "\r\n"), ("utf-8", "\r")])
def test_the_file_is_read_as_editors_save_it(grade, teacher, encoding, end):
    write(teacher / "assignments.ini", f" [ One ]{end}\t1A\u00a0=9 All-or-nothing # hard{end}3j=1".encode(encoding))
    assert "Assignment one: 10 points" in grade(course=teacher.parent).stdout
    (teacher / "assignments.ini").rename(teacher / "assignments.ini.txt")
    assert "rename it" in grade(course=teacher.parent, status=2).stderr


@pytest.mark.full
def test_a_project_counts_alone_and_beside_another_lab(grade, graded, teacher, tmp_path):
    starter, middle = (ROOT / "labs/03-raft/src/attacks.txt").read_text(), "// Of Rafts 5"
    half = ATTACKS[:ATTACKS.index(middle)] + starter[starter.index(middle):]
    source = write(tmp_path / "in", {"a_101_5001_attacks.txt": ATTACKS, "a_101_5002_box.hpp": GOOD,
                                     "b_102_5003_attacks.txt": half, "b_102_5004_box.hpp": LEAKS})
    grade("class", source, "--lab", "3j", "--for", "canvas", course=teacher.parent)
    assert Results(tmp_path / "in-3j").gradebook() == {"101": "10", "102": "4"}
    write(teacher / "assignments.ini", "[one]\n3j = 50\n")
    assert graded(source).scores == {"101": "50", "102": "20"}
    write(teacher / "assignments.ini", "[one]\n3j = 50\n1a = 3\n")
    assert graded(source).scores == {"101": "53", "102": "22"}


@pytest.mark.full
@pytest.mark.parametrize("task, file", [("3a", "elections.cpp"), ("3k", "get_and_put.cpp")])
def test_a_private_test_runs_in_the_simulator(grade, teacher, task, file):
    head, first, *_ = (ROOT / f"labs/03-raft/tests/{task}/sim/{file}").read_text().split("TEST_CASE")
    public, private = re.search(r'"(\S+)', first)[1], f"{task}.h50"
    write(teacher / "tests/mine.cpp", f"// like: {public}\n{head}TEST_CASE{first.replace(public, private)}")
    done = grade("run", private, "--mode", "judge", "--submission", "solutions/03-raft", "--format", "json",
                 course=teacher.parent)
    assert [(test["id"], test["verdict"]) for test in results_of(done)] == [(private, "PASS")]
