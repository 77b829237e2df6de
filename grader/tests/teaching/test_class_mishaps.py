# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Old copies, old downloads, changed assignments and other mishaps of a term give no wrong grade. Nearly all tests
use an assignment without tasks, so nothing is compiled.
"""

import os
import shutil
import stat

import pytest
from classroom import OWN_BOX, csv_of, fill, participant, replace, write, zip_of

ADA = {"ada_101_5001_why.md": "Because.", "ada_101_5002_how.md": "So."}
BEN = {"ben_102_5003_why.md": "It must.", "ben_102_5004_how.md": "Thus."}
NEWER_ADA = {"ada_101_6001_why.md": "On second thought.", "ada_101_6002_how.md": "Otherwise."}
LATE_ADA = {name.replace("ada_", "ada_LATE_"): text for name, text in NEWER_ADA.items()}
GRADES = {"101": "14", "102": "9"}


@pytest.fixture
def canvas(graded, two_parts, tmp_path):
    def grade_download(files, *words, **options):
        return graded(write(tmp_path / "in.zip", zip_of(files)), "--for", "canvas", *words, **options)

    return grade_download


@pytest.fixture
def results(canvas):
    """Ada and Ben have their GRADES."""
    results = canvas(ADA | BEN)
    results.decide("101", why="8", how="6")
    results.decide("102", why="4", how="5")
    assert canvas(ADA | BEN).gradebook() == GRADES
    return results


@pytest.fixture
def moodle(graded, two_parts, tmp_path):
    """Grades a download that has only Ada's upload, with a worksheet in which her row has these cells."""

    def grade_download(status=0, shown="Submitted for grading", **cells):
        source = write(tmp_path / "in", {"Ada_11_assignsubmission_file/essay.md": "Because."})
        sheet = write(tmp_path / "sheet.csv", csv_of([participant(11, "Ada", shown, top=20, **cells)]))
        return graded(source, "--for", "moodle", "--worksheet", sheet, status=status, has_all_grades=False)

    return grade_download


def test_a_withdrawn_zero_does_not_come_back_with_an_assistants_sheet(canvas, results):
    results.decide("101", score="0", remark="Copied")
    assert canvas(ADA | BEN, "--sheet", "bob").gradebook() == {"101": "0", "102": "9"}
    at_home = results.sheets()
    results.decide("101", score="", remark="")
    assert canvas(ADA | BEN).gradebook() == GRADES
    write(results.folder / "decisions-bob.csv", at_home["decisions-bob.csv"])
    results.decide("102", "decisions-bob.csv", adjust="+1")
    assert canvas(ADA | BEN).gradebook() == {"101": "14", "102": "10"}

    copy = write(results.folder / "decisions-1 (2).csv", at_home["decisions-1.csv"])
    assert "is a copy of decisions-1.csv" in canvas(ADA | BEN, status=2).said and results.scores["101"] == "14"

    # A copy that is saved over its own sheet counts. The run names the grade, and a backup undoes the change.
    copy.rename(results.folder / "decisions-1.csv")
    assert "Grades that have changed: 1\n  ada (101): 14 -> 0 (score 0)" in canvas(ADA | BEN).said
    shutil.copy(sorted(results.folder.glob("backups/*/decisions-1.csv"))[-2], results.folder)
    assert canvas(ADA | BEN).gradebook() == {"101": "14", "102": "10"}


def test_a_cell_that_an_older_copy_has_cleared_is_named(canvas, results):
    shutil.copy(results.folder / "backups/1/decisions-1.csv", results.folder)
    said = canvas(ADA | BEN).said
    assert "Cells that were changed or cleared: 4." in said and "may still show 14." in said
    assert 'ada (101): why.md in decisions-1.csv: "8" -> empty' in said and results.gradebook() == {}


def test_a_deleted_sheet_is_named_and_its_backup_counts_again(canvas, results):
    (results.folder / "decisions-1.csv").unlink()
    assert "changed or cleared: 4." in canvas(ADA | BEN).said and list(results.sheets()) == ["decisions-2.csv"]
    shutil.copy(results.folder / "backups/2/decisions-1.csv", results.folder)
    assert canvas(ADA | BEN).gradebook() == GRADES


def test_the_sheet_of_another_assignment_is_refused(canvas, results, two_parts):
    write(two_parts, two_parts.read_text() + two_parts.read_text().replace("[one]", "[two]"))
    shutil.copy(results.folder / "decisions-1.csv", canvas(ADA | BEN, name="two").folder)
    assert "belongs to another assignment" in canvas(ADA | BEN, name="two", status=2).said


def test_two_graders_who_differ_are_both_named(canvas, results):
    canvas(ADA | BEN, "--sheet", "bob")
    results.decide("101", "decisions-bob.csv", why="7", remark="Terse.")
    results.decide("102", "decisions-bob.csv", why="4,0")
    said = canvas(ADA | BEN, status=1).said
    assert "why.md is 7 in decisions-bob.csv, row 2; why.md is 8 in decisions-1.csv, row 2." in said
    assert results.gradebook() == {"102": "9"}
    results.decide("101", why="", remark="Right.")
    assert canvas(ADA | BEN).gradebook() == {"101": "13", "102": "9"} and "Right.\nTerse." in results.report("101")


