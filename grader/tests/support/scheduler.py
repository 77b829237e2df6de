# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""What the tests of You Are the Scheduler and of ./grade step share."""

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
    """The page's view after a script such as "1:weak:ab". Without a script, the view with which the page opens."""
    call, memory, moves = (script or json.loads(page.send("/setup.json"))["script"]).split(":")
    return json.loads(page.view(f"{call} {memory.replace('-', ' ')}; {moves}"))
