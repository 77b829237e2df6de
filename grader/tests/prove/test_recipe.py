# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""CONTRIBUTING.md's recipes work as they are written."""

import re
import shutil

import pytest
from course_files import ROOT, TESTS, write_script
from reach import counts_of, faults_of, read_reach

pytestmark = pytest.mark.full
MATRIX = "grader/mutants/01-ownership/matrix.json"


@pytest.fixture
def course(copy_course, git, scratch):
    if any(test["id"] in ("1a.40", "1a.41", "1z.01") for test in TESTS):
        pytest.skip("this course has followed an example")
    folder = copy_course(scratch("recipe"))
    write_script(folder / "grade", f'exec "{ROOT}/build/grader/grader" "$@"')
    write_script(folder / "test", "")  # the real ./test would take minutes to build the grader
    git(folder, "init", "-q")
    git(folder, "add", "-A")
    git(folder, "commit", "-qm", "Base")
    return folder


@pytest.fixture
def follow(course, grade, run):
    """Returns a function that applies the diffs and runs the commands in a section of CONTRIBUTING.md. It returns
    the lines that course-check prints afterwards but did not print before.
    """
    def findings():
        done = grade("course-check", "--quick", course=course, status=None)
        assert done.returncode in (0, 1) and done.stdout, done.stderr
        return set(re.sub(r"\b\d+\b", "N", done.stdout).splitlines())

    def type_section(title):
        recipe = (ROOT / "CONTRIBUTING.md").read_text().split(f"\n## {title}\n")[1].split("\n## ")[0]
        before = findings()
        for diff in re.findall(r"```diff\n(.*?)```", recipe, re.S):
            run("git", "apply", input=diff, cwd=course)
        run("sh", "-ec", "".join(re.findall(r"```sh\n(.*?)```", recipe, re.S)), cwd=course)
        return findings() - before

    return type_section


def test_a_test_and_a_mutant_for_lab01(course, follow):
    assert follow("Add a test and a mutant") == set()
    assert '"1a-assign-skips-moved"' in (course / MATRIX).read_text()


def test_a_generated_test_for_lab01(course, follow):
    assert [line for line in follow("Add a generated test") if not line.startswith("The kill matrix")] == []
    measured = read_reach(course / "build/reach.txt")
    assert faults_of(measured) == [] and any("1a values" in line for line in counts_of(measured))


def test_a_task_for_lab01(course, follow, grade):
    new = [line for line in follow("Add a task") if not re.match("1z: |Findings|The kill matrix", line.strip())]
    assert len(new) == 1 and "lines between the markers" in new[0], new
    assert '"1z-moves-nothing"' in (course / MATRIX).read_text()
    assert "take the value" in grade("run", "1z", course=course, status=1).stdout


def test_an_option_that_lists_tasks_of_lab01(course, follow, run):
    shutil.copy2(ROOT / "grade", course)  # this recipe needs a new grader
    assert follow("Add an option") == set()
    listed = run("./grade", "list", "--title", "Box", cwd=course).stdout
    assert re.findall(r"(?m)^  (\d[a-z])  ", listed) == ["1a"]
    assert "只列出" in run("./grade", "list", "--help", "--lang", "zh", cwd=course).stdout