def test_an_older_download_does_not_replace_a_newer_answer(canvas, results):
    assert "ada (101): decisions-2.csv, row 2 (why.md, how.md)" in canvas(NEWER_ADA | BEN).said
    assert "second thought" in results.card("101") and results.gradebook() == {"102": "9"}
    results.decide("101", why="10", how="9")
    assert canvas(NEWER_ADA | BEN).gradebook() == {"101": "19", "102": "9"}
    assert canvas(ADA | BEN, status=1).waiting == {"101": "which-upload"} and results.gradebook() == {"102": "9"}
    assert canvas(NEWER_ADA | BEN).gradebook() == {"101": "19", "102": "9"}


def test_ignoring_a_later_upload_keeps_the_accepted_one(canvas):
    results = canvas(LATE_ADA, status=1)
    results.decide("101", why="8", how="6", decision="accept")
    assert canvas(LATE_ADA).gradebook() == {"101": "14"}
    later = {"ada_LATE_101_7001_why.md": "Much later."}
    canvas(later, status=1).decide("101", decision="ignore")
    assert "Another upload counts." in canvas(later).said and results.gradebook() == {"101": "14"}


def test_clearing_a_zero_does_not_count_the_points_of_the_copied_upload(canvas, results):
    copied = results.decide("101", score="0")
    assert canvas(NEWER_ADA | BEN, status=1).waiting == {"101": "new-upload"}
    results.decide("101", upload=copied, score="")
    assert canvas(NEWER_ADA | BEN).waiting == {"101": "written"} and results.gradebook() == {"102": "9"}
    results.decide("101", why="3", how="2")
    assert canvas(NEWER_ADA | BEN).gradebook() == {"101": "5", "102": "9"}


def test_a_column_is_never_read_on_two_scales(canvas, results, two_parts):
    replace(two_parts, "why.md, 10", "why.md, 20")
    results.decide("102", why="11")
    assert 'its heading should now be "why.md (of 20)"' in canvas(ADA | BEN, status=2).said
    assert results.gradebook() == GRADES
    results.decide("101", why="16")
    replace(results.folder / "decisions-1.csv", "why.md (of 10)", "why.md (of 20)")
    assert canvas(ADA | BEN).gradebook() == {"101": "22", "102": "16"} and results.column("max")["101"] == "30"


def test_a_score_is_never_read_on_another_scale(canvas, results, two_parts):
    results.decide("101", score="20")
    replace(two_parts, "how.md, 10\n", "how.md, 10\nwritten = what.md, 20\n")
    write(two_parts.with_name("what.md"), "What?")
    assert 'its heading should now be "score (of 40)"' in canvas(ADA | BEN, status=2).said
    results.decide("101", score="")
    assert set(canvas(ADA | BEN).waiting) == set(GRADES)
    results.decide("101", what="20")
    assert canvas(ADA | BEN).gradebook() == {"101": "34"}


def test_a_first_grade_is_not_for_a_replaced_upload(canvas):
    canvas(ADA).decide("101", why="8", how="6")
    results = canvas(NEWER_ADA)
    assert results.gradebook() == {} and 'why.md "8" in decisions-1.csv, row 2 is for another answer' in results.said


def test_a_learner_who_has_left_blocks_nothing(canvas, results):
    results.decide("101", how="7")
    assert "missing from this download: 1" in canvas(ADA).said and results.gradebook() == {"101": "15"}
    assert results.scores == {"101": "15", "102": "9"} and set(results.feedback()) == {"101"}
    results.decide("102", how="")
    assert "No learner waits for you." in canvas(ADA).said and results.gradebook() == {"101": "15"}


def test_the_summary_names_exactly_the_grades_that_have_changed(canvas):
    results = canvas(ADA | BEN)
    results.decide("101", why="10", how="9")
    assert "changed:" not in canvas(ADA | BEN).said
    results.decide("101", why="2")
    results.decide("102", why="4", how="5")
    said = canvas(ADA | BEN).said
    assert "Grades that have changed: 1\n  ada (101): 19 -> 11 (" in said and "ada (101): 19 -&gt; 11" in results.page()
    assert "changed:" not in canvas(ADA | BEN).said

    # The fall is also named if the learner has had no grade in between.
    canvas(NEWER_ADA | BEN).decide("101", why="1", how="1")
    assert "Grades that have changed: 1\n  ada (101): 11 -> 2 (" in canvas(NEWER_ADA | BEN).said


