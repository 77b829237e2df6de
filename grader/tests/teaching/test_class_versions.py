# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""A newer version of the course never changes a grade silently."""

import io
import shutil
import zipfile

import pytest

from classroom import BOX, GOOD, OWN_BOX, QUESTIONS, ROOT, TAKES_NULL, Results, replace, write, zip_of

# This folder holds the results of grading OLDER_UPLOADS with version 0.5.0 and `--for canvas`. The teacher gave learner
# 102 the score 0 and a remark, made the copy from-assistant.csv, and then withdrew the score and the remark.
OLDER = ROOT / "grader/tests/data/class-0.5.0"
OLDER_TERM = {"assignments.ini": "[one]\n1a = 30\nwritten = why.md, 10\nwritten = draw.md, 10\n",
              "why.md": QUESTIONS, "draw.md": "Draw the heap.\n"}
OLDER_UPLOADS = {
    **{f"{who}_box.hpp": OWN_BOX for who in ("a_101_5001", "b_102_5002", "c_LATE_103_5003", "d_104_5004")},
    "a_101_6001_why.md": "Ça va. ![](data:image/png;base64,UE5H)", "b_102_text.html": "<p>2<sup>32</sup></p>",
    "c_LATE_103_6003_essay.pdf": "%PDF", "d_104_6004_why.md": "Mine"}
NEWER_CHECK = ("== 7); }", "== 7); CHECK(sizeof(Box<int>) > 0); }")


@pytest.fixture(scope="module")
def stamps():
    return {}


@pytest.fixture
def packed(grade, small_course, lab, stamps):
    """Returns a function that packs a box.hpp as `submit` would. The package has the stamp (the digest of the public
    tests) from before any test was edited.
    """
    if not stamps:
        package = small_course / "build/stamped.zip"
        grade("submit", "1a", "-o", package, course=small_course, status=None)
        stamps[".patina/submitted"] = zipfile.ZipFile(io.BytesIO(package.read_bytes())).read(".patina/submitted")
    return lambda box: zip_of({**stamps, "labs/" + BOX: box})


def test_work_that_loses_points_on_other_tests_is_held(judge, lab, packed, tmp_path):
    source = write(tmp_path / "in", {"a_101_5001_a.zip": packed(GOOD), "b_102_5002_b.zip": packed(TAKES_NULL),
                                     "c_103_5003_box.hpp": TAKES_NULL})
    results = judge(source, "--for", "canvas")
    assert results.scores == {"101": "15", "102": "10", "103": "10"}
    assert results.said.count("unknown version") == 1 and "unknown version of Patina: 1." in results.said
    assert "They are from: c (103)\n" in results.said

    # A published grade needs no review as long as the changed tests do not lower it.
    replace(lab / "tests/1a/three.cpp", *NEWER_CHECK)
    assert judge(source).scores == {"101": "15", "102": "10", "103": "10"}

    write(source, {"d_104_5004_d.zip": packed(TAKES_NULL), "e_105_5005_e.zip": packed(GOOD)})
    results = judge(source)
    assert (results.column("review")["104"], results.column("provisional")["104"]) == ("other-tests", "10")
    assert "104" not in results.gradebook() and results.scores["105"] == "15"
    assert "Task 1a loses points, and this work was packed with other public tests" in results.report("104")
    assert "What differs: the code of 1a/three.cpp." in " ".join(results.report("104").split())
    assert "other public tests" not in results.report("105")
    assert judge(source, "--reviewed", "104").gradebook()["104"] == "10"


