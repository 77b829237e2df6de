# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Helpers for the tests of the game You Are the Scheduler and of ./grade step."""

import json

from course_files import ROOT

# The program that ./grade step starts. Tests call it directly, so that a copy of the course needs no grader of its own.
STEP = [ROOT / "build/grader/bin/workshop", "scheduler"]
BUGS = ["failed check", "failed check", "failed check", "double free", "data race", "deadlock", "lost wakeup",
        "use after free", "failed check", "failed check", "failed check", "failed check"]
PUZZLES = [9, 10, 11]


def schedules_of(graph, state=-1):
    """Every complete schedule from this state, as a pair of its moves and its outcome."""
    now = graph["states"][state]
    if not now["offers"]:
        return [([], now["end"])]
    return [([offer["move"], *moves], end)
            for offer in now["offers"] for moves, end in schedules_of(graph, offer["to"])]


def view_of(page, script=None):
    """Returns the state that the page shows after `script`. For example, "1:weak:ab" means the first call of explore(),
    with weak memory, and the moves a and b. Without a script, returns the state with which the page opens.
    """
    call, memory, moves = (script or json.loads(page.send("/setup.json"))["script"]).split(":")
    return json.loads(page.view(f"{call} {memory.replace('-', ' ')}; {moves}"))
