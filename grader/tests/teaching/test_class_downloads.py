# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Downloads, worksheets and gradebooks that do not fit each other lose no work, and overwrite no grade unannounced.
The assignments have no tasks, so nothing is compiled.
"""

import os
import shutil

import pytest
from classroom import attempt, csv_of, participant, write, zip_of

ADA = {"ada_101_5001_why.md": "Because."}


def test_numbered_files_of_one_attempt_all_count(graded, essay, tmp_path):
    files = {"ada_101_5001_part-1.md": "First.", "ada_101_5002_part-2.md": "Second.",
             "ada_101_5003_page.jpg": b"one", "ada_101_5004_page-2.jpg": b"two"}
    results = graded(write(tmp_path / "in", files), "--for", "canvas")
    assert "First." in results.card("101") and "Second." in results.card("101")
    assert results.linked("101") >= {b"one", b"two"}


def test_an_editors_file_makes_no_second_upload(graded, essay, tmp_path):
    source = write(tmp_path / "in", {"ada/why.md": "Because."})
    graded(source).decide("ada", why="8")
    write(source, {"ada/.why.md.swp": "x", "ada/~$why.docx": "x", "ada/why.md~": "x", "ada/.DS_Store": "x"})
    assert graded(source).scores == {"ada": "8"}


def test_refusing_a_late_attempt_counts_the_one_on_time(graded, essay, tmp_path):
    files = attempt("ada", "Ada", 1, {"why.md": "On time."}) | attempt("ada", "Ada", 3, {"why.md": "Too late."})
    source = write(tmp_path / "in", files)
    results = graded(source, "--for", "blackboard", "--due", "2026-10-02", status=1)
    results.decide("ada", upload=results.column("upload")["ada"], decision="ignore")
    assert graded(source).waiting == {"ada": "written"} and "On time." in results.card("ada")


def test_an_attempt_is_late_after_the_deadline_is_corrected(graded, essay, tmp_path):
    source = write(tmp_path / "in", attempt("ada", "Ada", 3, {"why.md": "Because."}))
    graded(source, "--for", "blackboard", "--due", "2026-11-02").decide("ada", why="8")
    results = graded(source, "--due", "2026-10-02", status=1)
    results.decide("ada", upload=results.column("upload")["ada"], decision="ignore")
    assert graded(source, status=1).waiting == {"ada": "late"}


@pytest.fixture
def moodle(graded, essay, tmp_path):
    """Grades a download with Ada's answer, and a worksheet that has this day for her submission."""

    def grade_download(answer, day, shown="Submitted for grading", status=0, grade=""):
        source = write(tmp_path / "in", {"Ada_11_assignsubmission_file/why.md": answer})
        row = participant(11, "Ada", shown, grade, top=10)
        row["Last modified (submission)"] = f"{day} October 2026, 9:30 AM"
        return graded(source, "--for", "moodle", "--worksheet", write(tmp_path / "sheet.csv", csv_of([row])),
                      status=status)

    grade_download("First.", 1).decide("11", why="8")
    assert grade_download("First.", 1).gradebook() == {"11": "8"}
    return grade_download


def test_a_new_worksheet_with_old_submissions_exports_nothing(moodle):
    assert moodle("First.", 2).waiting == {"11": "mismatch"}


def test_new_submissions_with_an_old_worksheet_need_review(moodle):
    first = moodle("First.", 1).column("upload")["11"]
    moodle("Second.", 1, status=1).decide("11", upload=first, decision="ignore")
    assert moodle("Second.", 1).waiting == {"11": "mismatch"}


def test_old_submissions_do_not_take_the_lateness_of_a_later_upload(moodle):
    late = "Submitted for grading - 2 days late"
    results = moodle("Second.", 3, late, status=1)
    results.decide("11", upload=results.column("upload")["11"], why="5", decision="accept")
    moodle("First.", 3, late, status=1)
    assert list(results.sheets()) == ["decisions-1.csv", "decisions-2.csv"]
    assert moodle("Second.", 3, late).gradebook() == {"11": "5"}


@pytest.fixture
def with_gradebook(graded, essay, tmp_path):
    """Ada has 8 points. Grades her again with a gradebook of Canvas that has this cell."""
    source = write(tmp_path / "in.zip", zip_of(ADA))
    graded(source, "--for", "canvas").decide("101", why="8")
    assert "The import overwrites" not in graded(source).said

    def grade_again(cell, top="10.00", other="", status=0):
        rows = [{"Student": "    Points Possible", "ID": "", "Lab 1: One (77)": top},
                {"Student": "Ada", "ID": "101", "Lab 1: One (77)": cell},
                {"Student": "Ben", "ID": "102", "Lab 1: One (77)": other}]
        return graded(source, "--roster", write(tmp_path / "book.csv", csv_of(rows)), status=status,
                      has_all_grades=False)

    return grade_again


def test_a_column_is_found_by_the_assignments_name(with_gradebook):
    results = with_gradebook("9.00", status=1)
    assert results.gradebook() == {} and 'from the column "Lab 1: One (77)"' in results.said
    assert "column is 5, but these grades are out of 10" in with_gradebook("", top="5.00").said


def test_an_excused_learner_stays_excused(with_gradebook):
    results = with_gradebook("EX")
    assert results.gradebook() == {} and 'has "EX", which stays' in results.said


