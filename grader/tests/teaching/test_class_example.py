# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Follows the teachers' guide through its example term, from the first command to the gradebook. Also checks that no
private file leaves the teacher's clone.
"""

import json
import re
import shutil
import zipfile

import pytest

from classroom import BOX, GOOD, ROOT, Results, replace, write, zip_of
from course_files import TASKS, commands_of, edit, write_script

MAXIMA = dict(re.findall(r"^\| \d+ \| `(.+?)` \|.* (\d+) \|$", (ROOT / "docs/courses.md").read_text(), re.M))
OF_CLASS = {"submissions.zip": zip_of({"a_101_5001_box.hpp": ""}), "SYS-88.zip": zip_of({"a/box.hpp": ""}),
            "gradebook.csv": "Student,ID\n", "docs/一班.csv": "张三\n", "roster.txt": "A\n",
            "docs/week1/a/box.hpp": "", "docs/week1/a/why.md": "", "out/records/published.json": "{}",
            "out/index.html": "", "b_102_5002_answers.pdf": ""}
FIRST_CLASS = "docs/first-class.md"
OWN = {"exam-key.md": "42\n", "docs/office.md": "Room 7\n", "plan.csv": "Week,Topic\n1,Boxes\n"}


@pytest.fixture(scope="module")
def clone(copy_course, run, need, tmp_path_factory):
    """A teacher's clone. The teacher has run the guide's first commands, and has then committed the class's files by
    accident with `git add -A`.
    """
    course = copy_course(tmp_path_factory.mktemp("home") / "course")
    write_script(course / "grade", f'exec "{ROOT}/build/grader/grader" "$@"')
    git = (need("git"), "-C", course, "-c", "user.name=A", "-c", "user.email=a@b.example", "-c", "commit.gpgsign=false")
    for words in (["init"], ["add", "-A"], ["commit", "-m", "The course"]):
        run(*git, *words)
    run("sh", "-ec", commands_of("docs/courses.md", "example term"), cwd=course, env={"HOME": course.parent})
    write(course, {**OF_CLASS, **OWN, "labs/01-ownership/src/answers.md": "Why?"})
    run(*git, "add", "-A")
    run(*git, "commit", "-m", "My term")
    return course


@pytest.mark.full
def test_the_page_for_a_first_class_leads_to_its_grade(copy_course, git, run, sandbox, tmp_path):
    """Runs the page's commands with the prebuilt grader in place of ./grade, which would build a new grader in each
    folder.
    """
    course = copy_course(tmp_path / "course")
    git(course, "init", "-q")
    git(course, "add", "-A")

    def type_in(block, folder=course):
        commands = commands_of(FIRST_CLASS, block).replace("./grade ", f'"{ROOT}/build/grader/grader" ')
        run("sh", "-ec", commands, cwd=course, env={"HOME": tmp_path, "PATINA_ROOT": folder})

    type_in("assignment")
    type_in("handout")
    type_in("learner", tmp_path / "patina-boxes")
    type_in("judge")
    results = Results(tmp_path / "rehearsal/submissions-boxes")
    assert results.column("tested") == {"101": "30"} and "check for null" in results.card("101")
    results.decide("101", why="8")
    type_in("judge again")
    assert results.gradebook() == {"101": "38"} and set(results.feedback()) == {"101"}


def maxima_in(done):
    return dict(re.findall(r"^Assignment (\S+): (\d+) points", done.stdout, re.M))


def test_the_gradebook_has_the_maxima_of_the_guide(clone, grade, sandbox, tmp_path):
    assert maxima_in(grade(course=clone)) == MAXIMA and len(MAXIMA) == 8
    source = write(tmp_path / "in", {"a/notes.md": "no code, so nothing is compiled"})
    for name, points in {**MAXIMA, "03": "100"}.items():
        grade("class", source, "--lab" if name == "03" else "--assignment", name, course=clone)
        assert Results(tmp_path / f"in-{name}").column("max") == {"a": points}


def test_a_handout_has_a_working_raft_and_nothing_private(clone, grade, tmp_path):
    mine, newer = clone.parent / "patina-owners", tmp_path / "newer"
    assert maxima_in(grade(course=mine)) == {"owners": "50"}
    said = grade("handout", newer, "--through", "break-raft", course=clone).stdout
    assert [name for name in (*OF_CLASS, "teacher", "assignments/store") if (newer / name).exists()] == []
    assert set(re.findall("your own files: (.*)", said)) == {"teacher/questions/explanation.md"}
    assert set(re.findall(r"a file of your own: (\S*)\. ", said)) == set(OWN)
    assert not any((newer / name).exists() for name in OWN) and ", ".join(list(MAXIMA)[:5]) in said
    assert not (newer / "grader/workshop/game/3j-hints.json").exists()
    assert "results: submissions.zip" in said and "src/answers.md" in said and "projects" not in said
    for task in ("3a", "3e", "3j", "3k"):
        file = "labs/03-raft/" + TASKS[task]["files"][-1]
        assert ((newer / file).read_text() == (clone / file).read_text()) == (task in ("3j", "3k"))
        assert ("<details" in (newer / TASKS[task]["chapter"]).read_text()) == (task in ("3a", "3e"))
    assert re.search(r"\[3j .*\| 30 \|", (newer / "labs/03-raft/README.md").read_text())

    grade("update", newer, course=mine)
    assert maxima_in(grade(course=mine)) == dict(list(MAXIMA.items())[:5])
    assert "left the hints of task 3j out" in grade("hint", "3j", course=mine).stdout
    assert "not part of this copy" in grade("solution", "3j", course=mine, status=2).stderr
    assert "Nudge" in grade("hint", "3a", course=mine).stdout


@pytest.mark.full
def test_the_last_handout_has_no_hints_and_keeps_an_answer(clone, grade, request, tmp_path):
    request.addfinalizer(lambda: (clone / "teacher/withheld-hints.txt").unlink(missing_ok=True))
    mine = tmp_path / "mine"
    grade("handout", mine, "--through", "break-raft", course=clone)
    answer = write(mine / "assignments/break-raft/explanation.md", "My answer")
    replace(clone / "teacher/questions/explanation.md", "600", "500")
    said = grade("handout", tmp_path / "last", "--through", "on-call", "--withhold", "hints", course=clone).stdout
    assert "ANSWERS of the projects 3j, 3k." in said
    grade("update", tmp_path / "last", course=mine)
    assert answer.read_text() == "My answer" and maxima_in(grade(course=mine)) == MAXIMA
    everything = b"".join(file.read_bytes() for file in (tmp_path / "last").rglob("*.*") if file.is_file())
    assert b"# Rubric for" not in everything
    for hints in clone.glob("labs/*/hints.md"):
        first_lines = re.findall(rb"### 1.*\n\s*(?:<!--.*-->\s*)?([^<\n].{60,})", hints.read_bytes())
        assert first_lines and [line for line in first_lines if line in everything] == [], hints


@pytest.mark.full
def test_a_copy_of_a_private_file_stops_the_handout(clone, grade, request, tmp_path):
    page = clone / "docs/glossary.md"
    before = page.read_text()
    request.addfinalizer(lambda: write(page, before))
    write(page, before + (clone / "teacher/rubrics/design.md").read_text())
    said = grade("handout", tmp_path / "new", "--through", "01", course=clone, status=1).stdout
    assert "docs/glossary.md shows text of teacher/rubrics/design.md" in said and not (tmp_path / "new").exists()


@pytest.mark.full
def test_a_package_has_the_points_and_tests_but_no_class(clone, grade, sandbox, tmp_path):
    grade("package", "gradescope", "--assignment", "owners", "-o", tmp_path / "p.zip", course=clone)
    zipfile.ZipFile(tmp_path / "p.zip").extractall(tmp_path)
    course = tmp_path / "course"
    assert [name for name in (*OF_CLASS, *OWN, "teacher") if (course / name).exists()] == []
    assert "results.json owners " in (tmp_path / "run_autograder").read_text()
    assert list(course.glob("grader/hidden/*/1a/1a.h50*"))
    done = grade("run", "owners", "--mode", "judge", "--submission", write(tmp_path / "notes.md", ""),
                 "--format", "gradescope", course=course, status=4)
    points = {test["number"]: test["max_score"] for test in json.loads(done.stdout)["tests"]}
    assert points["1a.h50"] > 0 and round(sum(points.values())) == 50


@pytest.mark.full
def test_a_written_answer_travels_from_the_handout_to_the_teacher(clone, grade, sandbox, tmp_path):
    course, mine = shutil.copytree(clone, tmp_path / "course"), tmp_path / "mine"
    write(course / "teacher/assignments.ini", "[one]\n1a = 30\nwritten = questions/design.md, 5\n")
    grade("handout", mine, "--through", "one", course=course)
    write(mine / "labs", {BOX: GOOD, "01-ownership/src/answers.md": "Astray"})
    said = grade("submit", "one", course=mine).stdout
    assert "NO written answer" in said and "src/answers.md" in said
    edit(mine / "assignments/one/design.md", r"\Z", "At the second sync.")
    (tmp_path / "in").mkdir()
    assert "NO written answer" not in grade("submit", "one", "-o", tmp_path / "in/a.zip", course=mine).stdout
    grade("class", tmp_path / "in", "--assignment", "one", course=course)
    assert "At the second sync." in (tmp_path / "in-one/answers.html").read_text()
    assert Results(tmp_path / "in-one").column("tested") == {"a.zip": "30"}
