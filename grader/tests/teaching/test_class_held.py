# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""A teacher's decision is held back if the work or the maximum that it refers to has changed. generated_term_test.cpp
tests the same rule with random sequences.
"""

import shutil

import pytest

from classroom import BROKEN, GOOD, QUESTIONS, ROOT, Results, csv_of, replace, write

TWO_PARTS = {"assignments.ini": "[one]\nwritten = why.md, 10\nwritten = draw.md, 10\n",
             "why.md": QUESTIONS, "draw.md": "Draw the heap.\n"}
ANSWERS = {f"a_{who}_5{who}_why.md": "So." for who in (101, 102, 103, 104)}

# This folder holds the results of grading ANSWERS with version 0.6.0 and `--for canvas`. The teacher gave learners 101
# and 102 points, and 102 also the score 0. The teacher then made the copy from-assistant.csv, and withdrew the score.
# Finally, learner 104 replaced their answer.
OLDER = ROOT / "grader/tests/data/class-0.6.0"


def filled_copy(results, file, **cells):
    """Writes a copy of decisions.csv with some cells filled in. For example, of_101={"score": "3"} is for learner 101.
    """
    return write(file, csv_of([{**row, **cells.get("of_" + row["id"], {})} for row in results.table("decisions.csv")]))


def points(first, second, **more):
    return {"written": str(first), "written 2": str(second), **more}


@pytest.fixture
def again(graded, teacher, tmp_path):
    write(teacher, TWO_PARTS)
    source = write(tmp_path / "in", ANSWERS)
    return lambda *words, status=0: graded(source, "--for", "canvas", *words, status=status)


@pytest.mark.parametrize("way, choice, total", [("merged", "drop", "46"), ("saved over", "confirm", "10")])
def test_a_score_for_older_code_is_held(again, teacher, tmp_path, way, choice, total):
    replace(teacher / "assignments.ini", "[one]", "[one]\n1a = 30")
    write(tmp_path / "in/a_101_6001_box.hpp", BROKEN)
    copy = filled_copy(again(), tmp_path / "copy.csv", of_101=points(8, 8, score="10", remark="Does not compile"))
    write(tmp_path / "in/a_101_6001_box.hpp", GOOD)
    results = again()
    if way == "saved over":
        shutil.copy(copy, results.folder / "decisions.csv")
    for words in (["--merge", copy] if way == "merged" else [], ["--publish"], ["--publish", "--written-points=keep"]):
        assert 'a (101): score "10" was given for another upload' in again(*words, status=1).said
        assert results.gradebook() == {} and results.column("review")["101"] == "held"
    assert "Merge first" in again("--merge", copy, "--publish", "--held", choice, status=2).said
    assert "Add --publish" in again("--held", choice, status=2).said
    assert again("--publish", "--held", choice).gradebook() == again().gradebook() == {"101": total}


@pytest.mark.parametrize("has_run", [False, True], ids=["only edited", "the assistant ran the command"])
def test_a_cell_that_the_assistant_has_cleared_is_listed(again, tmp_path, has_run):
    again().decide("102", score="0", remark="Looks copied")
    theirs = Results(shutil.copytree(again().folder, tmp_path / "theirs"))
    theirs.decide("102", score="", remark="")
    if has_run:
        again("-o", theirs.folder)
    merged = again("--merge", theirs.folder / "decisions.csv", status=1)
    for cell in ('score is "0"', 'remark is "Looks copied"'):
        assert f"a (102): {cell} in decisions.csv, and was cleared in the copy" in merged.said
    assert merged.scores["102"] == "0"


@pytest.mark.parametrize("way, total", [("undone", "17"), ("scaled", "26")])
def test_a_changed_maximum_holds_only_the_points_of_its_part(again, teacher, tmp_path, way, total):
    copy = filled_copy(again(), tmp_path / "copy.csv", of_101=points(8, 9, remark="Fine"))
    replace(teacher / "assignments.ini", "draw.md, 10", "draw.md, 20")
    again()
    held = again("--merge", copy, status=1)
    assert held.said.count("was given") == 1 and 'written 2 "9" was given out of 10' in held.said
    if way == "undone":
        write(teacher, TWO_PARTS)
    words = ["--publish", "--written-points", "scale"] if way == "scaled" else []
    results = again("--merge", copy, *words)
    assert results.gradebook() == {"101": total} and results.column("remark")["101"] == "Fine"


def test_a_score_is_held_when_the_points_of_a_task_change(again, teacher):
    replace(teacher / "assignments.ini", "[one]", "[one]\n1a = 30")
    results = again()
    results.decide("101", score="45")
    results.decide("102", score="0")
    again()
    replace(teacher / "assignments.ini", "1a = 30", "1a = 80")
    assert 'score "45" was given out of 50, and the maximum is now 100' in again("--publish", status=1).said
    assert (results.column("max")["101"], results.column("max")["102"]) == ("50", "100")
    assert again("--publish", "--written-points", "scale").gradebook() == {"101": "90", "102": "0"}


@pytest.mark.parametrize("cells, late", [({}, "yes"), ({"decision": "keep"}, "")], ids=["penalty", "refused"])
def test_a_score_that_is_typed_while_late_work_waits(again, tmp_path, cells, late):
    again().decide("101", score="18")
    again()
    (tmp_path / "in/a_101_5101_why.md").unlink()
    write(tmp_path / "in/a_LATE_101_6001_why.md", "Better.")
    again(status=1).decide("101", score="15", **cells)
    results = again("--publish-only", "101")
    assert (results.scores["101"], results.column("late")["101"]) == ("15", late)


def test_a_second_column_of_one_name_is_refused(again):
    replace(again().folder / "decisions.csv", "origin of file", "Written")
    assert 'two columns "written"' in again(status=2).said


@pytest.fixture
def older(again, tmp_path):
    shutil.copytree(OLDER, tmp_path / "in-one")
    write(tmp_path / "in/a_104_5104_why.md", "Not so.")
    return Results(OLDER)


def test_results_of_0_6_0_open_whole_and_take_a_copy(again, older):
    results = again()
    assert results.table("results.csv") == older.table("results.csv") and results.decisions() == older.decisions()
    assert all(results.report(who) == older.report(who) for who in older.scores)
    assert not (results.folder / "edited").exists() and "no longer has" not in results.said

    merged = again("--merge", OLDER / "from-assistant.csv", status=1)
    assert merged.gradebook() == {**older.gradebook(), "103": "13"} == {"101": "17.5", "102": "9", "103": "13"}
    assert "cannot check which uploads" in merged.said and 'again: 1\n  a (102): score "0"' in merged.said
    assert '(104): written is "1" in the copy, but the answer' in merged.said


def test_a_decision_of_0_6_0_is_about_its_published_row(again, older, tmp_path):
    write(tmp_path / "in", {"a_101_5101_why.md": "Else.", "a_103_5103_why.md": "Else."})
    held = again("--publish", "--merge", OLDER / "from-assistant.csv", status=1)
    assert held.gradebook() == older.gradebook() and "with a held decision: 2" in held.said
