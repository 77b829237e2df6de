# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Tests that `class` reads rosters, decisions and worksheets in the formats in which people really save them. Nobody
hands in code, so nothing is compiled.
"""

import csv
import io
import re

import pytest

from classroom import write

CANVAS = {"falkfinn_48101_text.html": "", "émondgil_48102_text.html": ""}
MOODLE = {f"{who}_assignsubmission_file/notes.md": "" for who in ("Finn Falk_48101", "Hana OHolt_48102")}
SHEET = ("Identifier,Full name,Status,Grade,Maximum grade,Grade can be changed,Last modified (grade)\n"
         "Participant 48101,Finn Falk,Submitted,,15.00,Yes,-\nParticipant 48102,Hana O'Holt,Submitted,,15.00,Yes,-\n")


def untidy(text):
    """Rewrites a CSV text with a title, two rows of headings, capitals, extra spaces, semicolons, and ids like 48101.0.
    """
    head, *rows = csv.reader(io.StringIO(re.sub(r"\b(4810\d)\b", r"\1.0", text)))
    rows = [["Systems, spring"], [], ["Who", "", "What"], [cell.upper() for cell in head], *rows]
    return "".join("; ".join(f'"{cell}\u00a0"' for cell in row) + "\r\n" for row in rows)


@pytest.mark.parametrize("uploads, roster, absent", [
    (CANVAS, 'Name\n"Falk, Finn"\nGil Émond\n"Lund, Lea"\n', "Lund, Lea"),
    (CANVAS, "48107\n48101\n48102\n", "48107"), (CANVAS, "Matrikel\n48107\n48101\n48102\n", "48107"),
    (CANVAS, untidy("Student,ID,Section\nPoints Possible,,\nF,48101,S\nG,48102,S\nL,48107,S\n"), "L (48107)"),
    (MOODLE, "First name,Last name,ID number\nFinn,Falk,007\nHana,O'Holt,008\nFinn,June,009\n", "Finn June"),
    (CANVAS, "Section,ID,Student\n,,Points Possible\nS,48101,F\nS,48102,G\nS,48107,L\n", "L (48107)"),
    (CANVAS, "Gruppe,Matrikel,Wer\nS,48101,F\nS,48102,G\nS,48107,L\n", "L (48107)")],
    ids=["names", "no heading", "unknown heading", "untidy", "moodle", "reordered", "reordered and unknown"])
def test_a_roster_names_who_is_absent(judge, tmp_path, uploads, roster, absent):
    said = judge(write(tmp_path / "in", uploads), "--roster", write(tmp_path / "roster.csv", roster)).said
    assert f"nothing: 1\n  {absent}\n" in said


def test_a_roster_of_another_class_is_refused(judge, tmp_path):
    roster = write(tmp_path / "roster.csv", "ID\n7\n8\n")
    assert "matches no submission" in judge(write(tmp_path / "in", CANVAS), "--roster", roster, status=2).said


def test_untidy_decisions_count_and_keep_their_title(judge, tmp_path):
    text = untidy("submission,id,decision,score,remark,key\n,48101,,7,,\n")
    file = write(tmp_path / "in-1a/decisions.csv", text)
    for _ in range(2):
        assert judge(write(tmp_path / "in", CANVAS)).scores == {"48101": "7", "48102": ""}
    assert "Systems, spring" in file.read_text()


def test_a_worksheet_with_moved_columns_is_refused(judge, tmp_path):
    sheet = write(tmp_path / "sheet.csv", "".join(",".join(row.split(",")[::-1]) + "\n" for row in SHEET.splitlines()))
    refused = judge(write(tmp_path / "in", MOODLE), "--for", "moodle", "--worksheet", sheet, status=2)
    assert "Moodle's order" in refused.said


def test_rows_that_moodle_would_skip_are_named(judge, tmp_path):
    def fill(sheet):
        return judge(write(tmp_path / "in", MOODLE), "--for", "moodle", "--reviewed", "48101,48102",
                     "--worksheet", write(tmp_path / "sheet.csv", sheet), has_all_grades=False)

    results = fill(SHEET.replace("Maximum grade", "Scale").replace("15.00", '"Fail\nPass"'))
    assert results.gradebook() == results.feedback() == {} and "(48102): the assignment has a scale" in results.said
    assert "(48101): Moodle has locked" in fill(SHEET.replace("Yes", "No", 1)).said
    assert set(results.gradebook()) == set(results.feedback()) == {"48102"}
    assert fill(untidy(SHEET)).table("moodle.csv") == fill(SHEET).table("moodle.csv") != []

    results.decide("48101", score="9")
    for said in (fill(SHEET).said, judge(tmp_path / "in").said):
        assert "fresh grading worksheet" in said and said.endswith("again.\n  Finn Falk (48101)\n")
    assert "fresh" not in fill(SHEET.replace(",,15.00,Yes,-", ",0.00,15.00,Yes,Monday")).said
    assert results.gradebook() == {"48101": "9", "48102": "0"}


def test_a_locked_row_is_found_behind_the_marking_workflow(graded, essay, tmp_path):
    sheet = write(tmp_path / "sheet.csv", "ID,Name,Status,Bewertung,Bestwertung,Workflow,Änderbar,Geändert\n"
                  'Teilnehmer/in48101,Finn Falk,Abgegeben,,"10,00",Unbewertet,Nein,-\n'
                  'Teilnehmer/in48102,Hana OHolt,Abgegeben,,"10,00",Unbewertet,Ja,-\n')
    results = graded(write(tmp_path / "in", MOODLE), "--for", "moodle", "--worksheet", sheet, "--column", "Bewertung")
    for who in ("48101", "48102"):
        results.decide(who, written="5")
    results = graded(tmp_path / "in")
    assert "(48101): Moodle has locked" in results.said
    assert [row["ID"] for row in results.table("moodle.csv")] == ["Teilnehmer/in48102"]
