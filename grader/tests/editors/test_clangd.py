# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""With the settings that we ship, clangd reads the learner's files without an error, before anything is built."""

import json

import pytest
from course_files import copy_into
from sampling import pick

SETTINGS = [".vscode/c_cpp_properties.json", ".vscode/tasks.json", ".devcontainer/devcontainer.json", "Containerfile",
            "grader/editors/completion.bash"]


def files_of(lab):
    return sorted(path.relative_to(lab.parents[1]) for path in lab.glob("src/**/*.[ch]pp"))


def one_of_each_lab(course):
    return [pick(1, files_of(src.parent))[0] for src in sorted(course.glob("labs/*/src"))]


@pytest.fixture
def errors(run, need):
    def errors_in(course, files):
        assert files
        found = []
        for file in files:
            # Without --check-lines, clangd would also try its refactorings at each token.
            done = run(need("clangd-16", "clangd-19", "clangd-22"), f"--check={course / file}", "--check-lines=1",
                       env={"XDG_CONFIG_HOME": course}, status=None)
            assert f"compilation database from {course}/grader/editors" in done.stderr
            if done.returncode != 0:
                found.append((str(file), [line for line in done.stderr.splitlines() if line.startswith("E")][:5]))
        return found

    return errors_in


@pytest.fixture
def clone(scratch):
    """A copy of the course with a solution that clangd must not read. Its compile_commands.json puts that solution on
    the include path, as the one that CMake writes does.
    """
    course = scratch("clangd/clone")
    copy_into(course, ".clangd", ".clang-tidy", "labs", "grader/editors", "grader/testkit")
    (course / "solutions/patina").mkdir(parents=True)
    (course / "solutions/patina/box.hpp").write_text("#error the solution\n")
    (course / "build").mkdir()
    unit = {"directory": str(course), "file": "labs/a.cpp", "command": "c++ -Isolutions labs/a.cpp"}
    (course / "build/compile_commands.json").write_text(json.dumps([unit]))
    return course


def test_a_file_that_the_learner_adds(clone, errors):
    mine = clone / "labs/02-concurrency/src/mine.cpp"
    mine.write_text("#include <patina/box.hpp>\nint mine(patina::Box<int>& box) { return *box; }\n")
    assert errors(clone, [mine]) == []
    mine.write_text("#include <patina/absent.hpp>\n")
    assert errors(clone, [mine])


def test_a_file_of_each_lab(clone, errors):
    assert errors(clone, one_of_each_lab(clone)) == []


@pytest.mark.full
def test_every_file(clone, errors):
    assert errors(clone, [file for lab in clone.glob("labs/*") for file in files_of(lab)]) == []


@pytest.mark.parametrize("options", ["--through 02", "--through 03 --workshop 03"])
def test_a_handout(root, grade, git, scratch, errors, options):
    handout = scratch("clangd") / "handout"
    grade("handout", handout, *options.split())
    assert errors(handout, one_of_each_lab(handout)) == []
    for file in SETTINGS:
        assert (handout / file).read_text() == (root / file).read_text()
    assert "\n## Your editor" in (handout / "docs/student.md").read_text()
