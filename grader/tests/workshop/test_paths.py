# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Each lab's path, in its handout: a row's tests pass with the reference's code for that row and those before it.

test_counting.py walks lab 02's.
"""
import json
import re
import shutil
import subprocess
import unittest

import pytest
from rooms import ROOT, WORK

REGION = re.compile(r"^ *// BEGIN SOLUTION.*\n((?: *// STUB:.*\n)+)((?:.*\n)*?) *// END SOLUTION\n", re.M)


def grade(folder, *words):
    done = subprocess.run([ROOT / "build/grader/grader", *words], cwd=folder, capture_output=True, text=True)
    return done.stdout + done.stderr


def paste(folder, lab, functions):
    """Replaces the stubs of these functions, overloads included, with the reference's bodies."""
    [manifest] = (folder / "labs").glob(f"{lab}-*/lab.json")
    for part in json.loads(manifest.read_text())["workshop_parts"]:
        path, name = part.split()
        if name not in functions:
            continue
        reference = (ROOT / "solutions" / manifest.parent.name / path).read_text()
        text = (manifest.parent / path).read_text()
        for region in REGION.finditer(reference):
            signature = re.split(r"\n\n|}\n|//.*\n", reference[:region.start()])[-1]
            if re.search(rf"(?<![\w~]){re.escape(name)}\(", signature):
                text = text.replace(region[1].replace("// STUB: ", ""), region[2])
        (manifest.parent / path).write_text(text)


@pytest.mark.full
class Paths(unittest.TestCase):
    def walk(self, lab, *rows):
        """A row is its tests, and the functions that the lab's page names for them."""
        folder = WORK / f"path-{lab}"
        shutil.rmtree(folder, ignore_errors=True)
        grade(ROOT, "handout", folder, "--through", lab, "--workshop", lab)
        self.assertLess(len((folder / "README.md").read_text().split()), 1400 if lab in ("01", "03") else 800)  # with the card
        self.assertRegex(grade(folder, "next"), r"not_implemented in labs/\S+:\d+\n\n(?:(?:  .*\n)+\n)?0 of \d+ tests")
        for tests, functions in rows:
            paste(folder, lab, functions.split())
            printed = grade(folder, "next")
            for test in tests.split():
                with self.subTest(test):
                    self.assertNotIn(test, printed.split("tests of the evening")[0])
        self.assertRegex(printed, r"\b(\d+) of \1 tests")
        for test in re.findall(r"\./grade show (\S+)", printed):
            self.assertRegex(grade(folder, "show", test), r"PASS.*\.html")

    def test_01(self):
        self.walk("01", ("1a.01 1a.02", "operator* ~Box"), ("1a.03 1a.04", "operator->"), ("1a.07 1a.08 1a.20 1a.12 1a.22 1a.26 1a.27", "Box"))

    def test_03(self):
        self.walk("03", ("3a.01", "restart_election_timer tick_timers start_election has_majority"),
                  ("3a.16 3a.19 3a.18", "observe_term become_follower on_request_vote is_up_to_date"),
                  ("3a.20 3a.22 3a.23 3a.12 3a.13 3a.14 3a.25 3a.04 3a.08 3a.43 3a.44 3a.45", "on_vote_response become_leader"))

    def test_04(self):
        self.walk("04", ("4b.01 4b.02 4b.03 4b.04 4b.05", "read lock_on seek_version value_of"),
                  ("4b.08 4b.22 4b.10", "is_in_the_way"),
                  ("4c.01 4c.03 4c.04 4c.07 4c.09", "prewrite"), ("4c.10 4c.12 4c.13 4c.11 4c.33 4e.15", "commit"))

    def test_05(self):
        self.walk("05", ("5b.01 5b.02 5b.03 5b.04", "refusal"), ("5b.05 5b.15 5b.06", "divide"),
                  ("5b.07 5b.16 5b.08 5b.12 5b.11 5b.09", "apply"), ("5e.06 5e.07 5e.08 5e.09 5e.10", "react"))
