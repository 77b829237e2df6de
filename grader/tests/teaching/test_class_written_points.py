# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The points for a written answer never change or get lost silently."""

import itertools
import shutil

import pytest

from classroom import OWN_BOX, QUESTIONS, ROOT, Results, csv_of, replace, write, zip_of

# data/class-0.4.0 holds the results of grading these files with version 0.4.0 and `--for canvas --drop 1a.03`.
OLDER_TERM = {"assignments.ini": "[one]\n1a = 30\nwritten = why.md, 10\n", "why.md": QUESTIONS}
OLDER_UPLOADS = {
    **{f"{who}_box.hpp": OWN_BOX for who in ("a_101_5001", "b_102_5002", "c_103_5003", "d_104_5004", "e_105_5005")},
    "a_101_6001_why.md": QUESTIONS + "\r\nÇa va.\r\n", "b_102_6002_essay.pdf": "%PDF", "c_103_6003_README.md": "Mine",
    "d_104_6004_essay.docx": zip_of({"word/document.xml": "<w/>"}), "e_105_6005_photo.jpg": "JFIF"}


@pytest.fixture
def blank(graded, essay, tmp_path):
    """The rows of decisions.csv after the first run."""
    source = write(tmp_path / "in", {f"a_{who}_5{who}_why.md": "So." for who in (101, 102, 103)})
    return graded(source, "--for", "canvas").table("decisions.csv")


@pytest.fixture
def results(graded, blank, tmp_path):
    """The results of three learners. The last one has no points yet."""
    source, first = tmp_path / "in", Results(tmp_path / "in-one")
    first.decide("101", written="10")
    first.decide("102", written="2.5", remark="Short")
    return graded(source)


@pytest.fixture
def again(graded, results, tmp_path):
    return lambda *words, status=0: graded(tmp_path / "in", *words, status=status)


@pytest.mark.parametrize("maximum, choice, grades", [
    ("20", "scale", {"101": "20", "102": "5"}), ("20", "keep", {"101": "10", "102": "2.5"}),
    ("7", "scale", {"101": "7", "102": "1.75"})])
def test_a_changed_maximum_asks_about_the_points(again, essay, maximum, choice, grades):
    replace(essay, "10", maximum)
    for words in ([], ["--publish"]):
        held = again(*words, status=1)
        assert "was given out of 10" in held.said and "--written-points scale" in held.said
        assert "tests are worth" not in held.said
        assert held.gradebook() == {"101": "10", "102": "2.5"}
        assert held.column("max") == {"101": "10", "102": "10", "103": maximum}
    assert "Add --publish" in again("--written-points", choice, status=2).said
    for _ in range(2):
        published = again("--publish", "--written-points", choice)
        assert published.gradebook() == grades and set(published.column("max").values()) == {maximum}


def test_kept_points_must_fit_a_lower_maximum(again, results, essay):
    replace(essay, "10", "5")
    assert "the maximum is 5" in again("--publish", "--written-points", "keep", status=2).said
    assert results.gradebook() == {"101": "10", "102": "2.5"}


def test_points_that_are_entered_anew_wait_and_are_not_scaled(again, results, essay):
    replace(essay, "10", "20")
    again(status=1)
    results.decide("102", written="6")
    results.decide("103", written="15")
    assert "(102): 2.5 -> 6 (" in again(status=1).said
    assert results.scores == {"101": "10", "102": "2.5", "103": "15"}
    assert again("--publish", "--written-points", "scale").gradebook() == {"101": "20", "102": "6", "103": "15"}


def test_a_gradebook_has_one_maximum(again, results, essay):
    replace(essay, "10", "20")
    said = again("--publish-only", "101", "--written-points", "scale", status=1).said
    assert "(101): its grade 20 is out of 20" in said
    assert [row["Patina one"] for row in results.table("canvas.csv")] == ["10", "2.5"]


def test_each_written_part_has_a_column(again, results, essay):
    write(essay.parent, {"more.md": "And?\n", "assignments.ini": essay.read_text() + "written = more.md, 5\n"})
    assert "in part 2, a written answer of 5 points is new" in again(status=1).said
    assert again("--publish").gradebook() == {}
    results.decide("101", **{"written 2": "6"})
    assert '"written 2", but the maximum is 5' in again(status=2).said
    results.decide("101", **{"written 2": "4"})
    results.decide("103", **{"written 2": "1"})
    assert again().gradebook() == {"101": "14"}
    assert "14 of 15 points.\n  Part 1: 10 of 10 points.\n  Part 2: 4 of 5" in results.report("101")