def test_only_the_timeout_of_a_test_that_fails_needs_review(judge, lab, packed, request, tmp_path):
    source = write(tmp_path / "in", {"a_101_5001_a.zip": packed(TAKES_NULL)})
    original = (lab / "lab.json").read_text()
    request.addfinalizer(lambda: write(lab / "lab.json", original))
    write(lab / "lab.json", original.replace('"timeout_s": 5', '"timeout_s": 10', 1))
    assert judge(source).scores == {"101": "10"}
    write(lab / "lab.json", original.replace('"timeout_s": 5', '"timeout_s": 10', 3))
    results = judge(write(source, {"b_102_5002_b.zip": packed(TAKES_NULL)}))
    assert results.column("review") == {"101": "", "102": "other-tests"}
    assert "What differs: the timeout of 1a.03 was 5 s, and is 10 s." in results.column("note")["102"]


def test_a_task_that_was_assigned_after_the_handout_needs_review(grade, graded, teacher, tmp_path):
    plan = write(teacher / "assignments.ini", "[one]\nwritten = why.md, 10\n")
    write(teacher / "why.md", QUESTIONS)
    answer = write(teacher.parent / "assignments/one/why.md", "So.")
    grade("submit", "one", "-o", tmp_path / "a.zip", course=teacher.parent)
    shutil.rmtree(answer.parent.parent)
    stamp = zipfile.ZipFile(tmp_path / "a.zip").read(".patina/submitted")
    source = write(tmp_path / "in", {"a_101_5001_a.zip": zip_of({".patina/submitted": stamp, "box.hpp": OWN_BOX})})
    replace(plan, "written", "1a = 30\nwritten")
    results = graded(source)
    assert results.column("review") == {"101": "other-tests"}
    assert "did not have that task" in results.column("note")["101"]


@pytest.mark.full
def test_a_stricter_test_lowers_no_published_grade_unasked(judge, lab, packed, tmp_path):
    roomy = GOOD.replace("T* pointer_", "char room_[999] = {};\n  T* pointer_", 1)
    source = write(tmp_path / "in", {"a_101_5001_a.zip": packed(roomy)})
    judge(source).decide("101", decision="keep")
    replace(lab / "tests/1a/three.cpp", "== 7); }", "== 7); CHECK(sizeof(Box<int>) < 999); }")
    held = judge(source, status=1)
    assert held.scores == {"101": "15"} and "it was packed with other public tests" in held.said
    assert judge(source, "--publish").column("review") == {"101": "other-tests"}


@pytest.fixture
def older(teacher, tmp_path):
    write(teacher, OLDER_TERM)
    write(tmp_path / "in", OLDER_UPLOADS)
    shutil.copytree(OLDER, tmp_path / "in-one")
    return Results(OLDER)


def test_results_of_0_5_0_open_whole(graded, older, tmp_path):
    results = graded(tmp_path / "in")
    assert results.table("results.csv") == older.table("results.csv") and results.decisions() == older.decisions()
    assert results.gradebook() == older.gradebook() == {"101": "37.5", "102": "29", "103": "25"}
    assert all(results.report(who) == older.report(who) for who in older.scores)
    assert not (results.folder / "edited").exists() and "no longer has" not in results.said
    assert "<img" in results.card("101") and "2^(32)" in results.card("102")

    merged = graded(tmp_path / "in", "--merge", OLDER / "from-assistant.csv")
    assert merged.gradebook() == {**older.gradebook(), "104": "31"}
    assert merged.column("remark") == older.column("remark")


def test_no_grade_of_0_5_0_changes_unasked(graded, older, teacher, tmp_path):
    plan = teacher / "assignments.ini"
    replace(plan, "written = why.md, 10\n", "")
    assert "knew the written parts only by their order" in graded(tmp_path / "in", "--publish", status=2).said
    write(teacher, OLDER_TERM)
    replace(plan, "30", "60")
    held = graded(tmp_path / "in", status=1)
    assert held.gradebook() == older.gradebook() and 'score "25" was given out of 50' in held.said
    replace(plan, "written = why.md, 10\n", "")
    assert graded(tmp_path / "in", status=1).gradebook() == older.gradebook()
    published = graded(tmp_path / "in", "--publish", "--written-points", "scale")
    assert published.gradebook() == {"101": "50", "102": "45", "103": "35"}
