# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The folder of an earlier release is converted once: nobody gets another number, and no entry is lost."""

import hashlib
import itertools
import json
import os
import shutil

import pytest

from classroom import GOOD, OWN_BOX, QUESTIONS, ROOT, Results, csv_of, participant, replace, write, zip_of

DATA = ROOT / "grader/tests/data"
ANSWER = "旧的值最后才被销毁，因为新的值可能还在使用它。".encode("gbk")
OWN_FINGERPRINT = "5a42b501ec04e4dd66b73e0217a82f18a5f609037e14b7b6ce5db8d10dadaa84"  # as 0.4.0 has stored it
WHY, DRAW = "written = why.md, 10\n", "written = draw.md, 10\n"

# For each stored class, its assignment and its last download. The release that the folder is named after wrote it.
#   0.4.0  --drop 1a.03
#   0.5.0  102 had the score 0, which from-assistant.csv still has. 0.6.0 is alike
#   0.7.0  103 has replaced the answer "So.", and its points are held. In 0.7.0-gbk, the encoding was guessed
#   0.7.0-moodle  11 had 6 points before 6.5; 12 was late; 13 has `keep`; 14 has left; 15 is an accepted draft
CLASSES = {
    "0.2.0": (None, {"b_102_5002_box.hpp": OWN_BOX, "e_105_text.html": ""}),
    "0.3.0": (None, {"b_102_5002_box.hpp": OWN_BOX, "e_105_text.html": ""}),
    "0.4.0": ("1a = 30\n" + WHY, {
        **{f"{who}_10{n}_500{n}_box.hpp": OWN_BOX for n, who in enumerate("abcde", 1)},
        "a_101_6001_why.md": QUESTIONS + "\r\nÇa va.\r\n", "b_102_6002_essay.pdf": "%PDF",
        "c_103_6003_README.md": "Mine", "d_104_6004_essay.docx": zip_of({"word/document.xml": "<w/>"}),
        "e_105_6005_photo.jpg": "JFIF"}),
    "0.5.0": ("1a = 30\n" + WHY + DRAW, {
        **{f"{who}_box.hpp": OWN_BOX for who in ("a_101_5001", "b_102_5002", "c_LATE_103_5003", "d_104_5004")},
        "a_101_6001_why.md": "Ça va. ![](data:image/png;base64,UE5H)", "b_102_text.html": "<p>2<sup>32</sup></p>",
        "c_LATE_103_6003_essay.pdf": "%PDF", "d_104_6004_why.md": "Mine"}),
    "0.6.0": (WHY + DRAW, {f"a_{who}_5{who}_why.md": "Not so." if who == 104 else "So." for who in range(101, 105)}),
    "0.7.0": ("1a = 30\n" + WHY, {
        "a_101_5001_box.hpp": OWN_BOX, "a_101_6001_why.md": ANSWER,
        "b_102_5002_one.zip": zip_of({"第一版/box.hpp": OWN_BOX, "最终版/box.hpp": OWN_BOX + "int last;\n"}, "gbk"),
        "c_103_5003_box.hpp": OWN_BOX, "c_103_6003_why.md": "So."}),
    "0.7.0-gbk": (WHY, {"张三/回答.md": ANSWER, "谢强/回答.md": ANSWER}),
    "0.7.0-moodle": (WHY, {f"{who}_assignsubmission_file/why.md": "Else." if who == "Cleo_13" else "So."
                           for who in ("Ada_11", "Ben_12", "Cleo_13", "Eve_15")}),
}