@pytest.mark.parametrize("choice, score", [("scale", "80"), ("keep", "8")])
@pytest.mark.parametrize("lines", ["why.md, 100", "why.md, 10\nwritten = more.md, 90"], ids=["maximum", "part"])
def test_a_changed_maximum_asks_about_a_score_too(again, results, essay, lines, choice, score):
    results.decide("103", score="8")
    again()
    write(essay.parent, {"more.md": "And?\n", "assignments.ini": f"[one]\nwritten = {lines}\n"})
    held = again("--publish", status=1)
    assert 'score "8" was given out of 10' in held.said and held.column("max")["103"] == "10"
    for _ in range(2):
        published = again("--publish", "--written-points", choice)
        assert (published.scores["103"], published.column("max")["103"]) == (score, "100")


def test_a_score_that_is_entered_anew_waits_and_is_not_scaled(again, results, essay):
    results.decide("103", score="8")
    again()
    replace(essay, "10", "100")
    results.decide("103", score="75")
    assert "(103): 8 -> 75 (" in again(status=1).said and results.scores["103"] == "8"
    assert again("--publish", "--written-points", "scale").scores["103"] == "75"


def test_points_stay_with_their_questions(graded, teacher, tmp_path):
    """Removes, restores and reorders the written questions in every way. The learner's answers have 1, 2 and 4 points,
    so the total shows which answers were counted.
    """
    points = {"a": 1, "b": 2, "c": 4}

    def ask(parts):
        write(teacher / "assignments.ini", "[one]\n" + "".join(f"written = {part}.md, 20\n" for part in parts))

    write(teacher, {f"{part}.md": f"Question {part}?\n" for part in points})
    source = write(tmp_path / "in", {"a_101_5001_a.md": "So."})
    ask("abc")
    graded(source).decide("101", **{"written": "1", "written 2": "2", "written 3": "4"})
    before = graded(source).scores
    for parts in (order for count in (2, 1, 3) for order in itertools.permutations(points, count)):
        ask(parts)
        now = {"101": str(sum(points[part] for part in parts))}
        assert graded(source, status=int(now != before)).scores == before
        before = graded(source, "--publish").scores
        assert before == now

    # Question a is removed, and questions b and c move to the files a.md and b.md. Then a question is corrected.
    write(teacher, {"a.md": "Question b?\n", "b.md": "Question c?\n"})
    ask("ab")
    results = graded(source, "--publish")
    assert results.scores == {"101": "6"} and 'b.md go into the column "written 3"' in results.said
    assert "Part a.md: 2 of 20 points.\n  Part b.md: 4 of 20" in results.report("101")
    write(teacher, {"a.md": "A better question b?\n"})
    assert graded(source).scores == {"101": "6"}


@pytest.fixture
def copy_with(results, blank):
    """Returns a function that writes a second grader's copy of decisions.csv, as a German Excel saves it. By default
    the copy starts from the rows in which nobody has points yet.
    """

    def save(file, rows=blank, **written):
        rows = [{**row, "written": written.get("of_" + row["id"], row["written"])} for row in rows]
        return write(file, csv_of(rows, "cp1252", ";"))

    return save


def test_two_graders_merge_their_copies(again, results, copy_with):
    copy = copy_with(results.folder / "decisions (1).csv", of_101="10", of_103="7,5")
    assert "(1).csv does not count" in again().said
    merged = again("--merge", copy)
    assert merged.gradebook() == again().gradebook() == {"101": "10", "102": "2.5", "103": "7.5"}
    assert "no longer has" not in merged.said and merged.column("remark")["102"] == "Short"

    conflict = again("--merge", copy_with(copy, of_102="3"), status=1)
    assert '(102): written is "2.5" in decisions.csv, and "3" in the copy' in conflict.said
    assert conflict.scores["102"] == "2.5"
    assert "has no decision" in again("--merge", copy_with(copy), status=2).said
    assert "There is no file" in again("--merge", copy.with_name("absent.csv"), status=2).said


