# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The board, and what the guests' port refuses."""
import json
import os
import re
import socket
from unittest import mock

import pytest
from rooms import Caller, RoomTest, page, port_for_restarts, until


def failing(test, rule=""):
    return {"3a.01": {"verdict": "PASS", "rule": ""}, test: {"verdict": "WRONG", "rule": rule}}


class InContainer(RoomTest):
    def setUp(self):
        with mock.patch.dict(os.environ, PATINA_ROOM_PUBLISHED_AT="127.0.0.9 "):
            room = self.start(self.folder(), "room", "--listen", "127.0.0.1", "--port", 0)
        found = until(lambda: re.search(r":(\d+)/\?key=(\w+)\n.*\n.* 127.0.0.9:(\d+) (\w+) ", room.printed()))
        self.host, self.key, self.port, self.code = Caller(int(found[1])), found[2], int(found[3]), found[4]

    def test_the_controls_need_the_key_and_show_the_laptops_address(self):
        for key in ("", self.code, self.key[:-1]):
            for path in ("/board", "/clock"):
                self.assertEqual(self.host.send(path, {}, {"X-Host-Key": key})[0], 401)
        board = json.loads(self.host.send("/clock", {}, {"X-Host-Key": self.key})[1])
        self.assertEqual(board["host"]["addresses"], [f"127.0.0.9:{self.port}"])

    @pytest.mark.full
    @pytest.mark.usefixtures("chromium")
    def test_a_browser_shows_the_controls_only_with_the_key(self):
        for query, is_shown in ((f"?key={self.key}", True), ("?key=WRONG", False), ("", False)):
            shown = page(f"http://127.0.0.1:{self.host.port}/{query}")
            self.assertEqual('<footer id="controls">' in shown, is_shown, shown)
            self.assertEqual(f"./grade join 127.0.0.9:{self.port} {self.code}" in shown, is_shown)
            self.assertNotIn(self.key, shown)

    def test_a_hundred_pairs_join_from_one_address(self):
        callers = [Caller(self.port) for _ in range(100)]
        for number, caller in enumerate(callers):
            caller.address = callers[0].address
            caller.ask("/join", code=self.code, name=f"pair {number}")


