# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The code of a learner who has followed a page up to one of its steps, made from the reference.

A page's last step is the reference itself, so it has no entry here.
"""

import re
from typing import NamedTuple

from course_files import ROOT, TASKS

REGION = re.compile(r"^( *)// BEGIN SOLUTION.*\n((?: *// STUB:.*\n)+)((?:.*\n)*?) *// END SOLUTION\n", re.M)
PROMISE = re.compile(r"\*\*Now ([^*]*?) pass(?:es)?\.\*\*")


class Step(NamedTuple):
    """`writes` has a text from each region that the step begins. `lacks` replaces what only the next step adds."""

    writes: list[str]
    lacks: dict[str, str] = {}


STEPS = {
    "2c": [
        Step(["make a channel", "be one more", "be one sender", "be one receiver", "void leave()", "note that the"]),
        Step(["put the message", "take the oldest", "bool is_full(", "however long", "what is there now"]),
        Step(["count the messages", "if there is room now", "as long as the patience"],
             {r"is_over = patience.is_none\(\)": "is_over = true", r"\w+_\.notify_\w+\(\);": "{}"}),
        Step([], {r"unread\.swap.*": ""}),
    ],
    "2d": [
        Step(["on a new thread", "join all threads"]),
        Step(["make the workers", "stopping_.store", "let a worker call", "run one job", "find a job",
              "steal the oldest", "look for an announcement"]),
        Step(["say whether it is done", "say that it is done", "sleep until it is set", "call f on a worker"]),
        Step(["take the job back", "run other jobs", "call f here"],
             {r"if \(round == idle_rounds\) break;": "", r"rt::asymmetric_thread_fence_light\(\);": "return false;"}),
        Step([]),
        Step(["halve the range", "call f for each index"]),
    ],
    "3b": [
        Step(["void refuse_append", "check that the logs agree"]),
        Step(["Index index_held_by", "a majority holds", "append the no-op", "append the commands"]),
        Step(["Index last_for_message", "send a peer the entries"]),
        Step(["void on_agreed", "learn from a peer's answer"], {r"answer\.hint_\w+ = .*": ""}),
        Step([], {r"detail::on_refused\(.*": ""}),
    ],
    "3c": [
        Step(["note what is on disk", "HardState handed;", "anything for a Ready", "take out what", "durable now"],
             {r"(state\.)?persistence\.durable(_term)? = .*": "", r"if \(state.role == Role::leader\) adv.*": ""}),
        Step(["which messages have to wait", "say up to where"]),
        Step(["read the record at"]),
        Step(["read the snapshot", "write a record", "sync what was written", "make segment"],
             {r"(?s)std::uint64_t first = 1;.*?(?=return replayed_)": "PATINA_TRY(begin_segment(1));"}),
        Step(["apply the segment's records"], {r'files_\.has\("snapshot"\)': "false"}),
        Step(["replace the snapshot"],
             {r"return files_\.missing.*": "{}", r"const bool is_cut = .*": "const bool is_cut = false;",
              r"offset == 0 && replayed_": "false && replayed_", r"PATINA_TRY\(file_\.truncate.*": "",
              r"if \(offset == 0\) return begin_segment.*\n.*": "return {};"}),
        Step([], {r"PATINA_TRY\(files_\.sync\(\)\);  // file names.*": "", r"PATINA_TRY\(file_\.write\(synced.*": ""}),
    ],
}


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
