# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Moving pages loses nothing: an update from 0.3.0 to HEAD keeps the learner's edits."""

import shutil

import pytest
from course_files import BOX, ROOT, TASKS, append, edit
from releases import commit_of

CHAPTER, INDEX = "docs/01-ownership.md", "labs/01-ownership/README.md"
MESSAGES = "grader/report/messages"


@pytest.fixture
def old(git, scratch):
    """A clone that is at release 0.3.0, and whose remote `origin` is at today's HEAD."""
    home = scratch("moved-pages")
    git(home, "clone", "-q", "--bare", "--shared", ROOT, "course.git")
    git(home / "course.git", "update-ref", "refs/heads/today", git(ROOT, "rev-parse", "HEAD").strip())
    git(home / "course.git", "symbolic-ref", "HEAD", "refs/heads/today")
    git(home, "clone", "-qn", "--shared", "course.git", "old")
    git(home / "old", "reset", "-q", "--hard", commit_of("0.3.0"))
    return home / "old"


@pytest.fixture(params=["today", pytest.param("released", marks=pytest.mark.full)])
def old_grade(request, old, git, grade, run):
    """The grader that runs in the old clone. A real learner has the release's own grader, but that takes minutes to
    build. So only the variant marked `full` uses it, and the other variant uses today's grader.
    """
    if request.param == "released":
        return lambda *words, course: run(course / "grade", *words, cwd=course, env={"PATINA_ROOT": course})
    shutil.copytree(ROOT / MESSAGES, old / MESSAGES, dirs_exist_ok=True)
    git(old, "add", MESSAGES)
    return grade


def begin_work(course):
    """Replaces the first stub in every file, including stubs that have since become given code. Returns the edited
    files.
    """
    begun = [file for file in course.glob("labs/*/src/**/*.hpp") if '  not_implemented("' in file.read_text()]
    assert course / "labs" / BOX in begun
    for file in begun:
        edit(file, r'  not_implemented\("(?s:.*?)"\);', "  return my_own_work();")
    append(course / CHAPTER, "My note on the chapter.")
    edit(course / INDEX, r"^### 1a .*", r"\g<0>\n\nMy note on the task.")
    return begun


@pytest.mark.parametrize("kind", ["clone", "handout"])
def test_an_old_clone_or_its_handout_gets_the_book_and_keeps_its_edits(old, old_grade, grade, kind):
    mine, source = old, []
    if kind == "handout":
        mine, source = old.parent / "mine", [old.parent / "newer"]
        old_grade("handout", mine, "--through", "05", course=old)
        grade("handout", *source, "--through", "05")
    begun = begin_work(mine)
    chapter, index = (mine / CHAPTER).read_text(), (mine / INDEX).read_text()

    done = old_grade("update", *source, course=mine)

    assert [file for file in begun if "return my_own_work();" not in file.read_text()] == []
    assert (mine / CHAPTER).read_text() == chapter
    assert [backup.read_text() for backup in mine.glob(f".grader/backup/*/{INDEX}")] == [index]
    assert INDEX in done.stdout + done.stderr
    assert list(mine.glob("docs/0[1-5]-*.md")) == [mine / CHAPTER]
    assert [name for name, task in TASKS.items() if not (mine / task["chapter"]).is_file()] == []
    assert TASKS["1a"]["chapter"] in grade(course=mine).stdout