class Older(Results):
    """A copy of a stored class, beside its download. `before` is the stored class."""

    def __init__(self, version, place, teacher, run_grader):
        plan, uploads = CLASSES[version]
        super().__init__(place / "out")
        self.before, self.run_grader = Results(DATA / f"class-{version}"), run_grader
        self.source, self.plan = write(place / "in", uploads), teacher / "assignments.ini"
        self.words = ["class", self.source, "-o", self.folder, *(["--assignment", "one"] if plan else ["--lab", "1a"])]
        shutil.copytree(self.before.folder, self.folder)
        if plan:
            write(teacher, {"assignments.ini": "[one]\n" + plan, "why.md": QUESTIONS, "draw.md": "Draw the heap.\n"})
        else:  # 102 handed in a variant of the reference of that time, which got the same points as OWN_BOX
            self.edit_ledger(lambda ledger, rows: rows["102"].update(submission=OWN_FINGERPRINT))

    def run(self, *words, status=0):
        self.said = self.run_grader(*self.words, *words, status=status).stdout
        if status < 2:
            self.check_agreement(has_all_grades=False)
        return self

    def type(self, who, **cells):
        rows = [{**row, **(cells if row["id"] == who else dict.fromkeys(set(cells) - set(row), ""))}
                for row in self.table("decisions.csv")]
        write(self.folder / "decisions.csv", csv_of(rows))

    def edit_ledger(self, change):
        file = self.folder / "records/published.json"
        ledger = json.loads(file.read_text())
        change(ledger, {row["id"]: row for row in ledger["rows"].values()})
        write(file, json.dumps(ledger))

    def notes(self, who):
        return " ".join(row["note"] for row in self.table("decisions-1.csv") if row["id"] == who)

    def files(self):
        return {file: file.read_bytes() for file in self.folder.rglob("*") if file.is_file() and file.suffix != ".lock"}


@pytest.fixture
def older(grade, small_course, teacher, tmp_path):
    def run_grader(*words, status):
        return grade(*words, course=small_course, status=status, merged=True)

    return lambda version: Older(version, tmp_path, teacher, run_grader)


@pytest.mark.parametrize("version", CLASSES)
def test_a_stored_class_keeps_its_grades_and_is_converted_once(older, version):
    results = older(version)
    before, files = results.before, results.files()
    words = []
    if version == "0.7.0-moodle":
        assert "worksheet is from an earlier run" in results.run(status=2).said
        head, *rows = json.loads(files[results.folder / "records/published.json"])["worksheet"]
        words = ["--worksheet", write(results.folder.parent / "sheet.csv", csv_of([dict(zip(head, r)) for r in rows]))]
    assert results.run(*words).scores == before.scores and "Pinned grades: 0" in results.said
    assert version == "0.2.0" or results.column("remark") == before.column("remark")
    assert version in ("0.2.0", "0.7.0-moodle") or results.gradebook() == before.gradebook()
    assert not (results.folder / "edited").exists()
    for file in files.keys() & {results.folder / "records/published.json", results.folder / "decisions.csv"}:
        assert (results.folder / "old" / file.name).read_bytes() == files[file]
    assert json.loads((results.folder / "records/published.json").read_text())["format"] > 1
    sheets = results.sheets()
    assert "decisions.csv" not in sheets and ("decisions-drop.csv" in sheets) == (version == "0.4.0")
    assert "Converted" not in results.run().said and results.scores == before.scores and results.sheets() == sheets


def test_the_outputs_of_0_2_0_are_set_aside_and_its_reports_name_the_dropped_tests(older):
    results = older("0.2.0")
    report = results.folder / "reports/b_102.txt"
    write(report, report.read_text() + "Dropped tests, which count for nobody: 1a.03\n")
    assert results.run().column("tested")["102"] == "15" and results.scores["102"] == "10"
    assert (results.folder / "old/canvas.csv").exists() and not (results.folder / "canvas.csv").exists()


def test_a_row_under_the_name_of_a_file_follows_its_learner(older):
    def rename(ledger, rows):
        key = next(key for key, row in ledger["rows"].items() if row["id"] == "102")
        ledger["rows"][hashlib.sha256(b"b_102_5002_box.hpp").hexdigest()[:16]] = ledger["rows"].pop(key)
        rows["102"].update(id="", platform="", name="b_102_5002_box.hpp", score="5")

    results = older("0.2.0")
    results.edit_ledger(rename)
    assert results.run().scores == {"102": "5", "105": ""}


def test_grades_that_the_rules_would_change_are_pinned_until_their_sheet_is_deleted(older, lab):
    manifest = (lab / "lab.json").read_text()
    results = older("0.5.0")
    results.type("104", **{"written": "1", "written 2": "2"})
    one_rule = json.loads(manifest)
    one_rule["tests"][2]["rule"] = one_rule["tests"][1]["rule"]
    try:
        write(lab / "lab.json", json.dumps(one_rule))
        assert results.run().scores == {"101": "37.5", "102": "29", "103": "25", "104": "23"}
        assert "Pinned grades: 3" in results.said and "New uploads" in results.said
        (results.folder / "decisions-published.csv").unlink()
        assert results.run().scores == {"101": "27.5", "102": "19", "103": "25", "104": "13"}
    finally:
        write(lab / "lab.json", manifest)


