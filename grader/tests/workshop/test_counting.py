# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Lab 02's workshop in its handout: a first draft of Arc's reference counting, the races in that draft, the lock, and
the command take-home.
"""

import html
import re
import shutil

import pytest
from course_files import LABS, ROOT, copy_into
from rooms import PROGRAM, WORK

LAB = LABS["02-concurrency"]
SOURCES = "02-concurrency/src/patina"
SLIDES = (ROOT / "grader/workshop/talks/02/slides.html").read_text()
STUB, FIRST_DRAFT = map(html.unescape, re.findall(r"<(?:del|ins) [^>]*><code>([^<]*)", SLIDES))

DRAFT = {
    "add_owner": FIRST_DRAFT + " if (seen > count_max) count_overflowed();",
    "drop_owner": "const Count seen = strong.load(); strong.store(seen - 1); if (seen == 1) last_owner_dropped();",
    "drop_weak": "const Count seen = weak.load(); weak.store(seen - 1); if (seen == 1) nobody_left();",
    "add_weak": "weak.store(weak.load() + 1);",
    "try_add_owner": "const Count seen = strong.load(); if (seen != 0) strong.store(seen + 1); return seen != 0;",
}
COUNTING = {
    "add_owner": "if (strong.fetch_add(1) > count_max) count_overflowed();",
    "drop_owner": "if (strong.fetch_sub(1) == 1) last_owner_dropped();",
    "drop_weak": "if (weak.fetch_sub(1) == 1) nobody_left();",
    "add_weak": "weak.fetch_add(1);",
    "try_add_owner": """Count seen = strong.load();
                        while (seen != 0 && !strong.compare_exchange_weak(seen, seen + 1)) {}
                        return seen != 0;""",
}
SPIN_LOCK = {
    "try_lock": "std::uint32_t seen = free; return word_.compare_exchange_strong(seen, locked);",
    "lock_contended": "while (!try_lock()) rt::spin_hint();",
    "unlock": "word_.store(free);",
}
SLEEPING_LOCK = SPIN_LOCK | {
    "lock_contended": "while (!try_lock()) rt::park(word_, locked);",
    "unlock": "word_.store(free); rt::unpark_one(word_);",
}

# The explorer builds these sentences from parts, so none of its sources contains them whole. For that reason
# labs/02-concurrency/zh.json names this file as the source of their English text.
SENTENCES = [
    ({"try_add_owner": "if (strong.load() == 0) return false; strong.fetch_add(1); return true;"}, "2a.15",
     ["thread {0} uses a cell that was destroyed"]),
    ({"drop_weak": "if (weak.fetch_sub(1) == 1) nobody_left(); static_cast<void>(weak.load());"}, "2a.32",
     ["thread {0} uses an atomic that was destroyed"]),
    ({"drop_owner": "if (strong.fetch_sub(1, rt::memory_order_relaxed) == 1) last_owner_dropped();"}, "2a.14",
     ["thread {0} destroys an atomic, and nothing orders that after the last use of it by thread {1}"]),
    ({"unlock": "word_.store(free, rt::memory_order_relaxed); rt::unpark_one(word_);"}, "2b.01",
     ["thread {0} reads a cell that thread {1} wrote, and nothing orders one before the other"]),
    ({"unlock": ""}, "2b.02",
     ["no thread can go on: thread {0} waits for thread {1} to end; {2}",
      "thread {0} waits (parked) on atomic {1}; {2}", "thread {0} waits (parked) on atomic {1}",
      "waits for thread {0} to end", "waits (parked) on atomic {0}"]),
    ({"unlock": "word_.store(free);"}, "2b.01", []),
]


@pytest.fixture(scope="module")
def evening(grade, scratch):
    folder = scratch(f"{WORK.name}/counting") / "evening"
    grade("handout", folder, "--through", "02", "--workshop", "02")
    return folder


@pytest.fixture
def type_with(evening, grade):
    """Returns a function that replaces stubs by the given function bodies, runs a ./grade command, and returns its
    output.
    """

    def write_and_type(bodies, *words, status=1):
        for name in ("arc_block.hpp", "raw_mutex.hpp"):
            starter = (evening / "grader/starters" / SOURCES / name).read_text()
            text = re.sub(r"( (\w+)\(\) noexcept.*\n) *not_implemented.*",
                          lambda stub: stub[1] + bodies[stub[2]] if stub[2] in bodies else stub[0], starter)
            (evening / "labs" / SOURCES / name).write_text(text)
        return grade(*words, course=evening, status=status).stdout

    return write_and_type


def english_in(report):
    """Returns the lines of a Chinese report that contain English. Ignores commands, paths, code, and the sources of
    rules.
    """
    prose = re.sub(r"\./grade .*?  |\./grade .*|\S+/\S+|\b(?:arc|lock|sync)\.\S+.*|`.*?`", "", report)
    return re.findall(r".*\b(?:the|and|of|that|with|for|thread|atomic|expected)\b.*", prose)


def test_guests_write_the_counting_and_the_lock_and_see_no_word_on_how(evening):
    texts = {file.name: file.read_text() for file in (evening / "labs" / SOURCES).iterdir()}
    stubs = {name for text in texts.values() for name in re.findall(r"(\w+)\(.*{\n *not_implemented\(", text)}
    assert stubs == {*COUNTING, *SPIN_LOCK}
    assert STUB in texts["arc_block.hpp"]
    assert not re.findall("fetch_add|fetch_sub|2a-looks-again|2a-upgrade-checks", texts["arc_block.hpp"])
    assert not re.findall(r"\.exchange|2b-forgets-other-sleepers", texts["raw_mutex.hpp"])


@pytest.mark.parametrize("name, is_english", [("README.md", True), ("README.zh-CN.md", False)])
def test_the_readme_has_the_tests_the_contracts_and_the_card(name, is_english, evening):
    entries = dict(re.findall(r"[-|] `(.*?)`(?::| \|) (.*)", (evening / name).read_text()))
    terms = re.findall("<dt>(.*?)<dd>", (ROOT / "grader/workshop/talks/02/card.html").read_text())
    assert set(entries) == {*LAB["workshop"], *LAB["workshop_bonus"], *COUNTING, *SPIN_LOCK, *terms}
    assert {text.isascii() for text in entries.values()} == {is_english}


@pytest.mark.full
def test_the_hints_of_the_path_are_translated(grade, evening):
    for test in (*LAB["workshop"], *LAB["workshop_bonus"]):
        assert not english_in(grade("hint", test, "--seen", "--lang", "zh", course=evening).stdout), test
    for test in ("2a.32", "2a.15", "2b.01", "2b.32") * 3:
        assert not english_in(grade("hint", test, "--lang", "zh", course=evening).stdout), test


@pytest.mark.full
def test_next_prints_each_contract_when_its_function_is_due(type_with):
    written = {}
    while len(written) < len(DRAFT):
        due = re.search(r"not_implemented in .*\n\n  (\w+)\n    \w", type_with(written, "next"))[1]
        assert due not in written
        written[due] = DRAFT[due]


@pytest.mark.full
@pytest.mark.parametrize("racy, test", [
    (DRAFT, "2a.32"), (["add_owner"], "2a.32"), (["drop_owner"], "2a.01"),
    (["drop_weak"], "2a.16"), (["add_weak"], "2a.33"), (["try_add_owner"], "2a.33"),
])
def test_load_and_store_in_any_function_lead_to_the_stepper(racy, test, type_with):
    bodies = COUNTING | {name: DRAFT[name] for name in racy}
    report = type_with(bodies, "next")
    assert report.startswith(f"FAIL {test}") and "Now your Arc" not in report
    assert report.split("\n\n")[-2].startswith(f"    ./grade step {test} '")
    chinese = type_with(bodies, "next", "--lang", "zh")
    assert f"./grade step {test}" in chinese and not english_in(chinese)


@pytest.mark.full
def test_the_drawing_of_a_race_has_the_values_and_the_guests_lines(type_with, evening):
    type_with(COUNTING | {"add_owner": DRAFT["add_owner"]}, "show", "2a.32", status=None)
    table = re.search(r"(?s)<table>.*</table>", (evening / ".grader/show/2a.32.html").read_text())[0]
    assert "<code>const Count seen = strong.load();</code> <small>arc_block.hpp:" in table and "labs/" not in table
    assert re.search(r'class="event[^>]*>load atomic 1 \(strong\) = 2<', table)


@pytest.mark.full
@pytest.mark.parametrize("mistake, test, sentences", SENTENCES)
def test_the_explorers_findings_are_translated(mistake, test, sentences, type_with):
    bodies = COUNTING | SLEEPING_LOCK | mistake
    report = " ".join(type_with(bodies, "run", test).split())
    for sentence in sentences:
        assert re.search(".*".join(map(re.escape, re.split(r"{\d}", sentence))), report)
    assert not english_in(type_with(bodies, "run", test, "--lang", "zh"))


@pytest.mark.full
def test_the_lock_comes_after_the_finale_and_fails_nobody(type_with):
    type_with(DRAFT, "next")
    assert re.match(r"(?s)9 of 9.*Now your Arc.*Are you early", type_with(COUNTING, "next", status=0))
    assert re.match(r"(?s)todo 2b.01.*try_lock\n.*9 of 9.*0 of 6", type_with(COUNTING, "next", status=0))
    assert re.match(r"(?s)FAIL 2b.32.*9 of 9.*5 of 6", type_with(COUNTING | SPIN_LOCK, "next", status=0))
    assert re.match(r"(?s)9 of 9.*6 of 6.*Now your Arc", type_with(COUNTING | SLEEPING_LOCK, "next", status=0))
    assert type_with(DRAFT | SLEEPING_LOCK, "next").startswith("FAIL 2a.32")


@pytest.mark.parametrize("bodies, more", [(COUNTING, set()), (COUNTING | SPIN_LOCK, {"raw_mutex.hpp"})])
def test_the_lock_goes_home_only_if_it_was_begun(bodies, more, type_with, evening, run, tmp_path):
    type_with(bodies, "list", status=0)
    copy_into(tmp_path, "labs/02-concurrency/lab.json")
    for lab in ("01-ownership", "02-concurrency"):
        copy_into(tmp_path, f"solutions/{lab}/src")
    run(PROGRAM, "take-home", tmp_path, env={"PATINA_ROOT": evening})
    assert {file.name for file in (tmp_path / "labs" / SOURCES).iterdir()} == {"arc.hpp", "arc_block.hpp", *more}


@pytest.mark.full
def test_at_home_next_first_says_once_that_the_contracts_were_simplified(type_with, evening, grade, git, run):
    type_with(COUNTING, "list", status=0)
    clone = evening.parent / "clone"
    shutil.rmtree(clone, ignore_errors=True)
    git(evening.parent, "clone", "-q", ROOT, clone)
    run(PROGRAM, "take-home", clone, env={"PATINA_ROOT": evening})
    first, second = (grade("next", "02", course=clone, status=1).stdout for _ in range(2))
    assert "contracts were simplified" in first.splitlines()[0] and "FAIL 2a.22" in first
    assert second.startswith("FAIL 2a.22")
