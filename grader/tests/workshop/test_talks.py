# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Tests that each lab's room serves only that lab's talk. Also tests the scheduler game and the bonus tests."""

import html
import http.client
import re

from course_files import LABS, ROOT
from rooms import RoomTest, until

TALK = ("/slides.html", "/card.html", "/card.zh.html", "/invitation.html")
PATH, BONUS = (LABS["02-concurrency"][field] for field in ("workshop", "workshop_bonus"))
EXPORT = """test "$1 $2" = "step --export" && mkdir -p "$3/shell" && cd "$3" || exit
echo levels >index.html && echo >shell/a.js"""


class Talks(RoomTest):
    def get(self, path):
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=10)
        self.addCleanup(connection.close)
        connection.request("GET", path)
        response = connection.getresponse()
        return response.status, response.read().decode()

    def test_a_room_shows_its_own_talk_or_says_that_it_has_none(self):
        self.home = self.folder_with_export(EXPORT)
        self.open_room()
        for lab, own, other in (("01", "Box", "Raft|Arc"), ("02", "Arc", "Raft"),
                                ("03", "[Ll]eader", "strong|You Are the Scheduler")):
            self.reopen_room(lab)
            for status, page in map(self.get, TALK):
                self.assertEqual(status, 200)
                self.assertRegex(page, own)
                self.assertNotRegex(page, other + r"|@[A-Z]+@|contracts -->")
        for lab in ("04", "05"):
            self.reopen_room(lab)
            self.assertFalse(self.board()["has_talk"])
            for status, text in map(self.get, TALK):
                self.assertEqual((status, "Only labs 01, 02 and 03 have" in text), (404, True))

    def test_slides_and_invitation_offer_the_labs_game(self):
        self.home = self.folder_with_export(EXPORT)
        self.open_room()
        for lab, game, path in (("02", "You Are the Scheduler", "scheduler"), ("03", "Break Raft", "game")):
            self.reopen_room(lab)
            self.assertIn(f"127.0.0.1:{self.port}/{path}", self.get("/slides.html")[1])
            self.assertIn(game, " ".join(self.get("/invitation.html")[1].split()))

    def test_the_talk_shows_no_line_of_the_solution(self):
        self.home = self.folder_with_export(EXPORT)
        self.open_room("02")
        shown = html.unescape("".join(page for _, page in map(self.get, TALK)))
        lines = {line.split("//")[0].strip() for file in ROOT.glob("solutions/02-concurrency/src/patina/*")
                 for line in file.read_text().splitlines()}
        self.assertEqual([line for line in lines if len(line) > 15 and line in shown], [])
        self.assertNotRegex(shown, r"(strong|weak|word_)\.(fetch|compare|exchange)")

    def test_the_room_exports_the_game_and_serves_only_its_files(self):
        self.home = self.folder_with_export(EXPORT)
        self.open_room("02")
        self.assertTrue(self.board()["has_scheduler"])
        self.assertEqual(self.get("/scheduler/"), (200, "levels\n"))
        self.assertEqual(self.get("/scheduler/shell/a.js")[0], 200)
        self.assertIn("url=/scheduler/", self.get("/scheduler")[1])
        (self.home / "build/beside.json").write_text("{}")
        for name in ("../beside.json", "shell/../../beside.json", self.home / "build/beside.json", "shell"):
            self.assertEqual(self.get(f"/scheduler/{name}")[0], 404)

    def test_a_failed_export_does_not_stop_the_room(self):
        self.home = self.folder_with_export("echo no compiler; exit 1")
        self.open_room("02")
        self.assertRegex(self.room.printed(), "no compiler\n.*step --export build/scheduler")
        self.assertFalse(self.board()["has_scheduler"])
        self.assertIn("step --export build/scheduler", self.get("/scheduler/")[1])

    def test_the_finales_screen_survives_a_restart_and_leads_to_the_closing_screen(self):
        self.home = self.folder_with_export(EXPORT)
        self.open_room("02")
        self.host.ask("/show")
        self.reopen_room()
        self.assertTrue(self.board()["finale"]["is_shown"])
        finale = self.host.ask("/end")["finale"]
        self.assertEqual((finale["is_shown"], finale["has_ended"]), (False, True))

    def verdicts_after_a_run(self, guest, tests):
        """Reports a run in which the guest passes all these tests but the last, and returns the verdicts on the board.
        A run reports only the tests that `join` has listed in the outbox.
        """
        outbox = self.join(guest, "pair") / ".grader/guest/outbox"
        self.assertEqual(re.findall(r"^\S+", outbox.read_text(), re.M), tests)
        outbox.write_text("".join(f"{test} PASS\n" for test in tests[:-1]) + f"{tests[-1]} WRONG\n")
        self.command(guest, "deliver")
        return until(lambda: any(verdicts := self.board()["pairs"][0]["verdicts"]) and verdicts)

    def test_the_bonus_follows_the_path_on_the_board(self):
        self.home = self.folder_with_export(EXPORT)
        self.open_room("02")
        self.assertEqual(self.verdicts_after_a_run(self.folder(), PATH + BONUS), ["PASS"] * 14 + ["WRONG"])
        self.assertEqual(self.board()["path_size"], len(PATH))
