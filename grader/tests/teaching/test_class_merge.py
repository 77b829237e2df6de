# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""--merge takes what a second grader has entered for this assignment, and nothing else."""

import shutil

import pytest

from classroom import Results, csv_of, replace, write

CELLS = [("score", "0"), ("remark", "Looks copied"), ("decision", "keep"), ("written", "1")]


@pytest.fixture
def again(graded, essay, tmp_path):
    source = write(tmp_path / "in", {f"a_{who}_5{who}_why.md": "So." for who in (101, 102, 103)})
    return lambda *words, **options: graded(source, *words, **options)


def copy_of(results, folder, is_of_0_5_0=False):
    write(folder / "decisions.csv", csv_of(results.decisions() if is_of_0_5_0 else results.table("decisions.csv")))
    return Results(folder)


def cell_of(results, who, heading):
    return next(row[heading] for row in results.table("decisions.csv") if row["id"] == who)


@pytest.mark.parametrize("way", ["run", "no run", "0.5.0"])
@pytest.mark.parametrize("heading, text", CELLS)
def test_a_withdrawn_decision_stays_withdrawn(again, tmp_path, heading, text, way):
    again().decide("102", **{heading: text})
    results = again()
    copy = copy_of(results, tmp_path / "copy", way == "0.5.0")
    results.decide("102", **{heading: ""})
    if way != "no run":
        again()
    copy.decide("103", written="9")
    merged = again("--merge", copy.folder / "decisions.csv")
    assert cell_of(merged, "102", heading) == "" and merged.scores["103"] == "9"
    assert f'not taken again: 1\n  a (102): {heading} "{text}"' in merged.said

    later = copy_of(results, tmp_path / "later")
    later.decide("102", **{heading: text})
    assert cell_of(again("--merge", later.folder / "decisions.csv"), "102", heading) == text


def test_a_cell_that_only_the_teacher_has_changed_is_no_conflict(again, tmp_path):
    again().decide("101", written="5")
    results = again()
    copy = copy_of(results, tmp_path / "copy")
    results.decide("101", written="7")
    copy.decide("102", written="2")
    assert again("--merge", copy.folder / "decisions.csv").scores == {"101": "7", "102": "2", "103": ""}
    results.decide("102", written="")
    assert again("--merge", copy.folder / "decisions.csv").scores == {"101": "7", "102": "", "103": ""}


def test_the_second_grader_may_run_the_command_too(again, tmp_path):
    again().decide("102", written="8", score="0")
    results = again()
    copy = Results(shutil.copytree(results.folder, tmp_path / "theirs"))
    results.decide("102", score="")
    again()
    for points in ("3", "4"):
        copy.decide("103", written=points)
        again("-o", copy.folder)
    assert again("--merge", copy.folder / "decisions.csv").scores == {"101": "", "102": "8", "103": "4"}


def test_a_copy_merges_into_the_backup_of_what_it_has_overwritten(again, tmp_path):
    results = again()
    copy = copy_of(results, tmp_path / "copy")
    results.decide("101", written="5")
    again()
    copy.decide("102", written="2")
    shutil.copy(copy.folder / "decisions.csv", results.folder)
    again()
    shutil.copy(results.folder / "decisions.csv", copy.folder)
    shutil.copy(results.folder / "backups/decisions-1.csv", results.folder / "decisions.csv")
    assert again("--merge", copy.folder / "decisions.csv").scores == {"101": "5", "102": "2", "103": ""}


def test_the_file_of_another_assignment_is_refused(again, essay, tmp_path):
    write(essay, essay.read_text() + "[two]\nwritten = why.md, 10\n")
    results, other = again(), again(name="two")
    other.decide("101", written="3")
    sent = copy_of(other, tmp_path / "sent").folder / "decisions.csv"
    assert "belongs to the results of two" in again("--merge", sent, status=2).said
    copy_of(other, other.folder, is_of_0_5_0=True)
    assert "of another assignment" in again("--merge", other.folder / "decisions.csv", status=2).said
    shutil.copy(sent, results.folder)
    assert "belongs to the results of two" in again(status=2).said
    assert set(results.scores.values()) == {""}


def test_a_score_out_of_an_earlier_maximum_is_held(again, essay, tmp_path):
    write(essay.parent, {"more.md": "And?\n"})
    copy = copy_of(again(), tmp_path / "copy")
    copy.decide("101", score="8")
    copy.decide("102", written="6")
    replace(essay, "10\n", "10\nwritten = more.md, 90\n")
    again()
    merged = again("--merge", copy.folder / "decisions.csv", status=1)
    assert '(101): score "8" was given out of 10, and the maximum is now 100' in merged.said
    assert merged.scores["101"] == "" and cell_of(merged, "102", "written") == "6"


def test_a_test_that_counts_again_is_not_dropped_by_a_copy(judge, tmp_path):
    source = write(tmp_path / "in", {"a/notes.md": "", "b/notes.md": ""})
    results = judge(source, "--drop", "1a.03")
    copy = copy_of(results, tmp_path / "copy")
    results.decide("1a.03", decision="")
    copy.decide("a", score="5")
    merged = judge(source, "--merge", copy.folder / "decisions.csv")
    assert merged.scores["a"] == "5" and "Dropped tests" not in merged.said