def test_held_points_do_not_pass_to_the_new_answer(older):
    results = older("0.7.0")
    write(results.source, {"c_103_6003_why.md": "Not so."})
    results.type("103", written="9")
    assert results.run(status=1).waiting == {"103": "new-upload"} and "may still show 25" in results.said
    assert 'c (103): written "9"' in results.said and 'written "9"' in results.notes("103")
    results.decide("103", decision="ignore")
    assert results.run().scores == results.before.scores


def test_keep_refuses_the_newer_upload(older):
    results = older("0.3.0")
    (results.source / "b_102_5002_box.hpp").unlink()
    write(results.source, {"b_LATE_102_5010_box.hpp": GOOD})
    results.type("102", decision="keep")
    assert results.run().gradebook() == results.before.gradebook() and "not copied" not in results.said


def test_answers_of_0_4_0_are_told_apart_by_their_text_or_number(older):
    results = older("0.4.0")
    for file in results.source.glob("b_102_*"):
        file.rename(file.with_name(file.name.replace("002", "012")))
    write(results.source, {"a_101_6001_why.md": "Else"})
    assert results.run(status=1).waiting == {"101": "new-upload", "102": "new-upload", "105": "written"}


def test_entries_typed_since_the_last_run_count_for_the_upload_of_that_run(older):
    results = older("0.6.0")
    results.type("101", score="3", TA="Bob")
    results.type("103", **{"written": "6", "written 2": "7,5", "written 3": "1"})
    results.type("104", **{"written": "1", "written 2": "1"})
    write(results.source, {"a_104_5104_why.md": "Else."})
    assert results.run(status=1).scores == {"101": "3", "102": "9", "103": "13.5", "104": ""}
    assert "Bob" in results.notes("101") and 'written 3 "1"' in results.notes("103")


def test_a_copy_from_before_the_last_upload_gives_no_points(older):
    results = older("0.7.0")
    results.edit_ledger(lambda ledger, rows: rows["103"].update(pending=""))
    results.type("103", **{"written": "9", "origin of file": "one#45c72a"})
    assert results.run().scores == results.before.scores and 'written "9"' in results.notes("103")


def test_late_work_keeps_its_grade_and_so_does_a_missing_learner(older):
    results = older("0.6.0")
    (results.source / "a_101_5101_why.md").rename(results.source / "a_LATE_101_5101_why.md")
    (results.source / "a_102_5102_why.md").unlink()
    assert results.run().scores == results.before.scores and results.gradebook() == {"101": "17.5"}
    assert results.column("decision")["101"] == "accept" and "So." in results.card("102")


def test_a_grade_that_was_exported_once_is_not_taken_for_an_appeal(older, tmp_path):
    results = older("0.6.0")
    roster = write(tmp_path / "book.csv", "Student,ID,Patina one (7)\na,101,19\na,102,0\na,103,\na,104,\n")
    assert results.run("--roster", roster, status=1).gradebook() == {"102": "9"}


def test_moodles_copy_of_an_earlier_comment_is_replaced_and_a_foreign_status_is_accepted(older, tmp_path):
    results = older("0.7.0-moodle")
    rows = [participant(11, "Ada", grade="6.00", comment="6 of 10 points. R&amp;D", top=10),
            participant(12, "Ben", grade="7.00", comment="See me", top=10), participant(13, "Cleo", top=10),
            participant(15, "Eve", top=10)]
    sheet = write(tmp_path / "sheet.csv", csv_of(rows).replace(b"Identifier", b"ID"))
    assert results.run("--worksheet", sheet).scores == results.before.scores
    comments = [row["Feedback comments"] for row in results.table("moodle.csv")]
    assert comments[:2] == ["6.5 of 10 points. R&amp;D", "See me"] and len(comments) == 4


def test_points_follow_their_part_when_the_parts_are_reordered(older):
    results = older("0.6.0")
    write(results.plan, "[one]\n" + DRAW + WHY)
    row = results.run().table("decisions-1.csv")[0]
    assert (row["why.md (of 10)"], row["draw.md (of 10)"]) == ("7.5", "10") and results.scores == results.before.scores


def test_the_points_of_a_removed_part_go_into_the_note(older):
    results = older("0.6.0")
    replace(results.plan, WHY, "")
    assert 'written "7.5"' in results.run(status=2).said and 'written "7.5"' in results.notes("101")
    (results.folder / "decisions-published.csv").unlink()
    assert results.run().gradebook() == {"101": "10", "102": "5"}


