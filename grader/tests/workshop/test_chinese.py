# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The workshops in Chinese. Output that is meant for programs stays in English."""

import json
import os
import re
import shutil
import unicodedata
import urllib.request

import pytest
from rooms import ROOT, WORK, RoomTest, until
from test_paths import paste
from test_typed import PARTS, Typed

CHINESE = re.compile("[\u4e00-\u9fff]")


def width_of(line):
    return sum(2 if unicodedata.east_asian_width(character) in "WF" else 1 for character in line)


@pytest.mark.parametrize("settings, typed, passed", [
    ("LANG=zh_CN.UTF-8", "next", "zh next"),
    ("LANG=C LC_MESSAGES=zh_SG.utf8", "", "zh"),
    ("LANG=zh_CN.UTF-8 LC_ALL=C", "next", "next"),
    ("LANG=zh_CN.GBK", "next", "next"),
    ("LANG=zh_TW.UTF-8", "next", "next"),
    ("LANG=zh_CN.UTF-8 PATINA_LANG=en", "next", "en next"),
    ("LANG=zh_CN.UTF-8", "run --lang=en 3a", "en run 3a"),
    ("", "--lang zh play 03 -- --lang en", "zh play 03 -- --lang en"),
    ("", "zh --lang", "zh --lang"),
    ("", "--lang fr", "--lang fr"),
])
def test_the_start_script_chooses_the_language(settings, typed, passed, run, tmp_path):
    (tmp_path / "grader/cmake").mkdir(parents=True)
    (tmp_path / "grader/cmake/bootstrap.sh").write_text('echo ${PATINA_LANG-} "$@"; exit')
    done = run("env", "-i", f"PATH={os.environ['PATH']}", *settings.split(), shutil.copy(ROOT / "grade", tmp_path),
               *typed.split())
    assert done.stdout.strip() == passed


def test_the_start_script_translates_what_it_knows(run):
    script = '. "$PATINA_ROOT/grader/cmake/bootstrap.sh"; patina_say "Installing: g++ *" "" "Do it now?" Other'
    done = run("sh", "-euc", script, env={"PATINA_ROOT": ROOT, "PATINA_LANG": "zh"})
    assert done.stderr == "正在安装：g++ *\n\n现在安装吗？\nOther\n"


def test_titles_are_translated_and_columns_align(grade, labs):
    path = [test for lab in ("01-ownership", "02-concurrency", "03-raft")
            for test in labs[lab]["workshop"] + labs[lab].get("workshop_bonus", [])]
    assert all(CHINESE.search(line) for line in grade("list", *path, "--lang", "zh").stdout.splitlines())
    rows = re.findall(r"^(  \d\w .*  )\d+ 个测试", grade("--lang=zh", "list").stdout, re.M)
    assert len({width_of(row) for row in rows}) == 1


@pytest.mark.parametrize("lab", ["01", "02", "03"])
def test_the_room_translates_its_pages_and_a_guest_its_refusals(lab, request):
    room = RoomTest()
    room.home = room.folder_with_export()
    request.addfinalizer(room.doCleanups)
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("PATINA_LANG", "zh")
        room.open_room(lab)
        join = ("join", f"１２７。0.0.1：{room.port}", "WRONG", "--name", "A")
        assert "加入码不对" in room.command(room.folder(), *join)[1]
    assert "The join code is wrong" in room.command(room.folder(), *join)[1]
    assert all(CHINESE.search(head) for head in room.board()["heads"])
    browser = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    pages = [*ROOT.glob("grader/workshop/pages/*.html"), *ROOT.glob("grader/workshop/talks/*.html")]
    for name in [page.name for page in pages] + ["words.js", "runs.json"]:
        page = browser.open(f"http://127.0.0.1:{room.port}/{name}").read().decode()
        prose = r'(?<!<code)(?<!id="join")(?<!<dt)(?<!translate="no")>([^<]*)'
        texts = re.findall(prose if name.endswith("html") else r'": "(.*?)"', page)
        english = {text for text in texts if re.search("[a-z]", text) and not CHINESE.search(text)}
        assert english <= {"Patina", "Raft", "Leader", "Follower", "Candidate", "English", " ../patina-course"}, name


