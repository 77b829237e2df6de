# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""What a learner is handed and shown agrees with what the gradebook will give."""

import json
import re
import shutil
import zipfile

import pytest

from classroom import BOX, GOOD, OWN_BOX, QUESTIONS, ROOT, Results, replace, write

PRIVATE = (ROOT / "grader/example-term/tests/refill.cpp").read_text().replace("1a.09", "1a.02")
HANDED_OUT = re.sub(r"(?m)^ *// (BEGIN SOLUTION|END SOLUTION|STUB).*\n", "", GOOD)


@pytest.fixture
def clone(copy_course, git, tmp_path):
    course = copy_course(tmp_path / "course")
    git(course, "init", "-q")
    git(course, "add", "-A")
    return course


def test_a_handed_out_reference_needs_review(graded, teacher, tmp_path):
    plan = write(teacher / "assignments.ini", "[one]\n1a = 30\n[two]\n1c = 20\n")
    signed = "// By B\r\n" + HANDED_OUT.replace("\n  ", "\r\n    ")
    source = write(tmp_path / "in", {"a_101_5001_box.hpp": HANDED_OUT, "b_102_5002_Box (1).hpp": signed,
                                     "c_103_5003_box.hpp": OWN_BOX})
    grades = {"101": "30", "102": "30", "103": "20"}
    assert graded(source, "--for", "canvas").gradebook() == grades  # the grader does not check for copying
    replace(plan, "1c", "given = 1a\n1c")
    results = graded(source)
    assert results.column("review") == {"101": "given", "102": "given", "103": ""}
    assert results.gradebook() == {"103": "20"} and "solution of task 1a" in results.column("note")["101"]
    results.decide("102", decision="accept")
    assert graded(source).gradebook() == {"102": "30", "103": "20"}


def test_the_clone_remembers_what_the_option_given_has_handed_out(grade, graded, clone, teacher, own_box, tmp_path):
    grade("handout", tmp_path / "mine", "--through", "01", "--given", "01", course=clone)
    shutil.copytree(clone / "teacher", teacher, dirs_exist_ok=True)
    write(teacher / "assignments.ini", "[one]\n1a = 30\n")
    handed = (tmp_path / "mine/labs" / BOX).read_text()
    results = graded(write(tmp_path / "in", {"a_101_5001_box.hpp": handed, "b_102_5002_box.hpp": GOOD}))
    assert results.column("review") == {"101": "given", "102": ""}


def test_all_or_nothing_has_no_partial_score(grade, graded, teacher, own_box, tmp_path):
    write(teacher, {"assignments.ini": "withhold hints = 1a\n[one]\n1a = 20, all or nothing\n",
                    "tests/refill.cpp": PRIVATE})
    course = teacher.parent
    write(own_box, GOOD)
    for words in (["run", "one"], ["run", "1a.01"], ["run", "one", "--format", "github"], ["submit", "one"]):
        said = grade(*words, course=course).stdout
        assert "20 or 0" in said and "and otherwise 0" in said and "points, of hidden" not in said
        assert re.findall(r"Ownership  (.*)", said) == ["at most 20/20"]
    task, = json.loads(grade("run", "one", "--format", "json", course=course).stdout)["labs"][0]["tasks"]
    assert (task["score"], task["max"], task["undecided"]) == (20, 20, True)

    write(own_box, OWN_BOX)
    said = grade("run", "one", course=course, status=1).stdout
    assert "Ownership  0/20" in said and "or 0" not in said and "grade hint" not in said
    results = graded(write(tmp_path / "in", {"a/box.hpp": GOOD, "b/box.hpp": OWN_BOX}), "--public-only")
    assert results.scores == {"a": "20", "b": "0"}
    assert "Ownership  20/20" in results.report("a") and "grade hint" not in results.report("b")


def test_the_tasks_alone_are_not_everything(grade, teacher, own_box):
    write(teacher, {"assignments.ini": "[one]\n1a = 20\nwritten = why.md, 10\n", "why.md": QUESTIONS})
    write(own_box, GOOD)
    for words in (["next"], ["next", "one"], []):
        said = grade(*words, course=teacher.parent).stdout
        assert "still have to write:\n  Written answer, 10 points" in said and "Everything" not in said
    said = grade("submit", "one", course=teacher.parent).stdout
    assert "NO written answer" in said and "Hand in" not in said


def test_an_essay_travels_from_the_handout_to_the_teacher(grade, clone, sandbox, tmp_path):
    plan = "withhold hints = 1c\n[one]\nwritten = why.md, 10\nwritten = how.md, 5\nfiles = notes.md\n"
    write(clone / "teacher", {"assignments.ini": plan, "why.md": QUESTIONS, "how.md": "How?\n", "notes.md": "Read."})
    mine, package = tmp_path / "mine", tmp_path / "in/a_101_5001_one.zip"
    grade("handout", mine, "--through", "one", course=clone)
    assert "without-hints 1c" in (mine / "grader/assignments.txt").read_text()
    assert "only a written answer" in grade("run", "one", course=mine, status=2).stderr
    assert "no task to judge" in grade("package", "gradescope", "--assignment", "one", "-o", tmp_path / "p.zip",
                                       course=clone, status=2).stderr
    assert grade("submit", "one", course=mine, status=2).stderr.count("NO written answer") == 2

    def still_open(files):
        write(mine / "assignments/one", files)
        said = grade(course=mine).stdout
        assert ("Everything is done" in said) == ("not begun" not in said)
        return re.findall(r"not begun: .*/(.*)", said)

    saved_again = QUESTIONS.replace("\n", "\r\n").encode("utf-8-sig")
    assert still_open({"why.md": saved_again, "notes.md": "Edited.", "why.md~": "old"}) == ["why.md", "how.md"]
    assert still_open({"why.md": QUESTIONS + "Because."}) == ["how.md"]
    assert still_open({"heap.png": "PNG", "why.md": "![](heap.png) ![](../../mine.png)"}) == ["how.md"]
    said = grade("submit", "one", course=mine).stdout
    assert "NO written answer" in said and "as in how.pdf" in said and "Hand in" not in said
    assert re.findall("NOT in the package: (.*). Put", said) == ["../../mine.png"]
    assert still_open({"How-1.jpg": "JFIF", "why.md": QUESTIONS + "Because."}) == []
    package.parent.mkdir()
    assert "Hand in" in grade("submit", "one", "-o", package, course=mine).stdout
    assert "assignments/one/How-1.jpg" in zipfile.ZipFile(package).namelist()
    grade("class", package.parent, "--assignment", "one", course=clone)
    results = Results(tmp_path / "in-one")
    assert results.column("max") == {"101": "15"} and "Because." in results.card("101")
