# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""A newer version of the course never changes a grade silently."""

import io
import shutil
import zipfile

import pytest

from classroom import BOX, GOOD, OWN_BOX, QUESTIONS, TAKES_NULL, replace, write, zip_of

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


def test_work_that_loses_points_on_other_tests_needs_review(judge, lab, packed, tmp_path):
    source = write(tmp_path / "in", {"a_101_5001_a.zip": packed(GOOD), "b_102_5002_b.zip": packed(TAKES_NULL),
                                     "c_103_5003_box.hpp": TAKES_NULL})
    results = judge(source, "--for", "canvas")
    assert results.scores == {"101": "15", "102": "10", "103": "10"}
    assert results.said.count("unknown version") == 1 and "unknown version of Patina: 1." in results.said
    assert "They are from: c (103)\n" in results.said

    replace(lab / "tests/1a/three.cpp", *NEWER_CHECK)
    write(source, {"d_104_5004_d.zip": packed(TAKES_NULL), "e_105_5005_e.zip": packed(GOOD)})
    results = judge(source)
    assert results.waiting == {"102": "other-tests", "104": "other-tests"} and "may still show 10." in results.said
    assert (results.column("review")["104"], results.column("provisional")["104"]) == ("other-tests", "10")
    assert "104" not in results.gradebook() and results.scores["105"] == "15"
    assert "Task 1a loses points, and this work was packed with other public tests" in results.report("104")
    assert "What differs: the code of 1a/three.cpp." in " ".join(results.report("104").split())
    assert "other public tests" not in results.report("105")
    results.decide("104", decision="accept")
    assert "add a row with that task" in judge(source).said and results.gradebook()["104"] == "10"
    with open(results.folder / "decisions-1.csv", "a") as sheet:
        sheet.write(",1a,accept\n")
    assert judge(source).gradebook() == {"101": "15", "102": "10", "103": "10", "104": "10", "105": "15"}


def test_only_the_timeout_of_a_test_that_fails_needs_review(judge, lab, packed, request, tmp_path):
    source = write(tmp_path / "in", {"a_101_5001_a.zip": packed(TAKES_NULL)})
    original = (lab / "lab.json").read_text()
    request.addfinalizer(lambda: write(lab / "lab.json", original))
    write(lab / "lab.json", original.replace('"timeout_s": 5', '"timeout_s": 10', 1))
    assert judge(source).scores == {"101": "10"}
    write(lab / "lab.json", original.replace('"timeout_s": 5', '"timeout_s": 10', 3))
    results = judge(write(source, {"b_102_5002_b.zip": packed(TAKES_NULL)}))
    assert results.column("review") == {"101": "other-tests", "102": "other-tests"}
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
def test_a_stricter_test_lowers_no_grade_unasked(judge, lab, packed, tmp_path):
    roomy = GOOD.replace("T* pointer_", "char room_[999] = {};\n  T* pointer_", 1)
    source = write(tmp_path / "in", {"a_101_5001_a.zip": packed(roomy)})
    assert judge(source).scores == {"101": "15"}
    replace(lab / "tests/1a/three.cpp", "== 7); }", "== 7); CHECK(sizeof(Box<int>) < 999); }")
    results = judge(source)
    assert results.waiting == {"101": "other-tests"} and "The last grade was 15." in results.said
