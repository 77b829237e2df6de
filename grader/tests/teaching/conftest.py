# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Fixtures for the commands of teachers."""

import json
import shutil

import pytest

pytest.register_assert_rewrite("classroom")
from classroom import GOOD, QUESTIONS, Results, write  # noqa: E402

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
    """A teacher's course whose task 1a has only three tests, of 5 points each, so that judging is quick."""
    course = copy_course(root / "build/class/course")
    shutil.rmtree(course / "teacher", ignore_errors=True)
    lab = course / "labs/01-ownership"
    for folder in (lab / "tests/1a", course / "grader/hidden/01-ownership/1a", course / "grader/mutants",
                   course / "grader/alternates"):
        shutil.rmtree(folder)
    manifest = json.loads((lab / "lab.json").read_text())
    three = [{**manifest["tests"][0], "id": f"1a.0{number}"} for number in (1, 2, 3)]
    manifest.update(tests=three + [test for test in manifest["tests"] if test["task"] != "1a"], workshop=["1a.01"])
    write(lab / "lab.json", json.dumps(manifest))
    return course


@pytest.fixture
def lab(small_course):
    """The lab's folder. Its files are rewritten, which undoes the edits of an earlier test."""
    return write(small_course / "labs/01-ownership", LAB)


@pytest.fixture
def teacher(small_course, lab):
    """The course's folder teacher/, which is deleted after each test."""
    yield small_course / "teacher"
    shutil.rmtree(small_course / "teacher", ignore_errors=True)


@pytest.fixture
def judge(grade, small_course, lab):
    """Runs `class` on task 1a, and checks that all outputs agree afterwards."""

    def judge_class(source, *words, status=0, into=None, has_all_grades=True):
        done = grade("class", source, "--lab", "1a", *words, course=small_course, status=status)
        results = Results(into or source.with_name(source.stem + "-1a"), done.stdout + done.stderr)
        if status < 2 or (results.folder / "results.csv").exists():
            results.check_agreement(has_all_grades)
        return results

    return judge_class


@pytest.fixture
def graded(grade, small_course):
    def judge_assignment(source, *words, name="one", status=0):
        done = grade("class", source, "--assignment", name, *words, course=small_course, status=status, merged=True)
        return Results(source.with_name(f"{source.stem}-{name}"), done.stdout)

    return judge_assignment


@pytest.fixture
def essay(teacher):
    """The file of an assignment "one" that has no task, so that nothing is compiled."""
    write(teacher, {"assignments.ini": "[one]\nwritten = why.md, 10\n", "why.md": QUESTIONS})
    return teacher / "assignments.ini"


@pytest.fixture(scope="session")
def mutant(root, run, need, tmp_path_factory):
    """Returns a function that gives the text of box.hpp with the named mutant of task 1a applied."""

    def text_of(name):
        file = write(tmp_path_factory.mktemp("mutant") / "box.hpp", GOOD)
        run(need("patch"), "-s", file, root / f"grader/mutants/01-ownership/1a-{name}.diff")
        return file.read_text()

    return text_of