def test_no_number_is_read_on_another_scale(older):
    results = older("0.6.0")
    replace(results.plan, "why.md, 10", "why.md, 20")
    assert "another maximum" in results.run(status=2).said and results.gradebook() == results.before.gradebook()
    assert [row["score (of 20)"] for row in results.table("decisions-published.csv")] == ["17.5", "9"]
    (results.folder / "decisions-published.csv").unlink()
    assert '"why.md (of 10)"' in results.run(status=2).said and results.gradebook() == results.before.gradebook()


def test_parts_that_0_5_0_knew_by_position_must_not_have_moved(older):
    results = older("0.5.0")
    replace(results.plan, WHY, "")
    assert "only by their order" in results.run(status=2).said and list(results.sheets()) == ["decisions.csv"]


def test_an_assistants_copy_is_refused_before_anything_changes(older):
    results = older("0.6.0")
    (results.folder / "from-assistant.csv").rename(results.folder / "decisions-bob.csv")
    files = results.files()
    assert "decisions-bob.csv" in results.run(status=2).said and results.files() == files


@pytest.mark.parametrize("old, new", [('"key"', '"clef"'), ('"7.5"', '"seven"'), ('"7.5"', '"7.5'), ("102", "101")])
def test_a_damaged_sheet_is_refused_and_without_it_the_ledger_counts(older, old, new):
    results = older("0.6.0")
    replace(results.folder / "decisions.csv", old, new)
    assert "has not been converted" in results.run(status=2).said and list(results.sheets()) == ["decisions.csv"]
    (results.folder / "decisions.csv").unlink()
    assert results.run().scores == results.before.scores


def test_without_a_sheet_the_dropped_tests_stay_dropped(older):
    results = older("0.4.0")
    (results.folder / "decisions.csv").unlink()
    assert results.run().scores == results.before.scores and "Pinned grades: 0" in results.said


@pytest.fixture
def killed(run, strace, root, small_course):
    """Runs the command, and kills it at one of its renames. Returns whether the format is still the old one."""

    def run_until(results, rename):
        calls = "?rename,?renameat,?renameat2"
        done = run(strace, "-o", os.devnull, "-e", f"trace={calls}", "-e", f"inject={calls}:signal=KILL:when={rename}",
                   root / "build/grader/grader", *results.words, env={"PATINA_ROOT": small_course}, cwd=small_course,
                   status=None)
        assert done.returncode not in (0, 1, 2)
        return json.loads((results.folder / "records/published.json").read_text())["format"] == 1

    return run_until


def start_again(results):
    shutil.rmtree(results.folder)
    shutil.copytree(results.before.folder, results.folder)


@pytest.mark.parametrize("is_edited", [False, True])
def test_a_conversion_that_is_killed_at_any_rename_starts_again(older, killed, is_edited):
    results = older("0.6.0")
    (results.source / "a_102_5102_why.md").unlink()
    sheets, scores, edits = results.run().sheets(), results.scores, 0
    for rename in itertools.count(1):
        start_again(results)
        is_unfinished, expected = killed(results, rename), sheets
        if is_edited and "decisions-1.csv" in results.sheets():
            replace(results.folder / "decisions-1.csv", '"7.5"', '"7.50"')
            expected, edits = {"decisions-1.csv": results.sheets()["decisions-1.csv"]}, edits + 1
        assert results.run().sheets() == expected and results.scores == scores
        assert (results.folder / "old/decisions.csv").read_bytes() == results.before.sheets()["decisions.csv"]
        if not is_unfinished:
            break
    assert rename > 10 and (edits > 1) == is_edited


def test_a_second_attempt_takes_new_entries_unless_its_sheet_was_edited_too(older, killed):
    results = older("0.6.0")
    for rename in itertools.count(1):
        start_again(results)
        assert killed(results, rename)
        if "decisions-1.csv" in results.sheets():
            break
    results.type("101", score="3")
    sheet = results.sheets()["decisions-1.csv"]
    replace(results.folder / "decisions-1.csv", '"7.5"', '"8"')
    assert "was edited after" in results.run(status=2).said and b'"8"' in results.sheets()["decisions-1.csv"]
    write(results.folder / "decisions-1.csv", sheet)
    assert results.run().scores["101"] == "3"
