# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""What a guest's browser gets from a room without a join code: the API card and the game."""

import http.client
import socket

from course_files import LABS
from rooms import RoomTest, until

WASM = b"\0asm\1\0\0\0"


class GuestPages(RoomTest):
    def setUp(self):
        self.home = self.folder()
        (self.home / "build").unlink()
        self.open_room()

    def get(self, path, language="en"):
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=10)
        self.addCleanup(connection.close)
        connection.request("GET", path, headers={"Accept-Language": language})
        return connection.getresponse()

    def copy_game(self):
        (self.home / "build/game").mkdir(parents=True)
        (self.home / "build/game/index.html").write_text("the game")
        (self.home / "build/game/raft.wasm").write_bytes(WASM)

    def test_the_card_has_each_contract_in_the_guests_language(self):
        for path, language, is_english in (("/card.html", "en-GB,zh;q=0.5", True), ("/card.html", "zh-CN,zh", False),
                                           ("/card.en.html", "zh", True), ("/card.zh.html", "en", False)):
            card = self.get(path, language).read().decode()
            for part in LABS["03-raft"]["workshop_parts"]:
                contract = card.split(f"<dt>{part.split()[1]}<dd>")[1].partition("<")[0]
                self.assertEqual(contract.isascii(), is_english, contract)

    def test_a_room_says_how_to_get_the_game_and_serves_it_once_it_is_there(self):
        until(lambda: "build/game" in self.room.printed())
        self.assertIn(b"grader/site/game.py", self.get("/game/").read())
        self.assertFalse(self.board()["has_game"])
        self.copy_game()
        self.assertTrue(self.board()["has_game"])
        self.assertEqual(self.get("/game/").read(), b"the game")
        self.assertIn(b"url=/game/", self.get("/game").read())
        module = self.get("/game/raft.wasm")
        self.assertEqual((module.getheader("Content-Type"), module.read()), ("application/wasm", WASM))

    def test_head_gets_the_headers_of_get_and_no_body(self):
        for path in ("/card.html", "/absent"):
            with socket.create_connection(("127.0.0.1", self.port), timeout=10) as connection:
                for method in ("HEAD", "GET"):
                    connection.sendall(f"{method} {path} HTTP/1.1\r\nHost: room\r\n\r\n".encode())
                connection.shutdown(socket.SHUT_WR)
                of_head, of_get, body = connection.makefile("rb").read().split(b"\r\n\r\n", 2)
            self.assertEqual(of_head, of_get)
            self.assertEqual(body, self.get(path).read())

    def test_only_the_game_may_run_webassembly(self):
        self.copy_game()
        self.assertIn("'wasm-unsafe-eval'", self.get("/game/").getheader("Content-Security-Policy"))
        self.assertNotIn("unsafe", self.get("/").getheader("Content-Security-Policy"))

    def test_the_room_serves_no_other_file_and_runs_no_script(self):
        self.copy_game()
        (beside := self.home / "build/beside.json").write_text("{}")
        for name in ("../beside.json", "%2e%2e/beside.json", beside, "..", "x" * 5000):
            self.assertEqual(self.get(f"/game/{name}").status, 404)
        self.assertEqual(self.guest("a").send("/game/view", {"script": "timeout 1"})[0], 404)
