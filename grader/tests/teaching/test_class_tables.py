# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Tests that `class` reads rosters, sheets and worksheets in the formats in which people really save them. Nobody
hands in code, so nothing is compiled.
"""

import csv
import io
import re

import pytest

from classroom import csv_of, fill, replace, write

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
    ({"Finn Falk/a.md": "", "Hana OHolt/a.md": ""},
     "First name,Last name,ID number\nFinn,Falk,007\nHana,O'Holt,008\nFinn,June,009\n", "Finn June"),
    (CANVAS, "Section,ID,Student\n,,Points Possible\nS,48101,F\nS,48102,G\nS,48107,L\n", "L (48107)"),
    (CANVAS, "Gruppe,Matrikel,Wer\nS,48101,F\nS,48102,G\nS,48107,L\n", "L (48107)")],
    ids=["names", "no heading", "unknown heading", "untidy", "two columns", "reordered", "reordered and unknown"])
def test_a_roster_names_who_is_absent(judge, tmp_path, uploads, roster, absent):
    said = judge(write(tmp_path / "in", uploads), "--roster", write(tmp_path / "roster.csv", roster)).said
    assert f"nothing: 1\n  {absent}\n" in said


def test_a_roster_of_another_class_is_refused(judge, tmp_path):
    roster = write(tmp_path / "roster.csv", "ID\n7\n8\n")
    assert "matches no submission" in judge(write(tmp_path / "in", CANVAS), "--roster", roster, status=2).said


@pytest.fixture
def sheet(graded, essay, tmp_path):
    """The sheet of a class of two, in which Finn Falk has 7.5 points and Gil Émond has none yet."""
    results = graded(write(tmp_path / "in", CANVAS))
    results.decide("48101", why="7.5", remark="Très bien")
    return results.folder / "decisions-1.csv"


def reordered(text):
    return "".join(",".join(row.split(",")[::-1]) + "\n" for row in text.splitlines())


SAVED = {
    "untidy": (untidy, 6), "columns reversed": (reordered, 3), "no last line end": (str.strip, 3),
    "decimal commas": (lambda text: text.replace(",", ";").replace("7.5", "7,5"), 3),
    "hint for Excel": (lambda text: "sep=;\n" + text.replace(",", ";"), 3),
    "old Mac": (lambda text: text.replace("\n", "\r"), 3),
    "empty columns": (lambda text: text.replace("\n", ",,\n"), 3),
    "empty rows": (lambda text: text.replace("\n", "\n,,,,,,,,\n"), 5),
    "empty lines": (lambda text: text.replace("\n", "\n\n"), 5),
    "a total": (lambda text: text + "Total,,7.5,,,,,,\n", 3),
    "an average above the maximum": (lambda text: text + ",Average,#DIV/0!,,,99,,,\n", 3)}


@pytest.mark.parametrize("way", SAVED)
def test_a_sheet_counts_as_people_save_it(graded, sheet, tmp_path, way):
    save, row = SAVED[way]
    write(sheet, save(sheet.read_text("utf-8-sig")))
    results = graded(tmp_path / "in")
    assert results.scores == {"48101": "7.5", "48102": ""} and results.column("remark")["48101"] == "Très bien"
    assert list(results.sheets()) == [sheet.name] and f"(48102): decisions-1.csv, row {row} (why.md)" in results.said


def test_numbers_are_read_as_people_type_them(graded, essay, tmp_path):
    cells = [({"why": ".5"}, "0.5"), ({"why": "7.333333333"}, "7.33"), ({"why": "6.666666667"}, "6.67"),
             ({"why": "７．５"}, "7.5"), ({"why": "１０"}, "10"), ({"why": " 8,00\u00a0"}, "8"), ({"why": "'7"}, "7"),
             ({"why": "0"}, "0"), ({"why": "8", "adjust": "-10.00%"}, "7.2"), ({"why": "8", "adjust": "−２５ %"}, "6"),
             ({"why": "8", "adjust": "+5"}, "10"), ({"why": "2", "adjust": "-3"}, "0"),
             ({"score": "4", "adjust": "1", "decision": " Accept"}, "5")]
    source = write(tmp_path / "in", {f"{number:02}/why.md": "So." for number in range(len(cells))})
    results = graded(source)
    rows = [fill(row, **cells[int(row["learner"])][0]) for row in results.table("decisions-1.csv")]
    write(results.folder / "decisions-1.csv", csv_of(rows))
    assert list(graded(source).scores.values()) == [grade for _, grade in cells]


def test_names_that_a_spreadsheet_has_changed_stop_nothing(graded, essay, tmp_path):
    names = {"0012345": "12345", "202601010900123456": "2,02601E+17", "Zoë": "Zoë", "张三": "??"}
    source = write(tmp_path / "in", {f"{name}/why.md": "So." for name in names})
    results = graded(source)
    rows = [fill(row, learner=names[row["learner"]], why=f"{number},50")
            for number, row in enumerate(results.table("decisions-1.csv"))]
    for saved in (("cp1252", ";"), ("utf-16", "\t")):
        write(results.folder / "decisions-1.csv", csv_of(rows, *saved))
        assert graded(source, "--encoding", "CP1252").scores == dict(zip(names, ("0.5", "1.5", "2.5", "3.5")))


def test_a_mistake_in_a_sheet_is_named_and_changes_nothing(graded, sheet, tmp_path):
    results = graded(tmp_path / "in")
    finn, gil = results.table(sheet.name)
    for mistake, advice in (
            ({"why": "12.05.2026"}, "from 0 to 10"), ({"why": "7/10"}, "from 0 to 10"), ({"why": "-1"}, "from 0"),
            ({"why": "10.01"}, "from 0 to 10"), ({"score": "11"}, "from 0 to 10"), ({"adjust": "-150%"}, "adjustment"),
            ({"adjust": "late"}, "adjustment"), ({"decision": "keep"}, "accept, ignore or wait"),
            ({"id": gil["id"]}, "only some columns were sorted"), ({"learner": gil["learner"]}, "were sorted"),
            ({"upload": ""}, "no upload's stamp"), ({"upload": "u000000000000"}, "no upload u000000000000"),
            ({"upload": "", "decision": "drop"}, "no test")):
        write(sheet, csv_of([fill(dict(finn), **mistake), gil]))
        said = graded(tmp_path / "in", status=2).said
        assert "decisions-1.csv, row 2: " in said and advice in said and "still those of an earlier run" in said
        assert results.scores == {"48101": "7.5", "48102": ""}


@pytest.mark.parametrize("old, new, advice", [
    ("why.md (of 10)", "how.md (of 10)", "no such part"), ("why.md (of 10)", "why.md", "should now be"),
    ("upload (decisions-1)", "upload", "exactly one column"), ("(decisions-1)", "(decisions-2)", "is a copy of")])
def test_a_changed_heading_stops_the_run(graded, sheet, tmp_path, old, new, advice):
    replace(sheet, old, new)
    assert advice in graded(tmp_path / "in", status=2).said


def test_a_worksheet_with_moved_columns_is_refused(judge, tmp_path):
    sheet = write(tmp_path / "sheet.csv", reordered(SHEET))
    refused = judge(write(tmp_path / "in", MOODLE), "--for", "moodle", "--worksheet", sheet, status=2)
    assert "Moodle's order" in refused.said


def test_rows_that_moodle_would_skip_are_named(judge, tmp_path):
    def filled(sheet):
        return judge(write(tmp_path / "in", MOODLE), "--for", "moodle",
                     "--worksheet", write(tmp_path / "sheet.csv", sheet), has_all_grades=False)

    results = filled(SHEET)
    for who in results.waiting:
        results.decide(who, decision="accept")
    results = filled(SHEET.replace("Maximum grade", "Scale").replace("15.00", '"Fail\nPass"'))
    assert results.gradebook() == results.feedback() == {} and "(48102): the assignment has a scale" in results.said
    assert "(48101): Moodle has locked" in filled(SHEET.replace("Yes", "No", 1)).said
    assert set(results.gradebook()) == set(results.feedback()) == {"48102"}
    assert filled(untidy(SHEET)).table("moodle.csv") == filled(SHEET).table("moodle.csv") != []

    results.decide("48101", score="9")
    for said in (filled(SHEET).said, judge(tmp_path / "in").said):
        assert "fresh grading worksheet" in said and "again.\n  Finn Falk (48101)\nTo return" in said
    assert "fresh" not in filled(SHEET.replace(",,15.00,Yes,-", ",0.00,15.00,Yes,Monday")).said
    assert results.gradebook() == {"48101": "9", "48102": "0"}


def test_a_locked_row_is_found_behind_the_marking_workflow(graded, essay, tmp_path):
    sheet = write(tmp_path / "sheet.csv", "ID,Name,Status,Bewertung,Bestwertung,Workflow,Änderbar,Geändert\n"
                  'Teilnehmer/in48101,Finn Falk,Abgegeben,,"10,00",Unbewertet,Nein,-\n'
                  'Teilnehmer/in48102,Hana OHolt,Abgegeben,,"10,00",Unbewertet,Ja,-\n')
    results = graded(write(tmp_path / "in", MOODLE), "--for", "moodle", "--worksheet", sheet, "--column", "Bewertung")
    for who in ("48101", "48102"):
        results.decide(who, why="5", decision="accept")
    results = graded(tmp_path / "in", has_all_grades=False)
    assert "(48101): Moodle has locked" in results.said
    assert [row["ID"] for row in results.table("moodle.csv")] == ["Teilnehmer/in48102"]