@pytest.mark.parametrize("change", ["answer", "maximum"])
def test_points_of_an_outdated_copy_are_held(again, results, copy_with, essay, tmp_path, change):
    outdated = copy_with(tmp_path / "outdated.csv", of_103="7")
    if change == "answer":
        write(tmp_path / "in/a_103_5103_why.md", "Not so.")
        again()
    else:
        replace(essay, "10", "20")
        said = again("--publish", "--written-points", "scale").said
        assert "has the scaled points" in said and "--merge" not in said
    held = again("--merge", outdated, status=1)
    assert '(103): written "7" was given' in held.said and "103" not in held.gradebook()
    again("--publish", "--held", "drop")
    newer = copy_with(tmp_path / "new.csv", results.table("decisions.csv"), of_103="8")
    assert again("--merge", newer).gradebook()["103"] == "8"

    copy_with(results.folder / "decisions.csv")
    assert "103" not in again().gradebook()
    assert again("--merge", max(results.folder.glob("backups/*"))).gradebook()["103"] == "8"


def test_overwritten_decisions_are_kept_and_named(again, results, copy_with):
    copy_with(results.folder / "decisions.csv", of_101="9", of_103="7")
    said, backup = again().said, results.folder / "backups/decisions-1.csv"
    assert "no longer has: 3" in said and f'--merge "{backup}"' in said
    assert '(101): written was "10", and is now "9"' in said and '(102): remark was "Short"' in said
    assert "no longer has" not in again().said
    restored = again("--merge", backup, status=1)
    assert restored.gradebook() == {"101": "9", "102": "2.5", "103": "7"}
    assert restored.column("remark")["102"] == "Short"

    (results.folder / "decisions.csv").unlink()
    assert again().gradebook() == {}
    assert again("--merge", backup.with_name("decisions-2.csv")).gradebook() == {"101": "9", "102": "2.5", "103": "7"}


@pytest.fixture
def older(teacher, tmp_path):
    write(teacher, OLDER_TERM)
    write(tmp_path / "in", OLDER_UPLOADS)
    shutil.copytree(ROOT / "grader/tests/data/class-0.4.0", tmp_path / "in-one")
    return Results(ROOT / "grader/tests/data/class-0.4.0")


def test_results_of_0_4_0_open_whole(graded, older, tmp_path):
    results = graded(tmp_path / "in")
    for heading in set(older.table("results.csv")[0]) - {"note"}:
        assert results.column(heading) == older.column(heading)
    assert results.gradebook() == older.gradebook() == {"101": "37.5", "102": "34", "103": "30", "104": "35"}
    assert results.decisions() == older.decisions() and "no longer has" not in results.said
    assert results.report("101").split("\n\n")[0] == older.report("101").split("\n\n")[0]
    assert "you graded, for: b (102), d (104)\n" in results.said and "points of: c (103)\n" in results.said
    assert not (results.folder / "edited").exists()
    assert "Ça va." in results.card("101") and "Mine" in results.card("103") and "<img" in results.card("105")

    write(tmp_path / "in/b_102_6002_essay.pdf", "%PDF, but another")
    assert '(102): written "4" was given for another answer' in graded(tmp_path / "in", status=1).said


def test_no_grade_of_0_4_0_changes_unasked(graded, older, teacher, tmp_path):
    write(tmp_path / "in", {"a_101_6001_why.md": "Else", "b_LATE_102_7001_box.hpp": OWN_BOX,
                            "b_LATE_102_7002_essay.pdf": "%PDF, but another"})
    replace(teacher / "assignments.ini", ", 10", ", 20")
    for _ in range(2):
        results = graded(tmp_path / "in", status=1)
        assert results.gradebook() == older.gradebook() and results.said.count("answer has changed") == 2
        assert "Ça va." in results.card("101") and "Else" in results.card("101")


def test_decisions_of_0_4_0_are_kept_when_a_copy_replaces_them(graded, older, tmp_path):
    (tmp_path / "in-one/decisions.csv").unlink()
    assert '1a.03: decision was "drop"' in graded(tmp_path / "in", status=1).said
    results = graded(tmp_path / "in", "--merge", tmp_path / "in-one/backups/decisions-1.csv")
    assert results.gradebook() == older.gradebook() and results.column("remark") == older.column("remark")
