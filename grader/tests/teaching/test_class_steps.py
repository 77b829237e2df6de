# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Each run of `class` tells the teacher what to do next: at the end of its output, and at the top of index.html."""

import html
import re
from urllib.parse import unquote

import pytest
from classroom import stamp_in, write


def steps_on_page(results):
    """The text and the link of each entry in the page's first section."""
    heading, section = results.page().split("<h2>")[1].split("</h2>")
    assert heading == "What to do next"
    return {html.unescape(text): link for link, text in re.findall(r'<li>(?:<a href="(.*?)">)?(.*?)<', section)}


def steps_on_terminal(results):
    return re.findall(r"^  (.*)", results.said.split("\nWhat to do next\n")[1], re.M)


def test_each_step_names_its_learner_sheet_and_row_and_links_to_the_work(graded, two_parts, tmp_path):
    names = {"101": "done", "102": "differs", "103": "scored", "104": "typed", "105": "zoë#1 & <b>"}
    first = {f"{name}_{who}_5{who}_essay.md": "So." for who, name in names.items() if who != "104"}
    results = graded(write(tmp_path / "in", first | {"typed_104_text.html": "First."}), "--sheet", "bob")
    results.decide("101", why="8", how="6")
    results.decide("102", score="3")
    results.decide("102", "decisions-bob.csv", score="4")
    results.decide("103", score="0")
    results.decide("105", why="1")
    results = graded(write(tmp_path / "in", {"scored_103_6103_essay-1.md": "Mine.", "typed_104_text.html": "Second.",
                                             "late_LATE_106_6106_essay.md": "Sorry."}), status=1)
    assert results.waiting == {"102": "conflict", "103": "new-upload", "104": "which-upload", "105": "written",
                               "106": "late"}
    steps = steps_on_page(results)
    assert list(steps) == steps_on_terminal(results) and len(steps) == 5
    for text, link in steps.items():
        who = re.search(r"\((\d+)\): ", text)[1]
        rows = [results.table(sheet)[int(row) - 2] for sheet, row in re.findall(r"(decisions\S+), row (\d+)", text)]
        assert {row["id"] for row in rows} == {who} and stamp_in(rows[0]) == results.column("upload")[who]
        file, _, anchor = link.partition("#")
        assert f"({who})" in (results.folder / unquote(file)).read_text()
        assert f'id="{anchor}"' in results.card(who) if who == "105" else file.startswith("reports/")


def test_the_terminal_shortens_a_long_list_of_answers_and_the_page_does_not(graded, essay, tmp_path):
    source = write(tmp_path / "in", {f"{number:02}/why.md": "So." for number in range(12)})
    results = graded(source)
    steps = list(steps_on_page(results))
    assert steps == [f"{number:02}: decisions-1.csv, row {number + 2} (why.md)." for number in range(12)]
    assert steps_on_terminal(results) == [*steps[:10], "and 2 more; index.html lists all learners"]
    for who in results.waiting:
        results.decide(who, why="5")
    assert graded(source).said.endswith("What to do next\nNo learner waits for you.\n")
    assert steps_on_page(results) == {}


def test_the_table_has_the_maxima_and_no_note_on_an_ordinary_answer(graded, two_parts, tmp_path):
    results = graded(write(tmp_path / "in", {"ada_101_5001_essay.md": "So."}))
    maxima = re.findall(r'<th scope="col">([^<]*)<br><small>of (\d+)<', results.page())
    assert maxima == [("Grade", "20"), ("why.md", "10"), ("how.md", "10")] and results.column("note") == {"101": ""}
    assert not {"hints", "pending"} & set(results.table("results.csv")[0])


@pytest.mark.parametrize("words", ["--publish", "--publish-only 101", "--held confirm", "--merge copy.csv",
                                   "--written-points scale", "--reviewed 101"])
def test_an_unknown_option_changes_nothing(graded, essay, tmp_path, words):
    results = graded(write(tmp_path / "in", {"ada_101_5001_why.md": "So."}), *words.split(), status=2)
    assert words.split()[0] in results.said and not results.folder.exists()
