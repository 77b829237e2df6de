# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""A whole evening: three guests' folders join, fail, get stuck on one rule, and pass."""
import re
import shutil
import subprocess

import pytest
from rooms import PROGRAM, ROOT, WORK, RoomTest, page, until

RAFT = "03-raft/src/patina/raft"


def grade(folder, *words):
    return subprocess.run([ROOT / "build/grader/grader", *words], cwd=folder, capture_output=True, text=True).stdout


@pytest.mark.full
@pytest.mark.usefixtures("chromium", "mutant_trees")
class Evening(RoomTest):
    def shown(self, name):
        url = f"http://127.0.0.1:{self.host.port}"
        return page(url, "--window-size=1920,1080", f"--screenshot={WORK}/{name}.png")

    def all_have(self, *verdicts):
        until(lambda: all(tuple(pair["verdicts"][:len(verdicts)]) == verdicts for pair in self.board()["pairs"]))

    def test_the_board_follows_three_guests(self):
        self.open_room()
        folders = [WORK / f"guest-{i}" for i in (1, 2, 3)]
        for i, folder in enumerate(folders):
            shutil.rmtree(folder, ignore_errors=True)
            grade(ROOT, "handout", folder, "--through", "03", "--workshop", "03")
            (folder / "build/grader/bin").mkdir(parents=True)
            (folder / "build/grader/bin/workshop").symlink_to(PROGRAM)
            self.join(folder, f"Pair {i + 1}")
            self.assertIn("0 of 21", grade(folder, "next"))
        self.all_have("NOT_IMPLEMENTED")

        for folder in folders:
            for name in ("votes", "timer", "terms"):
                shutil.copy(ROOT / f"solutions/{RAFT}/{name}.hpp", folder / "labs" / RAFT)
            shutil.copy(WORK / f"mutant-tree/solutions/{RAFT}/election.hpp", folder / "labs" / RAFT)
            self.assertIn("raft.one-vote", grade(folder, "next"))
        self.command(folders[1], "help-me")
        self.all_have("PASS", "WRONG")
        self.assertIn("3 pairs are stuck on raft.one-vote", self.shown("stuck"))
        phone = page(f"http://127.0.0.1:{self.port}/#{self.code}", "--window-size=390,844")
        self.assertRegex(phone, r'id="hands"><li><bdi>Pair 2')

        for folder in folders:
            shutil.copy(ROOT / f"solutions/{RAFT}/election.hpp", folder / "labs" / RAFT)
            self.assertRegex(grade(folder, "next"), r"(?s)21 of 21.*join --node")
        self.all_have(*["PASS"] * 21)
        self.assertEqual(len(re.findall('class="pass"', self.shown("done"))), 63)

        self.host.ask("/remove", id=self.board()["pairs"][0]["id"])
        until(lambda: "the host has removed your pair" in subprocess.run(
            [ROOT / "build/grader/grader", "run", "3a.01"], cwd=folders[0], capture_output=True, text=True).stderr, 120)
