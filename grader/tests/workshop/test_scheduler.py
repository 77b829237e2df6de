# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Tests ./grade step without a browser. course/test_scheduler_game.py tests it in browsers, and course/test_stepper.py
tests it on mutants.
"""

import gzip
import json
import re

import pytest
from course_files import ROOT
from scheduler import BUGS, PUZZLES, STEP, schedules_of, view_of
from stepper import stepper

PAGE = ROOT / "grader/workshop/scheduler"


@pytest.fixture(scope="module")
def step(run):
    return lambda *words, **options: run(*STEP, *words, cwd=ROOT, env={"PATINA_ROOT": ROOT}, merged=True, **options)


@pytest.fixture(scope="module")
def exported(step, tmp_path_factory):
    folder = tmp_path_factory.mktemp("export") / "new folder"
    step("--export", folder)
    return folder


@pytest.fixture(scope="module")
def graphs(exported):
    return json.loads((exported / "graphs.json").read_text())


def test_each_level_has_its_bug_and_needs_a_choice(graphs):
    for (graph, *_), bug in zip(graphs, BUGS, strict=True):
        ends = {"".join(moves): end for moves, end in schedules_of(graph)}
        assert set(ends.values()) == {"passed", bug}
        # `plain` has the schedules in which every load reads the newest value. In sorted order, its first and last
        # schedule run each thread for as long as possible. Those two are too easy to find, so neither may expose the
        # bug.
        plain = sorted(moves for moves in ends if moves.isalpha())
        assert ends[plain[0]] == ends[plain[-1]] == "passed"


def chance_to_win(graph, weight_of, state=-1):
    """The probability that a player who picks each move at random finds the bug. `offers` are the moves that are
    possible in a state, and weight_of(offer, offers) gives the relative probability of picking one of them.
    """
    offers = graph["states"][state]["offers"]
    if not offers:
        return float(graph["states"][state]["end"] != "passed")
    weights = [weight_of(offer, offers) for offer in offers]
    chances = [chance_to_win(graph, weight_of, offer["to"]) for offer in offers]
    return sum(weight * chance for weight, chance in zip(weights, chances)) / sum(weights)


def can_win_by_turns(graph, state=-1, last_thread=None):
    """Can a player find the bug just by alternating the threads while both can move? Either thread may begin, and each
    load may see any value.
    """
    offers = graph["states"][state]["offers"]
    if not offers:
        return graph["states"][state]["end"] != "passed"
    turn = [offer for offer in offers if offer["thread"] != last_thread] or offers
    return any(can_win_by_turns(graph, offer["to"], offer["thread"]) for offer in turn)


RANDOM_PLAYERS = {
    "any move": lambda offer, offers: 1,
    "a thread, then its outcome": lambda offer, offers: 1 / sum(each["thread"] == offer["thread"] for each in offers),
}


@pytest.mark.parametrize("level", PUZZLES)
def test_neither_luck_nor_alternation_wins_a_puzzle(graphs, level, record_property):
    for name, weight_of in RANDOM_PLAYERS.items():
        chance = chance_to_win(graphs[level][0], weight_of)
        record_property(name, f"{chance:.2%}")
        assert 0 < chance < 0.03
    assert not can_win_by_turns(graphs[level][0])


def test_luck_and_alternation_do_win_the_first_level(graphs):
    assert [chance_to_win(graphs[1][0], weight_of) for weight_of in RANDOM_PLAYERS.values()] == [0.5, 0.5]
    assert can_win_by_turns(graphs[1][0])


def test_the_links_of_version_0_5_still_win(graphs):
    scripts = ["abab", "abab", "abab", "ababab", "ababab", "ab", "aabba", "bbbaaab", "aabb1b"]
    for script, (graph, *_), bug in zip(scripts, graphs, BUGS):
        assert (re.findall(r"[ab]\d*", script), bug) in schedules_of(graph)


def test_no_schedule_of_fixed_code_fails_and_the_explorer_agrees(graphs, run):
    for _, fixed in graphs[1:]:
        assert {end for _, end in schedules_of(fixed)} == {"passed"}
    verdicts = run(ROOT / "build/plain/scheduler_levels", "explore").stdout.splitlines()
    assert verdicts[:1] + verdicts[1::2] == [f"{level} 0 {bug}" for level, bug in enumerate(BUGS)]
    assert verdicts[2::2] == [f"{level} 1 safe" for level in range(1, len(BUGS))]


def test_the_download_is_small_and_has_no_line_of_the_reference(exported, graphs, record_property):
    size = sum(len(gzip.compress(file.read_bytes())) for file in exported.iterdir())
    record_property("bytes", size)
    assert size <= 200_000
    shown = {line.strip() for level in graphs for graph in level for code in graph["code"] for line in code["lines"]}
    reference = {line.strip() for file in (ROOT / "solutions").rglob("*.hpp") for line in file.read_text().splitlines()}
    assert shown & reference == {"}"}
    assert str(ROOT) not in json.dumps(graphs)


def test_both_languages_have_the_same_sentences_and_hints():
    english, chinese = (json.loads((PAGE / f"{language}.json").read_text()) for language in ("en", "zh"))
    assert list(english) == list(chinese)
    for key, sentence in english.items():
        assert set(re.findall(r"\{\d\}", sentence)) == set(re.findall(r"\{\d\}", chinese[key])), key
    for hints in json.loads((PAGE / "hints.json").read_text()).values():
        assert {level: len(texts) for level, texts in hints.items()} == {str(level): 3 for level in range(1, len(BUGS))}


def test_a_second_export_changes_only_what_it_must(step, exported):
    (exported / "mine.txt").write_text("mine")
    (exported / "old.js").write_text("of an earlier version")
    with (exported / ".scheduler-files").open("a") as listed:
        listed.write("old.js\n")
    (exported / "main.js").write_text("damaged")
    written = (exported / "graphs.json").stat().st_mtime_ns
    step("--export", exported)
    assert (exported / "mine.txt").exists() and not (exported / "old.js").exists()
    assert (exported / "main.js").read_text() == (PAGE / "main.js").read_text()
    assert (exported / "graphs.json").stat().st_mtime_ns == written


def test_an_export_leaves_other_folders_and_files_alone(step, tmp_path):
    (tmp_path / "index.html").write_text("mine")
    for target in (tmp_path, tmp_path / "index.html"):
        assert "stays as it is" in step("--export", target, status=2).stdout
    assert [file.read_text() for file in tmp_path.iterdir()] == ["mine"]


@pytest.mark.parametrize("words, advice", [
    (["2a.h06"], "hidden test"),
    (["2a.h06", "--tree", "solutions"], "hidden test"),
    (["2a"], "Try: ./grade step 2a.01"),
    (["1a.01"], "./grade debug 1a.01"),
    (["3j.05"], "./grade play 03 step 3j.05"),
    (["3a.43"], "./grade show 3a.43"),
    (["2a.my9"], "2a.my9"),
    (["2a.01", "--export", "game"], "takes no test"),
    *((["2a.01", schedule], "not a schedule") for schedule in
      ["abab", "weak; 0x1", "weak; 16x1;", "weak; 0x99999 1x99999;", "weak; 0x1; x", "sim; call 1; seed 1",
       "weak; 0x1;\n", "weak;" + " 0x1" * 20000 + ";"]),
], ids=lambda value: str(value)[:30])
def test_what_cannot_be_stepped_through_is_refused_with_advice(step, words, advice):
    assert advice in step(*words, status=2).stdout


def test_a_passing_test_opens_at_its_start_and_runs_to_its_end():
    with stepper(*STEP, "2a.01", "--tree", "solutions") as page:
        script = "1:weak:"
        assert view_of(page) == view_of(page, script)
        assert view_of(page)["threads"][0]["stack"][0].startswith("solutions/02-concurrency/src/patina/arc_block.hpp:")
        assert "strong" in [value["name"] for value in view_of(page)["values"]]
        while offers := view_of(page, script)["offers"]:
            script += offers[-1]["move"]
        assert view_of(page, script)["end"] == "passed"
        for request in ["", "2 weak; a", "1 weak; z", "1 strong; a", "1 weak; a\nnext"]:
            assert page.view(request) == "{}"
        assert "Copyright" not in page.send("/solutions/02-concurrency/src/patina/arc_block.hpp")
