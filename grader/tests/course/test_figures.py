# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The page of benchmarks has every row of every bench, and its tables mark the rows in which our code is slower.

Each core task has a picture, and the committed pictures equal those that draw_book.py draws.
"""

import importlib
import json
import re
import sys

import pytest
from course_files import TASKS


@pytest.fixture
def write(root, monkeypatch):
    monkeypatch.syspath_prepend(root / "grader/figures")
    return importlib.import_module("write")


def test_the_page_leaves_out_no_row(root, write):
    page = write.PAGE.read_text()
    rows = [row for path in root.glob("labs/*/bench/rows.json") for row in json.loads(path.read_text())["rows"]]
    assert rows
    assert [row["title"] for row in rows if f"| {row['title']} " not in page] == []


def test_a_table_has_the_spread_and_marks_a_loss(write):
    peers = [{"side": "slow", "ratio": [0.412, 0.5, 1.1]}, {"side": "fast", "ratio": [0.9, 1.234, 20]}]
    row = {"id": "put", "title": "Put", "rounds": 3, "time": "wall", "ns": [1, 12345, 99999], "peers": peers}
    table = write.tables.lab({"pairs": 15, "rows": [row]})
    assert table.endswith("| Put (n=3) | 12.3 µs wall | slow: 0.50 (0.41–1.10), **fast: 1.23 (0.90–20.0)** |\n")


def test_the_waits_stand_beside_their_goals_and_a_miss_is_bold(write):
    wait = {"wall_s": 4.0, "cpu_s": 7.0}
    tasks = [{"id": task, "watch": {"wrong_edit_s": seconds, "typo_s": 0.5, "next_failure_s": 3.0}, "one_test": wait,
              "whole_task": wait, "first_run": wait} for task, seconds in (("1a", 0.9), ("4e", 8.0))]
    goals = [{"id": "watch-median", "goal_s": 1.2, "met": True}, {"id": "watch-max", "goal_s": 5, "met": False},
             {"id": "lab-03", "seconds": 7.0, "goal_s": 60, "met": True}]
    table = write.tables.waits({"tasks": tasks, "goals": goals, "first": [{"id": "lab-03", "wait": wait}],
                                "versions": "v", "processors": 2, "processor": "p"})
    assert "(n=2) | 0.90 s, goal 1.2 s | 4e: **8.0 s**, goal 5 s |" in table
    assert "workshop | 4.0 s | 7.0 s, goal 60 s |" in table


def test_the_waits_and_judge_mode_are_renewed_on_another_machine(write, monkeypatch):
    written = []
    monkeypatch.setattr(write, "write", written.append)
    monkeypatch.setattr(write.measure, "machine", lambda: "another machine")
    monkeypatch.setattr(sys, "argv", ["write.py", "--resume", "--only", "waits", "judge"])
    write.main()
    sys.argv.append("room")
    with pytest.raises(SystemExit, match="from another machine"):
        write.main()
    assert written == ["waits", "judge"]
    table = write.tables.judge({"labs": {"01": 9.6}, "versions": "v", "processors": 2, "processor": "p"})
    assert table.endswith("| seconds (n=1) | 10 |\n\nMeasured with v, on 2 cores of an p.\n")


def test_a_part_replaces_only_its_own_section(write):
    page = write.PAGE.read_text()
    for part in write.PARTS:
        page = write.with_section(page, part, f"new {part}\n")
    assert [line for line in page.splitlines() if line.startswith(("new ", "|"))] == [
        f"new {part}" for part in write.PARTS]


def test_the_books_pictures_are_up_to_date(root, run, tmp_path, pytestconfig):
    book = root / "docs/pictures/book"
    for folder in (tmp_path, book) if pytestconfig.getoption("rewrite") else (tmp_path,):
        run(sys.executable, "-B", root / "docs/pictures/source/draw_book.py", folder)
    drawn, kept = ({path.name: path.read_bytes() for path in folder.iterdir()} for folder in (tmp_path, book))
    assert [name for name in drawn | kept if drawn.get(name) != kept.get(name)] == [], "run this test with --rewrite"


def test_each_core_task_has_a_diagram_or_a_described_picture(root):
    pages = {name: (root / task["chapter"]).read_text() for name, task in TASKS.items() if task["kind"] == "core"}
    assert pages
    assert [name for name, page in pages.items()
            if not re.search(rf"```mermaid|!\[[^]]{{40,}}\]\(\.\./\.\./pictures/book/{name}\.svg\)", page)] == []
