# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Tests that `class` guesses no encoding."""

import shutil
import zipfile

import pytest

from classroom import OWN_BOX, csv_of, replace, write, zip_of

ANSWER = "旧的值最后才被销毁，因为新的值可能还在使用它。"

UPLOADS = {
    "a_101_5001_box.hpp": OWN_BOX, "a_101_6001_why.md": ANSWER.encode("gbk"),
    "b_102_5002_one.zip": zip_of({"第一版/box.hpp": OWN_BOX, "最终版/box.hpp": OWN_BOX + "int last;\n"}, "gbk"),
    "c_103_5003_box.hpp": OWN_BOX, "c_103_6003_why.md": "So."}


def test_no_upload_stops_a_class_and_the_flag_changes_no_grade(graded, essay, tmp_path):
    replace(essay, "[one]", "[one]\n1a = 30")
    source = write(tmp_path / "in", {**UPLOADS, b"c_103_7003_\xff\xfe\x81.txt": b"\xff\xfe\x00\xd8\x81"})
    results = graded(source)
    assert "--encoding" in results.said and ANSWER.encode("gbk") in results.linked("101")
    results.decide("101", why="8")
    results.decide("102", score="12")
    scores = {"101": "28", "102": "12", "103": ""}
    assert graded(source).scores == graded(source, "--encoding", "GBK").scores == scores
    assert ANSWER in results.card("101") and "最终版/box.hpp" in results.column("note")["102"]
    assert graded(source).scores == scores


def test_feedback_is_the_same_in_every_run(graded, essay, tmp_path):
    source = write(tmp_path / "in", {"张三_101_5001_one.zip": zip_of({"why.md": "So."})})
    graded(source, "--for", "canvas").decide("101", why="8")
    results = graded(source)
    first = (results.folder / "feedback.zip").read_bytes()
    assert results.feedback() == {"101": results.report("101")}
    assert {entry.date_time[0] for entry in zipfile.ZipFile(results.folder / "feedback.zip").infolist()} == {1980}
    assert (graded(source).folder / "feedback.zip").read_bytes() == first


def test_names_in_utf_8_stay_beside_names_in_a_code_page(graded, essay, tmp_path):
    source = write(tmp_path / "in", {"Müller/why.md".encode("cp850"): "So.", "Michał/why.md": "", "张三/why.md": ""})
    assert set(graded(source, "--encoding", "CP850").scores) == {"Müller", "Michał", "张三"}
    write(source, {"Müller/why.md": "By mail."})
    assert "in two encodings" in graded(source, "--encoding", "CP850", status=2).said


@pytest.mark.parametrize("saved, flag", [
    ("cp1252", "CP1252"), ("cp1252", "cp850"), ("gbk", "GBK"), ("utf-16-le", "UTF-16LE"),
    ("utf-8", None), ("utf-8-sig", None), ("utf-16", None), ("utf-32", None)])
def test_a_sheet_is_read_as_its_mark_or_the_flag_says(graded, essay, tmp_path, saved, flag):
    source = write(tmp_path / "in", {"Zoë/why.md": "So."})
    results = graded(source)
    rows = [{**row, "learner": "", "remark": "Très bien"} for row in results.table("decisions-1.csv")]
    file = write(results.folder / "decisions-1.csv", csv_of(rows, saved))
    if flag:
        said = graded(source, status=2).said
        assert str(file) in said and "--encoding" in said and file.read_bytes() == csv_of(rows, saved)
        assert str(file) in graded(source, "--encoding", "none", status=2).said
    assert graded(source, "--encoding", flag or "KOI8-R").column("remark") == {"Zoë": "Très bien"}


def test_submit_packs_an_answer_whatever_its_name_is(grade, essay, small_course, request, tmp_path):
    request.addfinalizer(lambda: shutil.rmtree(small_course / "assignments"))
    write(small_course / "assignments/one", {"why.md": "So.", "张.png".encode("gbk"): "1", "堆.png": "2"})
    grade("submit", "one", "-o", tmp_path / "a.zip", course=small_course, env={"LC_ALL": "C"})
    assert {"assignments/one/%D5%C5.png", "assignments/one/堆.png"} < set(zipfile.ZipFile(tmp_path / "a.zip").namelist())
