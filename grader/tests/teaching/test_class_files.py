# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Tests `class` with the odd files that learners hand in: names in old code pages, unusual archives, and sources that
do not compile as intended.
"""

import json

import pytest
from classroom import BOX, GOOD, LEAKS, rar_of, write, zip_of

DOCX = zip_of({"word/document.xml": "<document/>"})


@pytest.mark.parametrize("code_page, names", [
    ("gbk", "张三 李四 谢强"), ("cp437", "Müller Möller"), ("cp866", "Иванов Петрова"), ("big5", "許功蓋 陳小明"),
    ("cp932", "山田 鈴木"), ("cp949", "김민수 이영희"), ("cp852", "Michał Paweł"), ("cp737", "Νίκος Μαρία")])
def test_names_in_a_code_page_need_the_flag(judge, tmp_path, code_page, names):
    source = write(tmp_path / "in.zip", zip_of({f"{name}/notes.md": "" for name in names.split()}, code_page))
    assert f"in {source} is not in UTF-8. Name its encoding with --encoding" in judge(source, status=2).said
    assert set(judge(source, "--encoding", code_page).scores) == set(names.split())
    assert "cannot be read as" in judge(source, "--encoding", "none", status=2).said


def test_a_class_from_chinese_windows(judge, tmp_path):
    expected = {
        "张三.zip": (zip_of({"实验一/box.hpp": ("// 实验一\n" + GOOD).replace("\n", "\r\n").encode("gbk"),
                           "实验一/实验报告.docx": DOCX}, "gbk"), "15", ""),
        "李四.zip": (zip_of({"实验一/box - 副本.hpp": LEAKS}, "gbk"), "10", "实验一/box - 副本.hpp"),
        "赵六.rar": (rar_of({"实验一/box.hpp": GOOD}, 5), "15", ""),
        "孙七.rar": (rar_of({"实验一/box.hpp": GOOD, "实验一/实验报告.docx": DOCX}, 5), "15", ""),
        "周八.zip": (zip_of({"2026周八box.hpp": GOOD}, "gbk"), "15", "2026周八box.hpp"),
        "吴九.zip": (zip_of({"第一版/box.hpp": LEAKS, "最终版/box.hpp": GOOD}, "gbk"), "", "最终版"),
        "郑十.zip": (zip_of({"box.hpp": LEAKS, "box（最终版）.hpp": GOOD}, "gbk"), "", "（最终版）"),
        "王五.hpp": (GOOD.replace("delete pointer_;", "delete pointer_；").encode("gbk"), "", "compile"),
        "名单.xlsx": (DOCX, "", "among others: 名单.xlsx")}
    source = write(tmp_path / "in.zip", zip_of({"一班/" + name: row[0] for name, row in expected.items()}, "gbk"))
    results = judge(source, "--encoding", "GBK", "--roster", write(tmp_path / "roster.csv", "姓名\n张三\n张\n"))
    assert results.scores == {name: row[1] for name, row in expected.items()}
    for name, note in results.column("note").items():
        assert expected[name][2] in note and bool(note) == bool(expected[name][2]), name
    assert "nothing: 1\n  张\n" in results.said


@pytest.mark.parametrize("version", [4, 5])
def test_a_rar_that_ends_in_a_zip_is_a_rar(judge, tmp_path, version):
    files = {"a.rar": rar_of({"box.hpp": GOOD, "report.docx": DOCX}, version), "b.zip": zip_of({"labs/" + BOX: GOOD})}
    assert judge(write(tmp_path / "in.rar", rar_of(files, version))).scores == {"a.rar": "15", "b.zip": "15"}


@pytest.mark.parametrize("form", ["lab_01_202601010{0}_name{0}.zip", "cs101_2026_101{0}_box.hpp"])
def test_numbered_names_are_not_joined_unasked(judge, tmp_path, form):
    source = write(tmp_path / "in", {form.format(number): DOCX for number in range(3)})
    assert "--plain" in judge(source, status=2).said
    assert len(judge(source, "--plain").scores) == 3
    assert len(judge(source, "--for", "canvas", "-o", tmp_path / "out", into=tmp_path / "out").scores) == 1


def test_an_unknown_platform_gets_a_row_for_each_entry(judge, tmp_path):
    names = {"7-9 - A - Oct 1, 2026 915 AM", "7-9 - A - Oct 2, 2026 1015 PM"}
    source = write(tmp_path / "in.zip", zip_of({"index.html": "", **{name + "/box.hpp": GOOD for name in names}}))
    assert judge(source).scores == {"index.html": "", **dict.fromkeys(names, "15")}


def test_a_comment_that_swallows_a_line_is_named(judge, grade, small_course, tmp_path):
    text = GOOD.replace("delete pointer_;", "// 成功\r\n    delete pointer_;").encode("big5")
    place = "box.hpp:" + str(GOOD[:GOOD.index("delete pointer_;")].count("\n") + 1)
    results = judge(write(tmp_path / "in", {"a/box.hpp": text}))
    assert results.scores == {"a": "15"} and place in results.report("a")
    write(small_course / "labs" / BOX, text)
    assert place + ": this comment hides" in grade("run", "1a.02", course=small_course, status=1).stdout


def test_work_with_which_only_a_hidden_test_does_not_compile_needs_review(judge, small_course, lab, request, tmp_path):
    original = (lab / "lab.json").read_text()
    manifest = json.loads(original)
    manifest["tests"].insert(3, {**manifest["tests"][0], "id": "1a.h01", "visibility": "hidden", "sibling": "1a.01"})
    write(lab / "lab.json", json.dumps(manifest))
    request.addfinalizer(lambda: write(lab / "lab.json", original))
    hidden = write(small_course / "grader/hidden/01-ownership/1a/names.cpp", """#include <testkit/catch.hpp>
#include <patina/box.hpp>
#ifdef MY_HABIT
#error This test cannot stand the habit.
#endif
TEST_CASE("1a.h01 A Box holds eight", "[1a.h01]") { CHECK(*patina::Box<int>::make(8) == 8); }
""")
    request.addfinalizer(hidden.unlink)
    results = judge(write(tmp_path / "in", {"a/box.hpp": GOOD, "b/box.hpp": GOOD + "#define MY_HABIT\n"}))
    assert results.scores == {"a": "15", "b": ""}
    assert results.column("review")["b"] == "does-not-build"
    assert "1a passes its public tests, but hidden tests do not compile" in results.column("note")["b"]
