# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The transcripts on the pages are what the commands print.

In a block that follows <!-- transcript: SETUP -->, each line `$ ./grade ...` is run. support/transcripts.py says what
may differ. The learner's files are starters, changed by the setup's steps, which "then" joins:

    starter                nothing
    solution 1a            the files of that task as in the solution
    mutant 1a-NAME         the same with that mutant's patch
    sed FILE EXPRESSION    one more edit
    reference              in this course and not in a copy, with --tree solutions
"""

import json
import re
import shutil

import pytest
from course_files import ROOT, TASKS, solve, without_progress
from transcripts import agrees, transcripts_under

# These commands are slow, so their transcripts are marked `full`. The stages `apps` and `solution` run the same code.
SLOW = r"^\$ \./grade (demo|run 0\d$)"


def blocks():
    for place, setup, block in transcripts_under(ROOT):
        yield pytest.param(setup, block, id=place, marks=[pytest.mark.full] if re.search(SLOW, block, re.M) else [])


@pytest.fixture(scope="module")
def set_up(copy_course, grade, run, need):
    course = copy_course(ROOT / "build/transcripts/course")

    def apply(setup):
        shutil.rmtree(course / ".grader", ignore_errors=True)
        for lab in ROOT.glob("labs/*/src"):
            shutil.rmtree(course / lab.relative_to(ROOT))
        grade("starter", "--write", course=course)
        for step in setup.split(" then "):
            kind, *words = step.split(" ", 2)
            assert kind in ("starter", "solution", "mutant", "sed")
            if kind in ("solution", "mutant"):
                solve(course, words[0][:2])
            if kind == "mutant":
                patch = (ROOT / "grader/mutants" / TASKS[words[0][:2]]["lab"] / f"{words[0]}.diff").read_text()
                run(need("git"), "apply", "-", input=re.sub(r"([ab])/solutions/", r"\1/labs/", patch), cwd=course,
                    env={"GIT_CEILING_DIRECTORIES": course.parent})
            if kind == "sed":
                run("sed", "-i", words[1], words[0], cwd=course)
        return course

    return apply


@pytest.mark.parametrize("setup, block", blocks())
def test_a_transcript(grade, set_up, setup, block):
    course, more = (ROOT, ["--tree", "solutions"]) if setup == "reference" else (set_up(setup), [])
    commands = re.findall(r"^\$ \./grade(.*)\n((?:(?!\$ ).*\n)*)", block, re.M)
    assert commands
    for words, shown in commands:
        printed = without_progress(grade(*words.split(), *more, course=course, status=None, merged=True).stdout)
        if not agrees(shown, printed):
            pytest.fail(f"The page differs from what ./grade{words} prints:\n{printed}", pytrace=False)


def test_no_transcript_is_overlooked():
    pages = [*ROOT.glob("*.md"), *(page for top in ("docs", "labs") for page in (ROOT / top).rglob("*.md"))]
    assert len(list(blocks())) == sum(len(re.findall(r"(?m)^ *<!-- transcript", page.read_text())) for page in pages)


def test_a_new_test_breaks_no_transcript(grade, set_up):
    course = set_up("mutant 1a-assign-leaks")
    manifest, source = course / "labs/01-ownership/lab.json", course / "labs/01-ownership/tests/1a/added.cpp"

    def reports():
        return [without_progress(grade(*words, course=course, status=None).stdout)
                for words in (["run", "1a"], ["run", "1a.09"], [])]

    before, original = reports(), manifest.read_text()
    lab = json.loads(original)
    lab["tests"].insert(1, {**lab["tests"][0], "id": "1a.99"})
    try:
        manifest.write_text(json.dumps(lab))
        source.write_text('#include <testkit/catch.hpp>\nTEST_CASE("1a.99 It is new", "[1a.99]") { CHECK(true); }\n')
        after = reports()
    finally:
        manifest.write_text(original)
        source.unlink()
    assert "It is new" in after[0]
    for shown, printed in zip(before, after):
        assert shown != printed and agrees(shown, printed), shown + printed


@pytest.mark.parametrize("shown, printed, is_alike", [
    ("  todo  1a Box: 32 of 32 tests; 25 to 60 min", "  todo  1a Box: 33 of 33 tests; 25 to 60 min", True),
    ("  todo  1a Box: 32 of 32 tests; 25 to 60 min", "  todo  1a Box: 31 of 32 tests; 25 to 60 min", False),
    ("  ok    1a Box     9/9   15/15", "  ok    1a Box   10/10   15/15", True),
    ("  ok    1a Box     9/9   15/15", "  ok    1a Box     9/9   14/15", False),
    ("01 Ownership  14.5/100", "01 Ownership  14.52/100", True),
    ("01 Ownership  100/100  bonus 20/20", "01 Ownership  100/100  bonus 30/30", False),
    ("  where  labs/01/tests/1a/box.cpp:35", "  where  labs/01/tests/1a/box.cpp:48", True),
    ("  where  labs/01/src/box.hpp:35", "  where  labs/01/src/box.hpp:48", False),
    ("  ok    1a.01  PASS  A Box", "  FAIL  1a.01  WRONG  A Box", False),
    ("  expected  1", "  expected  2", False),
])
def test_only_what_a_new_test_changes_may_differ(shown, printed, is_alike):
    assert agrees(shown, printed) == is_alike


@pytest.mark.full
def test_the_picture_of_a_failing_run(grade, run, set_up, pytestconfig):
    story = grade("show", "3a.50", "--text", course=set_up("mutant 3a-votes-whenever-asked"), status=None).stdout
    drawn = run("awk", "-f", ROOT / "docs/pictures/lanes.awk", input=story).stdout
    picture = ROOT / "docs/pictures/failing-run.svg"
    if pytestconfig.getoption("rewrite"):
        picture.write_text(drawn)
    assert drawn == picture.read_text(), "run this test with --rewrite"