def test_each_grade_that_an_import_replaces_is_named(with_gradebook, graded, tmp_path):
    results = with_gradebook("8.00")
    assert "will replace" not in results.said and "The import overwrites" not in results.said
    results.decide("101", why="7")
    with_gradebook("8.00")
    said = graded(tmp_path / "in.zip").said
    assert "will replace: 1." in said and "ada (101): 8.00 -> 7" in said and "The import overwrites" in said


def test_a_grade_that_was_cleared_on_the_platform_is_named(with_gradebook):
    assert "will replace" not in with_gradebook("").said
    results = with_gradebook("", other="6.00")
    assert "ada (101): no grade -> 8" in results.said
    results.decide("101", decision="wait")
    assert "the platform had 0.00" in with_gradebook("0.00").said and results.gradebook() == {}


def test_a_grade_is_held_back_whatever_the_learner_uploads(graded, essay, tmp_path):
    first = graded(write(tmp_path / "in.zip", zip_of(ADA))).decide("101", why="8", decision="wait")
    source = write(tmp_path / "in.zip", zip_of({"ada_101_6001_why.md": "Because."}))
    results = graded(source)
    assert results.waiting == {"101": "wait"} and "ada (101): decisions-1.csv, row 2." in results.said
    results.decide("101", upload=first, decision="")
    assert graded(source).scores == {"101": "8"}


def test_equal_penalties_of_two_graders_are_named(graded, essay, tmp_path):
    source = write(tmp_path / "in", ADA)
    results = graded(source, "--sheet", "bob")
    for sheet in results.sheets():
        results.decide("101", sheet, why="8", adjust="-2")
    assert "and counts once" in graded(source).said and results.scores == {"101": "6"}


def test_moodle_lists_only_the_grades_that_an_import_changes(moodle):
    assert "will replace" not in moodle("First.", 1, grade="8.00").said
    moodle("First.", 1, grade="8.00").decide("11", why="7")
    assert "will replace: 1." in moodle("First.", 1, grade="8.00").said


def test_a_gradebook_without_the_named_column_is_refused(with_gradebook, graded, tmp_path):
    with_gradebook("EX")
    assert "has no column" in graded(tmp_path / "in.zip", "--column", "Lab 9", status=2, has_all_grades=False).said


def test_an_older_gradebook_is_refused(with_gradebook, graded, tmp_path):
    with_gradebook("8.00")
    older = shutil.copy(tmp_path / "book.csv", tmp_path / "older.csv")
    os.utime(older, (1, 1))
    with_gradebook("9.00", status=1)
    assert "is older than" in graded(tmp_path / "in.zip", "--roster", older, status=2, has_all_grades=False).said


def test_what_an_older_copy_of_the_whole_folder_undoes_is_named(graded, essay, tmp_path):
    source = write(tmp_path / "in", ADA)
    graded(source).decide("101", why="8")
    results = graded(source, "--sheet", "bob")
    assert "decisions-1.csv, row 2 or decisions-bob.csv, row 2" in results.card("101")
    copy = shutil.copytree(results.folder, tmp_path / "at-home")
    results.decide("101", score="0")
    assert graded(source).scores == {"101": "0"}
    shutil.copytree(copy, results.folder, dirs_exist_ok=True)
    said = graded(source).said
    assert 'score in decisions-1.csv: "0" -> empty' in said and "ada (101): 0 -> 8" in said
    results.decide("101", score="0")
    assert 'score in decisions-1.csv: empty -> "0"' in graded(source).said


def test_a_zero_in_the_row_of_an_earlier_upload_is_a_step_to_take(graded, essay, tmp_path):
    first = graded(write(tmp_path / "in.zip", zip_of(ADA))).decide("101", why="8")
    source = write(tmp_path / "in.zip", zip_of({"ada_LATE_101_6001_why.md": "Because."}))
    graded(source, status=1).decide("101", decision="accept")
    graded(source).decide("101", upload=first, score="0")
    results = graded(source)
    assert "and not from decisions-1.csv, row 2 (score 0)" in results.said.split("What to do next")[1]
    results.decide("101", upload=first, decision="ignore")
    assert "No learner waits" in graded(source).said


def test_an_appeal_is_kept_when_a_spreadsheet_has_dropped_zeros(graded, essay, tmp_path):
    source = write(tmp_path / "in", attempt("00123", "Ada", 1, {"why.md": "Because."}))
    graded(source, "--for", "blackboard", "--due", "2026-10-02").decide("00123", why="8")
    book = write(tmp_path / "book.csv", csv_of([{"Username": "123", "one [Total Pts: 10 Score] |77": "10"}]))
    assert graded(source, "--roster", book, status=1, has_all_grades=False).gradebook() == {}


@pytest.mark.parametrize("cells, told", [({"adjust": "-0.1"}, "is in points"), ({"adjust": "10%"}, "is a bonus"),
                                         ({"adjust": "-2", "score": "9"}, "so the grade is 7"),
                                         ({"score": "7"}, "is below the 8 points")])
def test_an_entry_that_may_be_a_slip_is_named_in_every_run(graded, essay, tmp_path, cells, told):
    source = write(tmp_path / "in", ADA)
    graded(source).decide("101", why="8", **cells)
    assert told in graded(source).said and told in graded(source).said
