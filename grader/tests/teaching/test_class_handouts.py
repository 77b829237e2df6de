# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Grading a class takes into account which hints a handout has withheld, and which solutions it has given out."""

import json
import re
import shutil

import pytest

from classroom import BOX, GOOD, OWN_BOX, TAKES_NULL, write


@pytest.fixture
def hand_out(git, grade, copy_course, teacher, tmp_path):
    """Returns a function that makes a handout of the real course, and copies its records into the small course."""

    def make_handout(*words):
        course = copy_course(tmp_path / "course")
        git(course, "init", "-q")
        git(course, "add", "-A")
        grade("handout", tmp_path / "mine", *words, course=course)
        shutil.copytree(course / "teacher", teacher, dirs_exist_ok=True)
        return tmp_path / "mine"

    return make_handout


@pytest.mark.parametrize("evening", ["01", "02"], ids=["with blanks", "complete"])
def test_the_reference_of_an_evening_needs_review(judge, hand_out, tmp_path, evening):
    handed = (hand_out("--through", evening, "--workshop", evening) / "labs" / BOX).read_text()
    filled_in = re.sub(r"not_implemented\(.*\);", "std::abort();", handed)
    assert (filled_in != handed) == (evening == "01")
    results = judge(write(tmp_path / "in", {"guest/box.hpp": filled_in, "own/box.hpp": OWN_BOX, "try/box.hpp": GOOD}))
    assert results.column("review") == {"guest": "given", "own": "", "try": ""}


@pytest.mark.parametrize("way", ["file", "option"])
def test_feedback_names_no_known_mistake_if_hints_are_withheld(judge, hand_out, teacher, tmp_path, way):
    """A known mistake is recognized by comparison with mutants, and the small course has none. So this test writes the
    mistake's description into the stored verdicts itself.
    """
    source = write(tmp_path / "in", {"a_101_5001_box.hpp": TAKES_NULL})
    record = next(judge(source, "--for", "canvas").folder.glob("records/cache/verdicts/*.json"))
    verdicts = json.loads(record.read_text())
    verdicts["judgement"]["run"]["labs"][0]["tasks"][0]["tests"][2]["misconception"] = "It takes null."
    write(record, json.dumps(verdicts))
    shutil.rmtree(record.parent.with_name("assessments"))
    feedback = judge(source).feedback()["101"]
    assert "It takes null." in feedback and "./grade hint" in feedback
    if way == "file":
        write(teacher / "assignments.ini", "withhold hints = 1a\n[one]\n1a = 15\n")
    else:
        hand_out("--through", "01", "--withhold", "hints")
    feedback = judge(source).feedback()["101"]
    assert "It takes null." not in feedback and "./grade hint" not in feedback
