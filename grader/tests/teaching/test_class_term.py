# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The grader never silently gives a wrong or stale grade, loses a grade, or gives it to another learner. The fixture
`judge` checks after each step that all outputs agree.
"""

import os
import shutil
import subprocess
import time
import zipfile

import pytest
from classroom import BOX, BROKEN, GOOD, LEAKS, TAKES_NULL, Results, csv_of, replace, write, zip_of


def test_a_term(judge, lab, tmp_path):
    uploads = {"team_2_101_5001_lab.zip": zip_of({"labs/" + BOX: GOOD}), "b_102_5002_box.hpp": TAKES_NULL,
               "c_103_5003_box.hpp": BROKEN, "张三_104_5004_box.hpp": LEAKS, "e_105_text.html": "by mail",
               "f_106_5006_box.hpp": LEAKS}
    first = write(tmp_path / "submissions.zip", zip_of(uploads))
    roster = write(tmp_path / "roster.csv", "Student,ID\nPoints Possible,\nB,102\nG,107\nH,108\n")
    results = judge(first, "--for", "canvas", "--roster", roster)
    scores = {"101": "15", "102": "10", "103": "", "104": "10", "105": "", "106": "10"}
    assert results.scores == scores
    assert "nothing: 2\n  G (107)\n  H (108)" in results.said

    def step(source, *words, changes=(), status=0):
        now = judge(source, *words, status=status, into=results.folder)
        scores.update(changes)
        assert now.scores == scores
        assert set(now.feedback()) == set(now.gradebook()) - {"105"}
        return now

    # The teacher marks one submission as reviewed, and overrides the score of another.
    assert "by hand" in step(first, "--reviewed", "105", changes={"105": "0"}).said
    results.decide("103", score="12,5", remark='Only <one> "line", ça va')
    assert step(first, changes={"103": "12.5"}).judged == []
    assert 'Only <one> "line", ça va' in results.feedback()["103"]

    # The teacher edits generated files by mistake, instead of decisions.csv. The grader saves these edits in edited/.
    replace(results.folder / "results.csv", '"b",10', '"b",11')
    write(results.folder / "reports/b_102.txt", "Well done")
    assert "reports/b_102.txt, results.csv" in step(first).said
    assert Results(results.folder / "edited/1").scores["102"] == "11"
    assert Results(results.folder / "edited/1").report("102") == "Well done"

    # Edit a test three times: with a typo, with a wrong check, and finally correctly.
    for old, new in (("== 7)", "== sevn)"), ("== sevn)", "== 8)")):
        replace(lab / "tests/1a/three.cpp", old, new)
        said = step(first, "--publish", status=70).said
        assert "reference solution also fails test 1a.01" in said and "three.cpp:6" in said
        assert "last edit" not in said
    replace(lab / "tests/1a/three.cpp", "== 8)", "== 7)")
    replace(lab / "tests/1a/three.cpp", "== testkit::this_line()", '!= "anywhere"')
    assert "b (102): 10 -> 15" in step(first, status=1).said
    step(first, "--publish", changes={"102": "15"})

    # Late work comes in a second download.
    del uploads["f_106_5006_box.hpp"], uploads["c_103_5003_box.hpp"]
    uploads.update({f"{who}_box-1.hpp": GOOD for who in ("f_LATE_106_5010", "g_LATE_107_5011", "c_LATE_103_5012")})
    second = write(tmp_path / "submissions (1).zip", zip_of(uploads))
    now = step(second, changes={"107": ""}, status=1)
    assert now.judged == ["c (103)", "f (106)", "g (107)"]
    assert {who for who, text in now.column("pending").items() if "LATE" in text} == {"103", "106", "107"}
    assert 'c (103): score "12.5" was given for another upload' in now.said and "nothing: 1\n  H (108)" in now.said
    step(second, "--publish-only", "107", changes={"107": "15"}, status=1)
    results.decide("106", decision="keep")
    step(second, "--publish", status=1)
    step(second, "--publish", "--held", "confirm")
    assert {who for who, late in results.column("late").items() if late} == {"103", "107"}

    # After a change to given code, the grader also judges learner 106's kept earlier upload again, although the second
    # download does not contain that upload.
    replace(lab / "given/sample/sample.cpp", "7", "0")
    step(second, "--publish-only", "104", changes={"104": "15"}, status=1)
    assert step(second, "--publish", changes={"106": "15"}).column("late")["106"] == ""
    assert step(second, "--again", "102").judged == ["b (102)"]

    # Canvas accepts feedback only for a learner's latest upload.
    names = zipfile.ZipFile(results.folder / "feedback.zip").namelist()
    assert {"team-2_101_5001_report.zip", "f_106_5010_report.txt", "张三_104_5004_report.txt"} < set(names)
    assert "Built in" not in results.report("101")
    assert os.listdir(results.folder / "edited") == ["1"]


def test_a_dropped_test_leaves_its_points_to_the_others(judge, tmp_path):
    source = write(tmp_path / "in", {"a/box.hpp": TAKES_NULL, "b/box.hpp": LEAKS})
    judge(source)
    results = judge(source, "--drop", "1a.03", status=1)
    assert (results.scores, results.judged) == ({"a": "10", "b": "10"}, [])
    assert judge(source, "--publish").scores == {"a": "15", "b": "7.5"}
    assert "count for nobody: 1a.03" in results.report("a")
    assert "every test" in judge(source, "--drop", "1a.01,1a.02", status=2).said
    results.decide("1a.03", decision="")
    assert judge(source, "--publish").scores == {"a": "10", "b": "10"}


def test_decisions_survive_a_spreadsheet_and_mistakes_change_nothing(judge, tmp_path):
    names = {"0012345": "12345", "202601010900123456": "2,02601E+17", "Zoë": "Zoë", "张三": "??"}
    source = write(tmp_path / "in", {f"{name}/notes.md": "on paper" for name in names})
    results = judge(source, "--reviewed", "Zoë")
    assert results.scores["Zoë"] == "0"
    rows = [{**row, "submission": names[row["submission"]], "score": f"{number},50", "mine": "x"}
            for number, row in enumerate(sorted(results.table("decisions.csv"), key=lambda row: row["submission"]))]
    scores = dict(zip(names, ("0.5", "1.5", "2.5", "3.5")))
    file = results.folder / "decisions.csv"
    for saved in (("cp1252", ";"), ("utf-16", "\t")):
        write(file, csv_of(rows, *saved))
        assert judge(source, "--encoding", "CP1252").scores == scores
    for mistake, advice in (({"score": "12.05.2026"}, "row 2"), ({"score": "-1"}, "not a score"),
                            ({"score": "16"}, "maximum is 15"), ({"decision": "ok"}, "not a decision"),
                            ({"submission": "Zoë"}, "more than one"), ({"key": ""}, "No submission"),
                            (rows[1], "already has a decision"), ({"decision": "drop"}, "no test")):
        write(file, csv_of([{**rows[0], **mistake}] + rows[1:]))
        assert advice in judge(source, status=2).said
        assert results.scores == scores
    write(file, csv_of(rows))
    typed = results.decisions()
    assert judge(write(source, {"new/notes.md": ""})).decisions()[:4] == typed
    file.unlink()
    assert "Zoë: 2.5 -> needs review" in judge(source).said


@pytest.mark.parametrize("task, folder", [("4b", "04-mvcc/given"), ("5e", "05-cluster/server"), ("5e", "03-raft/new")])
def test_any_input_of_the_build_regrades(grade, small_course, tmp_path, task, folder):
    source = write(tmp_path / "in", {"a/notes.md": "no code, so nothing is compiled"})
    file = small_course / "labs" / folder / "added.inl"
    for text, judged in (("", ["a"]), ("", []), ("// corrected", ["a"])):
        write(file, text)
        assert Results(None, grade("class", source, "--lab", task, course=small_course).stdout).judged == judged


def test_results_of_0_2_0_open_whole(judge, root, tmp_path):
    old = Results(root / "grader/tests/data/class-0.2.0")
    shutil.copytree(old.folder, tmp_path / "in-1a")
    source = write(tmp_path / "in", {"b_LATE_102_5010_box.hpp": GOOD, "e_105_text.html": ""})
    results = judge(source, "--for", "canvas", status=1)
    for heading in old.table("results.csv")[0]:
        assert results.column(heading) == old.column(heading)
    assert results.gradebook() == old.gradebook() == {"102": "10"}
    assert results.report("102").endswith(old.report("102"))
    assert Results(results.folder / "edited/1").table("results.csv") == old.table("results.csv")
    results.decide("102", decision="keep")
    assert "not judged again" in judge(source, "--publish").said
    results.decide("102", decision="")
    assert judge(source, "--publish").scores["102"] == "15"


@pytest.mark.full
def test_a_killed_run_judges_nobody_twice(root, grade, sandbox, mutant, tmp_path):
    kinds = [GOOD, (root / "labs" / BOX).read_text() + "struct Begun {};\n",
             *map(mutant, ("assign-leaks", "move-keeps-pointer", "upcast-slices"))]
    files = {f"{name}.hpp": GOOD for name in ("=1+1", "-rf", 'Zoë "Z", Ångström', "two\nlines")}
    for number in range(35):
        text = kinds[number // 7]
        folder = {"src/patina/box.hpp": text}
        ending, content = ((".hpp", text), (".zip", zip_of(folder)), ("", folder))[number % 3]
        files[f"learner-{number:02}{ending}"] = content
    files["damaged.zip"] = files["learner-01.zip"][:300]
    words = ("class", write(tmp_path / "in", files), "--lab", "1a", "--public-only")
    results = Results(tmp_path / "in-1a")

    def records():
        return {(file.name, file.stat().st_ino) for file in results.folder.glob("records/" + "?" * 16 + ".json")}

    with subprocess.Popen([root / "build/grader/grader", *words], cwd=root) as first:
        while len(records()) < 15 and first.poll() is None:
            time.sleep(0.2)
        first.kill()
    before = records()
    assert 15 <= len(before) < 40
    grade(*words)
    assert before < records() and len(records()) == len(results.scores) == 40
    results.check_agreement(True)
    assert float(results.scores["'=1+1.hpp"]) > 0
    assert next(iter(results.column("review").items())) == ("damaged.zip", "refused")
    assert Results(None, grade(*words).stdout).judged == []
