# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Fixtures for the commands of teachers."""

import json
import os
import shutil

import pytest

pytest.register_assert_rewrite("classroom", "interrupted_term")
from classroom import BOX, GOOD, QUESTIONS, TWO_PARTS, Results, write  # noqa: E402

LAB = {
    "include/patina/sample.hpp": "#pragma once\nint sample();\n",
    "given/sample/sample.cpp": "#include <patina/sample.hpp>\nint sample() { return 7; }\n",
    "tests/1a/three.cpp": """#include <testkit/catch.hpp>
#include <testkit/blame.hpp>
#include <patina/box.hpp>
#include <patina/sample.hpp>
using patina::Box;
TEST_CASE("1a.01 A Box holds its value", "[1a.01]") { CHECK(*Box<int>::make(7) == 7); }
TEST_CASE("1a.02 A Box destroys its value", "[1a.02]") {
  const auto shared = std::make_shared<int>();
  if (sample() > 0) static_cast<void>(Box<std::shared_ptr<int>>::make(shared));
  CHECK(shared.use_count() == 1);
}
TEST_CASE("1a.03 A Box refuses null", "[1a.03]") {
  CHECK(testkit::blame_of([] { Box<long>::from_raw(nullptr); }) == testkit::this_line());
}
""",
}


@pytest.fixture(scope="session")
def sandbox(grade, tmp_path_factory):
    done = grade("class", tmp_path_factory.mktemp("nobody"), "--lab", "1a", status=None)
    if done.returncode == 75:
        pytest.skip("judge mode has no sandbox here")


@pytest.fixture(scope="session")
def small_course(root, copy_course, sandbox):
    """A teacher's course whose task 1a has only three rules, with one test of 5 points each, so judging is quick."""
    course = copy_course(root / "build/class/course")
    shutil.rmtree(course / "teacher", ignore_errors=True)
    lab = course / "labs/01-ownership"
    for folder in (lab / "tests/1a", course / "grader/hidden/01-ownership/1a", course / "grader/mutants",
                   course / "grader/alternates"):
        shutil.rmtree(folder)
    manifest = json.loads((lab / "lab.json").read_text())
    rules = {"1a.01": "own.box-value", "1a.02": "own.destroy-once", "1a.03": "own.never-empty"}
    three = [{**manifest["tests"][0], "id": test, "rule": rule} for test, rule in rules.items()]
    manifest.update(tests=three + [test for test in manifest["tests"] if test["task"] != "1a"], workshop=["1a.01"])
    write(lab / "lab.json", json.dumps(manifest))
    return course


@pytest.fixture
def lab(small_course):
    """The lab's folder. Its files are rewritten, which undoes the edits of an earlier test."""
    return write(small_course / "labs/01-ownership", LAB)


@pytest.fixture
def own_box(small_course):
    """The learner's box.hpp in the small course. After the test, the file is restored and the progress is deleted."""
    file = small_course / "labs" / BOX
    before = file.read_bytes()
    yield file
    write(file, before)
    shutil.rmtree(small_course / ".grader", ignore_errors=True)


@pytest.fixture
def teacher(small_course, lab):
    """The course's folder teacher/, which is deleted after each test."""
    yield small_course / "teacher"
    shutil.rmtree(small_course / "teacher", ignore_errors=True)


@pytest.fixture
def run_class(grade, small_course, lab):
    """Runs `class`, and checks that it has changed no sheet, and that all outputs agree afterwards."""

    def run_and_check(source, name, *words, status=0, into=None, has_all_grades=True):
        results = Results(into or source.with_name(f"{source.stem}-{name}"))
        is_converted = (results.folder / "records/uploads").exists()
        sheets = results.sheets()
        done = grade("class", source, *words, course=small_course, status=status, merged=True)
        results.said = done.stdout
        assert not is_converted or sheets.items() <= results.sheets().items()
        if done.returncode < 2 or (is_converted and (results.folder / "results.csv").exists()):
            results.check_agreement(has_all_grades)
        return results

    return run_and_check


@pytest.fixture
def judge(run_class):
    """Grades task 1a."""
    return lambda source, *words, **options: run_class(source, "1a", "--lab", "1a", *words, **options)


@pytest.fixture
def graded(run_class):
    """Grades an assignment."""

    def grade_assignment(source, *words, name="one", **options):
        return run_class(source, name, "--assignment", name, *words, **options)

    return grade_assignment


@pytest.fixture
def essay(teacher):
    """The file of an assignment "one" that has no task, so that nothing is compiled."""
    write(teacher, {"assignments.ini": "[one]\nwritten = why.md, 10\n", "why.md": QUESTIONS})
    return teacher / "assignments.ini"


@pytest.fixture
def two_parts(teacher):
    """Like `essay`, but with the parts why.md and how.md, of 10 points each."""
    return write(teacher, TWO_PARTS) / "assignments.ini"


@pytest.fixture(scope="session")
def strace(run, need):
    if run(need("strace"), "-o", os.devnull, "true", status=None).returncode != 0:
        pytest.skip("strace may not trace here")
    return need("strace")


@pytest.fixture(scope="session")
def mutant(root, run, need, tmp_path_factory):
    """Returns a function that gives the text of box.hpp with the named mutant of task 1a applied."""

    def text_of(name):
        file = write(tmp_path_factory.mktemp("mutant") / "box.hpp", GOOD)
        run(need("patch"), "-s", file, root / f"grader/mutants/01-ownership/1a-{name}.diff")
        return file.read_text()

    return text_of
