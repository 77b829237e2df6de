# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Starts the programs that serve the workshop's pages. Each method returns the URL of a page."""

import contextlib
import re

from rooms import PROGRAM, WORK, Caller, FinaleTest, until
from scheduler import STEP
from stepper import TARGET, stepper


class Site(contextlib.ExitStack):
    def __init__(self, request):
        super().__init__()
        self.request, self.test = request, FinaleTest()
        self.callback(self.test.doCleanups)

    def room(self, *words, pairs=0):
        """The pairs have long names that differ only at their ends. Five have their hands up."""
        self.test.home = self.test.folder_with_export()
        self.test.open_room(*words)
        steps = self.test.board()["steps"]
        for number in range(pairs):
            name = "借用检查器和悬垂指针小组" if number % 7 == 3 else "Wolfgang & Maximilian"
            guest = self.test.guest(f"{name} {number:02}")
            verdicts = zip(steps, ["PASS"] * (number * 5 % 26) + ["WRONG"])
            guest.ask("/report", tests={step: {"verdict": verdict, "rule": ""} for step, verdict in verdicts})
            guest.ask("/hand", up=int(number < 5))
        return f"http://127.0.0.1:{self.test.host.port}/"

    def live(self):
        """The nodes have a leader, and logs of long values."""
        self.request.getfixturevalue("live_programs")
        process = self.test.start(self.test.folder(), "live", "--program", WORK / "live", "--port", 0, "3b")
        page = Caller(int(until(lambda: re.search(r"1:(\d+)", process.printed()))[1]))
        [leader] = [node for node in page.ask("/act", action="advance 8000")["nodes"] if node["role"] == "leader"]
        for number in range(12):
            page.ask("/act", action=f"propose {leader['id']} long_word_{number}")
        page.ask("/act", action="advance 1000")
        return f"http://127.0.0.1:{page.port}/"

    def scheduler(self, *words):
        return self.enter_context(stepper(*STEP, *words)).url

    def break_raft(self, *words):
        program = self.request.getfixturevalue("build")(TARGET) / "bin" / TARGET
        return self.enter_context(stepper(PROGRAM, "step", "--program", program, *words)).url
