# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""grader/carry/carry.py keeps the mutants and alternates working after an edit of the reference."""

import itertools
import re
import sys

import pytest
from course_files import BOX, copy_into, edit
from merging import merge
from patches import applied, note_of

SOLUTION = f"solutions/{BOX}"
FAULT = f"[leak]\nfault_file = {SOLUTION}\nfault_edit = s/delete pointer_;//\n"


@pytest.fixture
def course(git, tmp_path):
    """A git repository with lab 01's reference, its mutants, alternates and hostile submissions, and one stage's
    planted fault.
    """
    copy_into(tmp_path, "grader/carry", *(f"{top}/01-ownership" for top in (
        "solutions", "grader/mutants", "grader/alternates", "grader/abuse")))
    (tmp_path / "grader/tests/stages/table").mkdir(parents=True)
    (tmp_path / "grader/tests/stages/table/course.ini").write_text(FAULT)
    for words in (["init"], ["add", "."], ["commit", "-m", "Base"]):
        git(tmp_path, *words)
    return tmp_path


@pytest.fixture
def carry(course, run):
    return lambda base="HEAD", status=0: run(sys.executable, course / "grader/carry/carry.py", base, status=status,
                                             merged=True).stdout


def variants_in(course):
    """For each patch of box.hpp: its note, and the text of the file after the patch is applied."""
    patches = {path.relative_to(course): path.read_text() for path in course.glob("grader/[am]*/**/*.diff")}
    box = {SOLUTION: (course / SOLUTION).read_text()}
    return {path: (note_of(text), applied(text, box)) for path, text in patches.items() if f"a/{SOLUTION}" in text}


def test_a_rename_reaches_every_patch_and_alternate(course, carry, git):
    def renamed(text):
        return re.sub(r"(?m)^((?:(?!//).)*)", lambda code: re.sub(r"\bpointer_\b", "value_", code[0]), text)

    before = variants_in(course)
    (course / SOLUTION).write_text(renamed((course / SOLUTION).read_text()))
    assert any(texts is None for _, texts in variants_in(course).values())
    printed = carry(status=1)
    assert "Conflicts: 0." in printed and "the planted fault [leak]" in printed
    assert variants_in(course) == {path: (note, {SOLUTION: renamed(texts[SOLUTION])})
                                   for path, (note, texts) in before.items()}
    carried = git(course, "diff")
    assert "Carried over: 0. Conflicts: 0." in carry(status=1) and git(course, "diff") == carried


def test_a_patch_of_an_edited_line_is_listed_and_stays(course, carry):
    patch = course / "grader/mutants/01-ownership/1a-assign-leaks.diff"
    text = patch.read_text()
    line = "std::swap(pointer_, taken.pointer_);"
    edit(course / SOLUTION, re.escape(line), "std::swap(taken.pointer_, pointer_);")
    conflicts = re.findall(r"(?m)^conflict +(\S+):", carry(status=1))
    assert str(patch.relative_to(course)) in conflicts and patch.read_text() == text
    assert all(re.search(rf"(?m)^- +{re.escape(line)}", (course / name).read_text()) for name in conflicts)


def test_a_whole_file_gets_new_given_code_and_keeps_its_own_solution(course, carry):
    alternate = course / "grader/alternates/01-ownership/1a-moved-flag/src/patina/box.hpp"
    text = alternate.read_text()
    edit(course / SOLUTION, r"^    return \*this;", r"    // A new comment.\n\g<0>")
    carry()
    assert alternate.read_text() == text
    edit(course / SOLUTION, r"^namespace patina \{\n", r"\g<0>constexpr int given = 1;\n")
    carry()
    assert alternate.read_text() == text.replace("namespace patina {", "namespace patina {\nconstexpr int given = 1;")


def test_a_whole_file_follows_a_rename_whatever_its_comments_say(course, carry):
    (course / SOLUTION).write_text((course / SOLUTION).read_text().replace("pointer_", "value_"))
    assert "Conflicts: 0." in carry(status=1)
    assert "value_" in (course / "grader/alternates/01-ownership/1a-moved-flag/src/patina/box.hpp").read_text()


def test_an_unknown_commit_is_refused(carry):
    assert 'no commit "nowhere"' in carry("nowhere", status=2)


def test_changes_conflict_only_on_the_same_line():
    """Each side of the merge replaces or deletes one line. The test tries every combination."""
    base = [f"step({number});\n" for number in range(4)]

    def changes_of(side):
        texts = [f"step(1{side});\n", f"step(2{side});\nstep(3{side});\n", ""]
        return [{number: text} for number in range(len(base)) for text in texts]

    def changed(changes):
        return "".join(changes.get(number, line) for number, line in enumerate(base))

    for ours, theirs in itertools.product(changes_of(1), changes_of(2)):
        is_conflict = ours.keys() == theirs.keys() and ours != theirs
        assert merge(changed({}), changed(ours), changed(theirs)) == (None if is_conflict else changed(ours | theirs))