def test_a_hint_for_a_test_begins_with_its_rule(grade):
    assert re.match(r"(?s)4c.01 checks the rule mvcc\..*includes test 4c.01", grade("hint", "4c.01", "--seen").stdout)


def test_a_project_is_called_one(grade):
    assert "a project" in grade("explain", "3j").stdout.splitlines()[0]


@pytest.fixture(scope="module")
def guest(grade, scratch):
    """The folder of a guest whose Raft nodes accept messages from old terms, and vote twice in a term."""
    folder = scratch(f"{WORK.name}/chinese")
    grade("handout", folder, "--through", "03", "--workshop", "03", "--lang", "zh")
    first = grade("next", "--lang", "zh", course=folder, status=1).stdout
    assert "待完成：随机选取" in first and "把 election_elapsed_ticks 清零" in first
    paste(folder, "03", PARTS)
    for name, right, wrong in (("election", "is_free && ", ""), ("terms", "return false", "return true")):
        file = folder / f"labs/03-raft/src/patina/raft/{name}.hpp"
        file.write_text(file.read_text().replace(right, wrong))
    return folder


@pytest.mark.full
def test_a_handout_has_both_languages(guest, grade):
    assert CHINESE.findall((guest / "README.md").read_text()) == list("简体中文")
    hints = "".join(grade("hint", "3a.16", "--lang", "zh", course=guest).stdout for _ in range(3))
    assert not re.findall(r"\b(?:the|and|of)\b.*", (guest / "README.zh-CN.md").read_text() + hints)
    assert max(map(width_of, hints.splitlines())) <= 100


@pytest.mark.full
@pytest.mark.parametrize("test", ["3a.16", "3a.45"])
def test_what_programs_read_is_the_same(test, guest, grade):
    def printed(*words):
        return grade(*words, course=guest, env={"PATINA_LANG": "zh"}, status=None).stdout

    capsule = guest / json.loads(printed("run", test, "--format", "json"))["labs"][0]["tasks"][0]["tests"][0]["capsule"]
    english = capsule.read_text()
    assert "在此失败" in printed("run", test)
    assert capsule.read_text() == english and not CHINESE.search(english)
    assert "完全相同" in printed("replay", capsule)
    for name in ("json", "junit", "gradescope", "exercism", "github", "autolab"):
        assert (report := printed("run", test, "--format", name)) and not CHINESE.search(report)
    assert not CHINESE.search(printed("show", capsule, "--shiviz") + printed("show", capsule, "--script"))
    assert "needs to know what to judge" in grade("run", "--mode", "judge", "--lang", "zh", status=2).stderr


@pytest.mark.full
@pytest.mark.parametrize("language", ["en", "zh"])
def test_watch_fits_80_by_24(language, guest, request):
    (guest / "grade").write_text(f'#!/bin/sh\nstty rows 24 cols 80\nexec "{ROOT}/build/grader/grader" "$@"\n')
    watch = Typed(guest, ["watch"], {"PATINA_LANG": language, "TERM": "xterm", "NO_COLOR": "1"})
    request.addfinalizer(watch.kill)

    def screens():
        """Each finished screen: from where the terminal was cleared to the list of keys."""
        return re.findall(r"\033\[2J((?:(?!\033\[2J).)*?   q \w+)\n", watch.printed, re.S)

    def height_of(screen):
        return sum(max(1, -(-width_of(line) // 80)) for line in screen.splitlines())

    # How many previews come first depends on what the guest has run before.
    until(lambda: not all(re.search("This is a preview|这是预览", screen) for screen in screens()), 300)
    for key in "nnnnnnl":
        shown = len(screens())
        os.write(watch.terminal, key.encode())
        until(lambda count=shown: len(screens()) > count, 300)
        assert height_of(screens()[-1]) > 8
    assert max(map(height_of, screens())) < 24
