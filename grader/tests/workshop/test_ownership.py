# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Lab 01's workshop in its handout: the first draft, each mistake that the host's page lists, the finale and the bonus.
"""

import html
import re
import shutil

import pytest
from course_files import LABS, ROOT
from rooms import WORK
from test_counting import english_in

LAB = LABS["01-ownership"]
SOURCES = "01-ownership/src/patina"
SLIDES = (ROOT / "grader/workshop/talks/01/slides.html").read_text()
STUB, FIRST_LINE = map(html.unescape, re.findall(r"<(?:del|ins) [^>]*><code>([^<]*)", SLIDES))

# Each stub is identified by a part of its not_implemented message. BOX and RC map these parts to correct bodies.
STAR, CONST_STAR = "give access to the value", "give const access to the value"
ARROW, CONST_ARROW = "give access to a member", "give const access to a member"
MOVE, UPCAST, DESTROY = "out of `other`", "derived type", '"destroy the value'
BOX = {STAR: "return *live();", CONST_STAR: "return *live();", ARROW: "return live();", CONST_ARROW: "return live();",
       MOVE: "pointer_ = other.take(where);", UPCAST: "pointer_ = other.take(where);", DESTROY: "delete pointer_;"}
RC = {
    "drop_owner": "if (--strong == 0) last_owner_dropped();",
    "drop_weak": "if (--weak == 0) nobody_left();",
    "give write access": "return counts_->strong == 1 && counts_->weak == 1 ? live() : nullptr;",
    "the sole owner, by": """if (counts_->strong > 1) *this = make(*live());
                             else if (counts_->weak > 1) *this = make(std::move(*live()));
                             return *live();""",
}
MISTAKES = [
    ("1a.02", {DESTROY: ""}),
    ("1a.07", {MOVE: "pointer_ = other.pointer_;"}),
    ("1a.08", {STAR: FIRST_LINE}),
    ("1a.08", {MOVE: "pointer_ = other.pointer_; other.pointer_ = nullptr;"}),
    ("1a.20", {CONST_STAR: FIRST_LINE}),
    ("1a.20", {UPCAST: "pointer_ = other.pointer_; other.pointer_ = nullptr;"}),
    ("1a.07", {MOVE: "pointer_ = take(where);"}),
    ("1a.26", {DESTROY: "if (pointer_ != nullptr) pointer_->~T();"}),
    ("1a.07", {DESTROY: "delete live();"}),
]


@pytest.fixture(scope="module")
def evening(grade, scratch):
    folder = scratch(f"{WORK.name}/ownership") / "evening"
    grade("handout", folder, "--through", "01", "--workshop", "01")
    return folder


@pytest.fixture
def type_with(evening, grade):
    """Returns a function that replaces stubs by the given function bodies, runs a ./grade command, and returns its
    output.
    """

    def write_and_type(bodies, *words, status=1):
        for name in ("box.hpp", "rc.hpp"):
            starter = (evening / "grader/starters" / SOURCES / name).read_text()
            text = re.sub(r'not_implemented\(".*', lambda stub: next(
                (body for part, body in bodies.items() if part in stub[0]), stub[0]), starter)
            (evening / "labs" / SOURCES / name).write_text(text)
        return grade(*words, course=evening, status=status, merged=True).stdout

    return write_and_type


def test_guests_write_seven_bodies_and_the_bonus_and_the_talk_shows_none(evening):
    stubs = {file.name: count for file in (evening / "grader/starters" / SOURCES).iterdir()
             if (count := file.read_text().count('not_implemented("'))}
    assert stubs == {"box.hpp": len(BOX), "rc.hpp": len(RC)}
    assert STUB in (evening / "grader/starters" / SOURCES / "box.hpp").read_text()
    assert [body for body in BOX.values() if body in html.unescape(SLIDES)] == []


@pytest.mark.parametrize("name, is_english", [("README.md", True), ("README.zh-CN.md", False)])
def test_the_readme_has_the_tests_and_the_contracts(name, is_english, evening):
    entries = dict(re.findall(r"[-|] `(.*?)`(?::| \|) (.*)", (evening / name).read_text()))
    functions = [part.split()[1] for part in LAB["workshop_parts"] + LAB["workshop_bonus_parts"]]
    assert set(entries) >= {*LAB["workshop"], *LAB["workshop_bonus"], *functions, "live()"}
    assert {text.isascii() for text in entries.values()} == {is_english}


def test_the_hosts_page_has_a_row_for_each_mistake():
    page = (ROOT / "docs/workshop-ownership.md").read_text()
    assert sorted(re.findall(r"^\| `(1a\.\d\d)` \|", page, re.M)) == sorted(test for test, _ in MISTAKES)


@pytest.mark.full
def test_next_prints_each_contract_when_its_function_is_due(type_with):
    written, due = {}, []
    for _ in range(len(BOX) + len(RC)):
        report = type_with(written, "next", status=None)
        if "not_implemented in" not in report:  # `next` showed the finale in place of a stub, so run it again
            report = type_with(written, "next", status=None)
        place, number, function = re.search(r"not_implemented in (\S+):(\d+)\n\n  (\S+)\n    \w", report).groups()
        stub = (WORK / "ownership/evening" / place).read_text().splitlines()[int(number) - 1]
        written |= {part: body for part, body in (BOX | RC).items() if part in stub}
        due.append(function)
    assert due[:2] == ["operator*", "~Box"]
    assert set(due) == {part.split()[1] for part in LAB["workshop_parts"] + LAB["workshop_bonus_parts"]}
    assert re.match(r"(?s)11 of 11.*8 of 8", type_with(written, "next", status=0))


@pytest.mark.full
@pytest.mark.parametrize("test, mistake", MISTAKES)
def test_a_mistake_first_fails_the_test_of_its_row(test, mistake, type_with):
    report = type_with(BOX | mistake, "next")
    chinese = type_with(BOX | mistake, "next", "--lang", "zh")
    assert re.search(r"^FAIL (\S+)", report, re.M)[1] == test
    # Three things are not translated: a rule's source, the actual value in a check, and other programs' output.
    assert not english_in(re.sub(r"(\bown\.\S+|  实际|但它是|    \|).*", "", chinese))


@pytest.mark.full
def test_the_hints_of_the_path_are_translated(grade, evening):
    for test in ("1a.01", "1a.07", "1a.12", "1b.03", "1b.13", "1b.08") * 3:
        hint = grade("hint", test, "--lang", "zh", course=evening).stdout
        assert not english_in(re.sub(r"\bown\.\S+.*", "", hint)), test


@pytest.mark.full
def test_the_finale_runs_on_the_guests_box_while_the_bonus_is_open(type_with, evening):
    assert "box.hpp" in type_with({}, "play", "01", "cats", "box-leak")
    shutil.rmtree(evening / ".grader", ignore_errors=True)  # an earlier test may have seen the finale with this code
    assert re.findall(r"cats (box-\S+)", type_with(BOX, "next", status=0)) == [
        "box-leak", "box-double-free", "box-moved", "box-dangling"]
    for name, printed in (("box-leak", "Tom is destroyed"), ("box-moved", "assertion failed: a Box"),
                          ("box-dangling", "Kit says meow"), ("borrow", "assertion failed: a Borrow")):
        assert printed in type_with(BOX, "play", "01", "cats", name, status=None)
    assert "destroyed" not in type_with(BOX | {DESTROY: ""}, "play", "01", "cats", "box-leak", status=0)
