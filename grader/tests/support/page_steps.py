# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Derives from the reference the code that a learner has after following a task's page up to a given step.

A page's last step is the reference itself, so it has no entry in its lab's table.
"""

import re

import page_steps_01
import page_steps_02
import page_steps_03
import page_steps_04
import page_steps_05
from course_files import ROOT, TASKS

REGION = re.compile(r"^( *)// BEGIN SOLUTION.*\n((?: *// STUB:.*\n)+)((?:.*\n)*?) *// END SOLUTION\n", re.M)
PROMISE = re.compile(r"\*\*Now ([^*]*?) pass(?:es)?\.\*\*")
STEPS = page_steps_01.STEPS | page_steps_02.STEPS | page_steps_03.STEPS | page_steps_04.STEPS | page_steps_05.STEPS


def promises_of(task: str) -> list[list[str]]:
    """The tests of each sentence like "**Now 2c.01 and 2c.18 to 2c.23 pass.**" on the task's page."""
    page = " ".join((ROOT / TASKS[task]["chapter"]).read_text().replace("`", "").split())
    return [[f"{task}.{number:02}" for first, last in re.findall(rf"{task}\.(\d+)(?: to {task}\.(\d+))?", promise)
             for number in range(int(first), int(last or first) + 1)] for promise in PROMISE.findall(page)]


def files_after(task: str, count: int) -> dict[str, str]:
    """The task's files after `count` steps, by their paths below the lab."""
    written = [text for step in STEPS[task][:count] for text in step.writes]
    found = set()

    def body_or_stub(region: re.Match[str]) -> str:
        names = {text for text in written if text in region[0]}
        found.update(names)
        return region[3] if names else re.sub(r"// STUB: ?", "", region[2])

    folder = ROOT / "solutions" / TASKS[task]["lab"]
    files = {name: REGION.sub(body_or_stub, (folder / name).read_text()) for name in TASKS[task]["files"]}
    assert found == set(written), f"the reference no longer has {set(written) - found}"
    for later, step in reversed(list(enumerate(STEPS[task], start=1))):
        for pattern, replacement in step.lacks.items() if later >= count else ():
            assert later > count or any(re.search(pattern, text) for text in files.values()), f"nothing is {pattern}"
            files = {name: re.sub(pattern, replacement, text) for name, text in files.items()}
    return files
