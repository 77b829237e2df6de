# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Tests `class` with the submissions that Canvas, Moodle and Blackboard export, and checks the grades and feedback that
it writes for upload to these platforms.
"""

import zipfile

import pytest
from classroom import BOX, BROKEN, GOOD, LEAKS, ROOT, attempt, csv_of, participant, write, zip_of


def entries_of(platform, number, text):
    """One learner's files in an export. Learners with an even number upload an archive, and the others loose files.
    Learner 106 also has an older upload, and learner 120 has only typed a text.
    """
    name, short = {101: ("Étudiant, Zoë", "étudiantzoë"), 102: ("=学生 (B)", "学生_b"), 103: ("Twin", "twin"),
                   104: ("Twin", "twin")}.get(number, (f"Student {number}", f"student{number}"))
    files = {"box-1.hpp": text, "rc.hpp": "#pragma once"} if number % 2 else {"lab1-1.zip": zip_of({"a/box.hpp": text})}
    files = {} if number == 120 else files
    older = {"lab1.zip": zip_of({"a/box.hpp": BROKEN})} if number == 106 else {}
    if platform == "blackboard":
        return attempt(f"user_{number}", name, 1, older) | attempt(f"user_{number}", name, 2, files)
    if platform == "moodle":
        prefix = f"{name}_{number}_assignsubmission_"
        return {prefix + "onlinetext/onlinetext.html": "Done", **{f"{prefix}file/{n}": t for n, t in files.items()}}
    prefix = f"{short}_{'' if number % 5 else 'LATE_'}{number}_"
    uploads = {f"{prefix}{number}{i}_{file}": data for i, (file, data) in enumerate((older | files).items())}
    return uploads or {prefix + "text.html": "Done"}


@pytest.mark.parametrize("platform", ["canvas", pytest.param("moodle", marks=pytest.mark.full),
                                      pytest.param("blackboard", marks=pytest.mark.full)])
def test_twenty_learners_get_twenty_rows(judge, tmp_path, platform):
    kinds = [(GOOD, "15"), (LEAKS, "10"), ((ROOT / "labs" / BOX).read_text() + "struct Begun {};\n", "0")]
    entries, scores, user = {}, {}, "user_" if platform == "blackboard" else ""
    for number in range(101, 121):
        text, scores[f"{user}{number}"] = kinds[number % 3] if number < 119 else (BROKEN, "")
        entries.update(entries_of(platform, number, text))
    late = ["105", "110", "115"] if platform == "canvas" else []
    sheet = csv_of([participant(number, f"Student {number}") for number in range(101, 121)])
    words = {"canvas": [], "blackboard": ["--due", "2026-10-02"],
             "moodle": ["--worksheet", write(tmp_path / "sheet.csv", sheet)]}[platform]
    source = write(tmp_path / "in.zip", zip_of(entries))
    results = judge(source, "--for", platform, *words, status=1 if late else 0)
    for who in late:
        results.decide(who, decision="accept")
    judge(source)
    assert results.scores == scores and len(results.gradebook()) == 18
    assert list(results.column("review").values())[:2] == ["does-not-build", "nothing-found"]
    assert platform == "blackboard" or len(results.feedback()) == 18
    assert "can't be unpacked" in judge(write(tmp_path / "cut.zip", zip_of(entries)[:2000]), status=2).said


@pytest.mark.parametrize("word", ["attempt", "尝试"])
def test_blackboard_attempts_after_the_deadline_are_late(judge, tmp_path, word):
    attempts = [("a_a", "张三", 1, {"box.hpp": LEAKS}), ("a_a", "张三", 20, {"box.hpp": GOOD}), ("c", "C", 1, {}),
                ("007", "B (R) B", 2, {"box.hpp": GOOD}),
                ("d", "D", 1, {"box.hpp": GOOD}), ("d", "D", 2, {"a.pdf": ""})]
    source = tmp_path / "in"
    for one in attempts:
        write(source, attempt(*one, word))
    assert "needs the deadline" in judge(source, "--for", "blackboard", status=2).said
    results = judge(source, "--for", "blackboard", "--due", "2026-10-02 09:30", status=1)
    assert results.scores == {"a_a": "", "007": "15", "c": "", "d": ""} and results.waiting["a_a"] == "late"
    assert [who for who, late in results.column("late").items() if late] == ["a_a"]
    results.decide("a_a", decision="accept", adjust="-20%")
    assert judge(source).gradebook() == {"a_a": "12", "007": "15"}
    assert "--due takes" in judge(source, "--due", "2026-13-01", status=2).said


@pytest.fixture
def moodle(judge, tmp_path):
    def judge_with_worksheet(folders, sheet, *words, suffix="", **options):
        export = zip_of({f"{who}_assignsubmission_file{suffix}/box.hpp": text for who, text in folders.items()})
        return judge(write(tmp_path / "in.zip", export), "--for", "moodle", "--worksheet",
                     write(tmp_path / "sheet.csv", sheet), *words, has_all_grades=False, **options)

    return judge_with_worksheet


def test_a_term_on_moodle(moodle):
    folders = dict.fromkeys(["A_11", "B_12", "Zoë_13", "E_15"], GOOD)
    sheet = [participant(11, "A"), participant(12, "B", "Submitted for grading - 2 days 3 hours late"),
             participant(13, "Zoë", grade="5.00", comment="See me"), participant(14, "D", "No submission"),
             participant(15, "E", "Draft (not submitted)")]
    results = moodle(folders, csv_of(sheet), status=1)
    assert results.gradebook() == {"11": "15"} and set(results.feedback()) == {"11"}
    assert results.waiting == {"12": "late", "15": "draft"}
    assert "the platform has 5.00, and these results have 15" in results.said and "nothing: 1\n  D (14)" in results.said
    assert "A_11_assignsubmission_file/report.txt" in zipfile.ZipFile(results.folder / "feedback.zip").namelist()
    for who in results.waiting:
        results.decide(who, decision="accept")
    results.decide("13", score="5")
    clean = moodle(folders, csv_of(sheet)).table("moodle.csv")
    for saved in (("cp1252", ","), ("cp1252", ";"), ("utf-8", ";"), ("utf-16", "\t")):
        assert moodle(folders, csv_of(sheet, *saved), "--encoding", "CP1252").table("moodle.csv") == clean
    for top, status in (("10", 2), ("100", 0)):
        other = csv_of([{**line, "Maximum grade": top + ".00"} for line in sheet])
        assert f"maximum grade is {top}," in moodle(folders, other, status=status).said

    # In the next worksheet, the first row holds a grade and a comment that the grader itself wrote earlier. The grader
    # may replace these. Moodle does not number uploads, so the teacher has to choose between the two of learner 11.
    sheet[0] = {**clean[0], "Grade": "15.00"}
    folders.update(A_11=LEAKS, D_14=GOOD)
    first = results.column("upload")["11"]
    assert moodle(folders, csv_of(sheet), status=1).waiting == {"11": "which-upload"}
    results.decide("11", remark="a < b")
    results.decide("11", upload=first, decision="ignore")
    assert "has none from these participants or groups: 1" in moodle(folders, csv_of(sheet), status=1).said
    assert results.gradebook() == {"11": "10", "12": "15", "13": "5", "15": "15"}
    comments = {line["Full name"]: line["Feedback comments"] for line in results.table("moodle.csv")}
    assert (comments["A"], comments["Zoë"]) == ("10 of 15 points. a &lt; b", "See me")
    sheet[3]["Status"] = "Submitted for grading - 9 days late"
    assert moodle(folders, csv_of(sheet), status=1).waiting == {"14": "late"}


def test_a_new_upload_needs_a_fresh_worksheet(moodle, judge, tmp_path):
    sheet = csv_of([participant(11, "A"), participant(12, "B")])
    moodle({"A_11": GOOD}, sheet)
    assert judge(tmp_path / "in.zip").gradebook() == {"11": "15"}
    write(tmp_path / "in.zip", zip_of({"B_12_assignsubmission_file/box.hpp": GOOD}))
    for words in ([], ["--worksheet", tmp_path / "sheet.csv"]):
        assert "worksheet is from an earlier run" in judge(tmp_path / "in.zip", *words, status=2).said
    assert moodle({"A_11": GOOD, "B_12": GOOD}, sheet).gradebook() == {"11": "15", "12": "15"}


def test_a_worksheet_in_chinese(moodle):
    line = {"标识符": "参与者11", "全名": "张三", "成绩": "", "最高成绩": "15.00"}
    assert "--column" in moodle({"张三_11": GOOD}, csv_of([line]), status=2).said
    results = moodle({"张三_11": GOOD}, csv_of([line]), "--column", "成绩")
    assert results.waiting == {"11": "status"} and results.table("moodle.csv") == []
    results.decide("11", decision="accept")
    for encoding in ("utf-8-sig", "gbk"):
        moodle({"张三_11": GOOD}, csv_of([line], encoding), "--encoding", "GBK")
        assert results.table("moodle.csv") == [{**line, "成绩": "15"}]


@pytest.mark.parametrize("folders, suffix, grades", [
    ({"Team A_12": GOOD, "Bits amp; Bytes_11": LEAKS, "第3组_13": GOOD}, "", {11: 15, 12: 15, 13: 10, 14: 15}),
    ({"Bits amp; Bytes_11": GOOD}, "", {13: 15}), ({"Renamed_11": GOOD}, "", {}),
    ({"Team A-P11_11": GOOD, "Team A-P12_12": GOOD}, "_", {11: 15, 12: 15})])
def test_a_grade_goes_to_the_members_of_its_group(moodle, folders, suffix, grades):
    groups = enumerate(["Team A", "Team A", "Bits & Bytes", "第3组"], 11)
    sheet = csv_of([participant(number, f"P{number}", Group=group) for number, group in groups])
    results = moodle(folders, sheet, suffix=suffix, status=0 if grades else 2)
    assert (results.gradebook() or {}) == {str(number): str(grade) for number, grade in grades.items()}
