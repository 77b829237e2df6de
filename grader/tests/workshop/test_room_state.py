# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""What a room remembers when it is opened again, and what it tells each guest."""

import contextlib
import http.client
import json
import re
import sqlite3

import pytest
from rooms import RoomTest, port_for_restarts, until

CHINESE = re.compile("[\u4e00-\u9fff]")


@pytest.fixture
def room():
    test = RoomTest()
    test.home = test.folder_with_export()
    yield test
    test.doCleanups()


def for_chinese_browser(port, path, body=None):
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=10)
    connection.request("POST" if body else "GET", path, body and json.dumps(body), {"Accept-Language": "zh-CN,zh"})
    return connection.getresponse().read().decode()


def test_a_room_comes_back_in_its_language_until_another_is_named(room, monkeypatch):
    monkeypatch.setenv("PATINA_LANG", "zh")
    room.open_room("01")
    for named, is_chinese in (("", True), ("en", False), ("", False)):
        monkeypatch.setenv("PATINA_LANG", named)
        room.reopen_room()
        assert bool(CHINESE.search(room.board()["title"])) == bool(CHINESE.search(room.room.printed())) == is_chinese


def test_the_command_that_brings_a_room_back_has_its_address(room):
    room.open_room("01", port=port_for_restarts())
    assert f"./grade room --listen 127.0.0.1 --port {room.port} --tick 40 brings it back" in room.room.printed()


def test_a_database_from_before_rooms_had_a_language_opens_whole(room, monkeypatch):
    room.open_room("01")
    room.guest("pair").ask("/report", tests={"1a.01": {"verdict": "PASS", "rule": ""}})
    before = room.board()
    room.room.kill()
    room.room.wait()
    with contextlib.closing(sqlite3.connect(room.home / ".grader/room/state.sqlite3")) as database, database:
        assert database.execute("DELETE FROM settings WHERE name = 'language'").rowcount == 1
    monkeypatch.delenv("PATINA_LANG")
    room.reopen_room()
    after = room.board()
    assert after.pop("host")["code"] == before.pop("host")["code"] and after == before


def test_a_chinese_phone_gets_only_chinese_and_the_projector_the_rooms_language(room):
    room.open_room("03")
    room.guest("pair").ask("/report", tests={"3a.01": {"verdict": "WRONG", "rule": ""}})
    for path in ("/", "/words.js", "/index.html", "/slides.html", "/card.html", "/invitation.html", "/game/", "/x"):
        assert CHINESE.search(for_chinese_browser(room.port, path).replace("中文版", "")), path
        assert not CHINESE.search(for_chinese_browser(room.host.port, path).replace("中文版", "")), path
    board = json.loads(for_chinese_browser(room.port, "/board", {"code": room.code}))
    refusal = for_chinese_browser(room.port, "/board", {"code": "WRONG"})
    for text in (*board["heads"], board["stuck"]["sentence"], board["stuck"]["hint"], refusal):
        assert CHINESE.search(text), text


def test_a_removed_pair_is_told_until_it_joins_again(room):
    room.open_room("01")
    folder = room.join(room.folder(), "pair")
    room.host.ask("/remove", id=room.board()["pairs"][0]["id"])
    assert "the host has removed your pair" in room.command(folder, "help-me")[1]
    until(lambda: room.command(folder, "deliver") and (folder / ".grader/guest/refused").exists())
    room.join(folder, "pair")
    assert not (folder / ".grader/guest/refused").exists()