class Board(RoomTest):
    def setUp(self):
        self.home = self.folder_with_export()
        self.open_room(port=port_for_restarts())

    def test_pairs_stay_in_the_order_of_joining_and_the_commonest_rule_has_its_hint(self):
        for name, rule in (("Zoë & 李", "raft.term-order"), ("a", ""), ("b", "no rule of the course")):
            self.guest(name).ask("/report", tests=failing("3a.16", rule))
        board = self.board()
        self.assertEqual([pair["name"] for pair in board["pairs"]], ["Zoë & 李", "a", "b"])
        self.assertEqual(board["pairs"][0]["verdicts"][:3], ["PASS", "WRONG", ""])
        self.assertEqual((board["stuck"]["rule"], board["stuck"]["pairs"]), ("raft.one-vote", 2))
        self.assertIn("remember a vote", board["stuck"]["hint"])

    def test_each_lab_starts_clean_and_has_a_head_and_a_hint_for_each_test(self):
        for lab in ("01", "02", "03", "04", "05"):
            self.host.ask("/end")
            self.reopen_room(lab)
            guest, board, hints = self.guest("same name"), self.board(), set()
            self.assertFalse(board["finale"]["has_ended"])
            self.assertFalse(set(board["heads"]) & set(board["steps"]))
            for step in board["steps"]:
                guest.ask("/report", tests={step: {"verdict": "WRONG", "rule": ""}})
                hints.add(self.board()["stuck"]["hint"])
                guest.ask("/report", tests={step: {"verdict": "PASS", "rule": ""}})
            self.assertEqual(len(hints), len(board["steps"]))

    def test_a_pair_keeps_its_row_when_the_address_changes(self):
        folder = self.join(self.folder(), "pair")
        pairs = self.board()["pairs"]
        self.reopen_room()
        self.join(folder, "pair")
        self.assertEqual(self.board()["pairs"], pairs)

    def test_a_hundred_pairs_stay_connected_from_behind_one_address(self):
        callers = [Caller(self.port) for _ in range(100)]
        for number, caller in enumerate(callers):
            caller.address = callers[0].address
            caller.ask("/join", code=self.code, name=f"pair {number}")
        self.assertEqual(len(self.board()["pairs"]), 100)

    def test_a_killed_host_comes_back_as_it_was_and_guests_deliver_by_themselves(self):
        folder = self.join(self.folder(), "pair")
        self.command(folder, "help-me")
        self.host.ask("/clock")
        code = self.code
        self.room.kill()
        self.room.wait()
        self.assertEqual(self.command(folder, "help-me")[0], 75)
        with open(folder / ".grader/guest/outbox", "a") as outbox:
            outbox.write("3a.01 PASS raft.waits\n")
        self.start(folder, "deliver")
        self.open_room(port=self.port)
        until(lambda: self.board()["pairs"][0]["verdicts"][0] == "PASS")
        self.assertEqual(self.code, code)
        self.assertIsNotNone(self.board()["pairs"][0]["hand_s"])
        self.assertIsNotNone(self.board()["clock_s"])

    def test_who_joins_again_keeps_the_place_and_who_leaves_is_gone(self):
        folder = self.join(self.join(self.folder(), "old"), "new")
        self.assertEqual([pair["name"] for pair in self.board()["pairs"]], ["new"])
        self.assertEqual(self.command(folder, "leave")[0], 0)
        self.assertEqual(self.board()["pairs"], [])
        self.assertFalse((folder / ".grader/guest").exists())

    def test_after_five_wrong_codes_an_address_waits_and_others_do_not(self):
        caller = Caller(self.port)
        answers = [caller.send("/join", {"code": "WRONG", "name": "x"})[0] for _ in range(6)]
        self.assertEqual(answers, [403] * 5 + [429])
        self.assertEqual(caller.send("/board", {"code": self.code})[0], 429)
        self.assertNotIn("host", Caller(self.port).ask("/board", code=self.code))

    def test_forged_tokens_and_the_hosts_controls_are_refused(self):
        guest = self.guest("pair")
        for token in ("", guest.token[:-1], guest.token.lower(), "A" * 32):
            self.assertEqual(Caller(self.port, token).send("/leave", {})[0], 401)
        for path in ("/deal", "/cut", "/clock", "/remove", "/stop", "/restart", "/end", "/dismiss"):
            self.assertEqual(guest.send(path, {"id": 1})[0], 404)
        for header in ({"Content-Type": "text/plain"}, {"Host": "elsewhere.example"}):
            self.assertEqual(self.host.send("/remove", {"id": 1}, header)[0], 403)

    def test_a_name_is_short_plain_text_of_one_pair(self):
        self.guest("taken")
        for name in ("<b>x</b>", "a\nb", "\x1b[2J", "\u202eabc", "\x9b", " ", "x" * 25, 7, "taken"):
            self.assertIn(Caller(self.port).send("/join", {"code": self.code, "name": name})[0], (400, 409), name)

    def test_oversize_and_malformed_requests_are_refused(self):
        guest = self.guest("pair")
        for body in (b"", b"[]", b"\xff", b'{"a":' + b"[" * 30000 + b"]" * 30000 + b"}", b'{"tests":{"3a.01":7}}'):
            self.assertEqual(guest.send("/report", body)[0], 400)
        for head, status in ((b"Content-Length: 70000", b"413"), (b"Content-Length: -1", b"400"),
                             (b"X: " + b"x" * 9000, b"431")):
            with socket.create_connection(("127.0.0.1", self.port)) as raw:
                raw.sendall(b"POST /report HTTP/1.1\r\n" + head + b"\r\n\r\n")
                self.assertEqual(raw.recv(12)[9:], status)

    def test_a_flood_is_refused_and_holds_up_nobody_else(self):
        guest = self.guest("loud")
        until(lambda: any(guest.send("/report", {})[0] == 429 for _ in range(200)))
        idle = [socket.create_connection(("127.0.0.1", self.port), 10, (guest.address, 0)) for _ in range(150)]
        self.assertEqual(idle[-1].recv(1), b"")
        self.guest("quiet")
        for each in idle:
            each.close()
