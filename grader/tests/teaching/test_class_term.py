# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The grader never silently gives a wrong or stale grade, loses a grade, or gives it to another learner. The fixture
`judge` checks after each step that all outputs agree.
"""

import json
import os
import shutil
import subprocess
import time
import zipfile

import pytest
from classroom import BOX, BROKEN, GOOD, LEAKS, TAKES_NULL, Results, replace, write, zip_of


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

    # The teacher accepts one upload, and overrides the score of another.
    results.decide("105", decision="accept")
    assert "by hand" in step(first, changes={"105": "0"}).said
    results.decide("103", score="12,5", remark='Only <one> "line", ça va')
    assert step(first, changes={"103": "12.5"}).judged == []
    assert 'Only <one> "line", ça va' in results.feedback()["103"]

    # The teacher edits generated files by mistake, instead of a sheet. The grader saves these edits in edited/.
    replace(results.folder / "results.csv", '"b",10', '"b",11')
    write(results.folder / "reports/b_102.txt", "Well done")
    assert "reports/b_102.txt, results.csv" in step(first).said
    assert Results(results.folder / "edited/1").scores["102"] == "11"
    assert Results(results.folder / "edited/1").report("102") == "Well done"

    # Edit a test three times: with a typo, with a wrong check, and finally correctly.
    for old, new in (("== 7)", "== sevn)"), ("== sevn)", "== 8)")):
        replace(lab / "tests/1a/three.cpp", old, new)
        said = step(first, status=70).said
        assert "reference solution also fails test 1a.01" in said and "three.cpp:6" in said
        assert "last edit" not in said
    replace(lab / "tests/1a/three.cpp", "== 8)", "== 7)")
    replace(lab / "tests/1a/three.cpp", "== testkit::this_line()", '!= "anywhere"')
    assert "b (102): 10 -> 15" in step(first, changes={"102": "15"}).said

    # Late work comes in a second download.
    del uploads["f_106_5006_box.hpp"], uploads["c_103_5003_box.hpp"]
    uploads.update({f"{who}_box-1.hpp": GOOD for who in ("f_LATE_106_5010", "g_LATE_107_5011", "c_LATE_103_5012")})
    second = write(tmp_path / "submissions (1).zip", zip_of(uploads))
    now = step(second, changes={"103": "", "106": "", "107": ""}, status=1)
    assert now.judged == ["c (103)", "f (106)", "g (107)"]
    assert now.waiting == {"103": "new-upload", "106": "late", "107": "late"}
    assert "The platform may still show 12.5." in now.said and "nothing: 1\n  H (108)" in now.said
    results.decide("103", decision="accept", adjust="-2")
    results.decide("106", decision="ignore")
    results.decide("107", decision="accept")
    assert 'c (103): score "12.5" in' in step(second, changes={"103": "13", "106": "10", "107": "15"}).said
    assert {who for who, late in results.column("late").items() if late} == {"103", "107"}

    # After a change to given code, the grader also judges learner 106's earlier upload again, although the second
    # download does not contain that upload.
    replace(lab / "given/sample/sample.cpp", "7", "0")
    assert "counts this upload, and not" in step(second, changes={"104": "15", "106": "15"}).report("106")
    assert step(second, "--again", "102").judged == ["b (102)"]

    # Canvas accepts feedback only for a learner's latest upload.
    names = zipfile.ZipFile(results.folder / "feedback.zip").namelist()
    assert {"team-2_101_5001_report.zip", "f_106_5010_report.txt", "张三_104_5004_report.txt"} < set(names)
    assert "Built in" not in results.report("101")
    assert os.listdir(results.folder / "edited") == ["1"]


def test_a_dropped_test_leaves_its_points_to_the_others(judge, tmp_path):
    source = write(tmp_path / "in", {"a/box.hpp": TAKES_NULL, "b/box.hpp": LEAKS})
    judge(source)
    results = judge(source, "--drop", "1a.03")
    assert (results.scores, results.judged) == ({"a": "15", "b": "7.5"}, [])
    assert "count for nobody: 1a.03" in results.report("a")
    assert "every test" in judge(source, "--drop", "1a.01,1a.02", status=2).said
    assert judge(source).scores == judge(source, "--drop", "1a.03").scores == {"a": "15", "b": "7.5"}
    assert list(results.sheets()) == ["decisions-1.csv", "decisions-drop.csv"]
    (results.folder / "decisions-drop.csv").unlink()
    assert judge(source).scores == {"a": "10", "b": "10"}


def test_the_cache_gives_no_stale_grade(graded, teacher, lab, request, tmp_path):
    original = (lab / "lab.json").read_text()
    request.addfinalizer(lambda: write(lab / "lab.json", original))
    plan = write(teacher / "assignments.ini", "[one]\n1a = 30\n")
    source = write(tmp_path / "in", {"a/box.hpp": TAKES_NULL})
    assert graded(source).scores == {"a": "20"}
    replace(plan, "30", "60")
    results = graded(source)
    assert (results.scores, results.judged) == ({"a": "40"}, [])
    manifest = json.loads(original)
    for change, grade in (({"weight": 8}, "20"), ({"rule": "own.box-value"}, "10")):
        manifest["tests"][2].update(change)
        write(lab / "lab.json", json.dumps(manifest))
        assert graded(source).scores == {"a": grade}

    # A machine that is too busy can cause a wrong verdict, which stays until --again.
    record, = results.folder.glob("records/cache/verdicts/*.json")
    before = (results.table("results.csv"), results.report("a"))
    for words in (["--again", "a"], []):
        replace(record, '"PASS"', '"TIMEOUT"')
        shutil.rmtree(results.folder / "records/cache/assessments")
        assert graded(source).scores == {"a": "0"}
        if not words:
            shutil.rmtree(results.folder / "records/cache")
        assert graded(source, *words).judged == ["a"] and (results.table("results.csv"), results.report("a")) == before


@pytest.mark.parametrize("task, folder", [("4b", "04-mvcc/given"), ("5e", "05-cluster/server"), ("5e", "03-raft/new")])
def test_any_input_of_the_build_regrades(grade, small_course, tmp_path, task, folder):
    source = write(tmp_path / "in", {"a/notes.md": "no code, so nothing is compiled"})
    file = small_course / "labs" / folder / "added.inl"
    for text, judged in (("", ["a"]), ("", []), ("// corrected", ["a"])):
        write(file, text)
        assert Results(None, grade("class", source, "--lab", task, course=small_course).stdout).judged == judged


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
        return {(file.name, file.stat().st_ino) for file in results.folder.glob("records/cache/assessments/*.json")}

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