def test_a_grade_that_was_raised_in_moodle_stays(moodle):
    results = moodle()
    results.decide("11", why="8", how="6", decision="accept")
    assert moodle().gradebook() == moodle(grade="14.00").gradebook() == {"11": "14"}
    assert "the platform has 17.00, and these results have 14" in moodle(grade="17.00", status=1).said
    assert results.gradebook() == results.feedback() == {}
    results.decide("11", score="17")
    assert moodle(grade="17.00").gradebook() == {"11": "17"}


def test_a_grade_that_was_raised_in_canvas_stays(canvas, results, tmp_path):
    book = write(tmp_path / "book.csv", "Student,ID,Patina one (77)\nPoints Possible,,20\nA,101,17.00\nB,102,9.00\n")
    results.decide("102", how="6")
    canvas(ADA | BEN, "--roster", book, status=1, has_all_grades=False)
    assert results.gradebook() == {"102": "10"} and set(results.feedback()) == {"102"}


def test_a_penalty_does_not_outlive_an_extension(canvas):
    results = canvas(LATE_ADA, status=1)
    late = results.decide("101", why="8", how="6", decision="accept", adjust="-50%")
    assert canvas(LATE_ADA).gradebook() == {"101": "7"}
    assert canvas(NEWER_ADA, status=1).gradebook() == {}
    results.decide("101", upload=late, decision="ignore")
    assert canvas(NEWER_ADA).gradebook() == {"101": "14"} and "late" not in results.report("101")


def test_corrected_tests_reach_a_learner_with_a_penalty(judge, tmp_path):
    source = write(tmp_path / "in", {"ada_LATE_101_5001_box.hpp": OWN_BOX})
    judge(source, status=1).decide("101", decision="accept", adjust="-10%")
    assert judge(source).scores == {"101": "9"}
    assert judge(source, "--drop", "1a.03").scores == {"101": "13.5"}


@pytest.mark.parametrize("words", [[], ["--for", "canvas"]], ids=["remembered", "named"])
def test_a_changed_name_unpacked_over_the_old_folder_is_one_learner(graded, results, tmp_path, words):
    source = write(tmp_path / "in", ADA | BEN | {name.replace("ada", "adaking"): text for name, text in ADA.items()})
    assert graded(source, *words).scores == results.gradebook() == GRADES
    assert list(results.sheets()) == ["decisions-1.csv"]


def test_a_change_to_one_part_keeps_the_points_of_the_other(canvas, results):
    download = {"ada_101_6001_why-1.md": "Because.", "ada_101_6002_how-1.md": "Otherwise."} | BEN
    assert "ada (101): decisions-2.csv, row 2 (how.md)." in canvas(download).said
    results.decide("101", how="10")
    assert canvas(download).gradebook() == {"101": "18", "102": "9"}


def test_a_column_or_a_file_that_is_not_read_is_named(canvas, results):
    rows = results.table("decisions-1.csv")
    write(results.folder, {"decisions-1.csv": csv_of([{**row, "Bob's points": "3"} for row in rows]),
                           "from-bob.csv": csv_of([fill(row, why="1") for row in rows]), "decisions-1.xlsx": "PK"})
    for _ in range(2):
        said = canvas(ADA | BEN).said
        assert 'column 11, "Bob\'s points", is filled in' in said and results.gradebook() == GRADES
        assert "from-bob.csv is not read" in said and "decisions-1.xlsx is not read" in said


def test_late_work_in_the_first_download_waits(canvas):
    canvas(LATE_ADA, status=1).decide("101", why="8", how="6")
    results = canvas(LATE_ADA, status=1)
    assert results.waiting == {"101": "late"} and results.gradebook() == results.feedback() == {}


def test_a_draft_in_moodle_gets_no_grade(moodle, graded, tmp_path):
    results = moodle(shown="Draft (not submitted)")
    results.decide("11", why="8", how="6")
    assert moodle(shown="Draft (not submitted)").waiting == {"11": "draft"} and results.gradebook() == {}
    for words in ([], ["--for", "moodle"]):
        other = tmp_path / "other"
        assert "Download grading worksheet" in graded(tmp_path / "in", *words, "-o", other, into=other, status=2).said


def test_a_rehearsals_learner_does_not_reach_the_gradebook(canvas):
    canvas(ADA).decide("101", why="8", how="6")
    assert canvas(ADA).gradebook() == {"101": "14"}
    results = canvas(BEN)
    results.decide("102", why="4", how="5")
    assert canvas(BEN).gradebook() == {"102": "9"} and set(results.feedback()) == {"102"}


def test_only_their_owner_can_read_the_results(canvas, request):
    before = os.umask(0o002)
    request.addfinalizer(lambda: os.umask(before))
    folder = canvas(ADA | BEN, "--sheet", "bob").folder
    assert [path for path in (folder, *folder.rglob("*")) if path.stat().st_mode & (stat.S_IRWXG | stat.S_IRWXO)] == []
    folder.chmod(0o755)
    assert stat.S_IMODE(canvas(ADA | BEN).folder.stat().st_mode) == 0o700
