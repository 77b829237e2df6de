# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Checks in the kill matrix that a workshop's path (its list of tests) catches the main mistakes of each task.

Each mutant of a function that guests write fails a test of the path, or path_survivors.txt says why it may pass.
"""

import json
import re
from pathlib import Path

import pytest
from course_files import LABS, ROOT

SURVIVORS = dict(line.split(": ", 1) for line in Path(__file__).with_name("path_survivors.txt").read_text().splitlines()
                 if line and not line.startswith("#"))
REGION = re.compile(r"^ *// BEGIN SOLUTION.*\n(?:.*\n)*? *// END SOLUTION\n", re.M)


def spans_of(function, text):
    """Returns the offsets in `text` of the bodies of a function and its overloads. A body is either a whole solution
    region, or a helper function inside such a region.
    """
    name = rf"(?<![\w~]){re.escape(function)}\("
    spans = [region.span() for region in REGION.finditer(text)
             if re.search(name, re.split(r"\n\n|}\n|//.*\n", text[:region.start()])[-1])]
    spans = spans or [helper.span() for helper in
                      re.finditer(rf"^( *)\S.* {re.escape(function)}\(\) .*{{\n(?:.*\n)*?\1}}", text, re.M)]
    assert spans, function
    return spans


def changes_of(patch, path, text):
    """The offsets in the file at which the patch adds or removes a line."""
    section = patch.partition(f"+++ b/{path}\n")[2].partition("\n--- ")[0]
    for hunk in re.split(r"^@@.*\n", section, flags=re.M)[1:]:
        lines = [line or " " for line in hunk.splitlines() if line[:1] in " +-"]
        at = text.index("\n".join(line[1:] for line in lines if line[0] != "+"))
        for line in lines:
            if line[0] != " ":
                yield at
            at += 0 if line[0] == "+" else len(line)


def survivors_of(lab, tests, parts):
    solution = {f"solutions/{lab}/{part.split()[0]}" for part in parts}
    texts = {path: (ROOT / path).read_text() for path in solution}
    spans = {path: [span for part in parts if path.endswith(part.split()[0])
                    for span in spans_of(part.split()[1], text)]
             for path, text in texts.items()}
    survivors = set()
    for mutant, row in json.loads((ROOT / "grader/mutants" / lab / "matrix.json").read_text())["mutants"].items():
        patch = (ROOT / "grader/mutants" / lab / f"{mutant}.diff").read_text()
        is_of_guests = any(begin <= at < end for path, text in texts.items() for at in changes_of(patch, path, text)
                           for begin, end in spans[path])
        if is_of_guests and not set(tests) & set(row.get("none", [])):
            survivors.add(mutant)
    return survivors


@pytest.mark.parametrize("lab", LABS)
def test_a_path_lets_only_the_listed_mutants_through(lab):
    manifest = LABS[lab]
    found = survivors_of(lab, manifest["workshop"], manifest["workshop_parts"])
    found |= survivors_of(lab, manifest.get("workshop_bonus", []), manifest.get("workshop_bonus_parts", []))
    assert found == {mutant for mutant in SURVIVORS if mutant[0] == lab[1]}, "extend the path, or give a reason"


def test_a_path_without_threads_is_noticed():
    found = survivors_of("02-concurrency", ["2a.02", "2a.04", "2a.08"], LABS["02-concurrency"]["workshop_parts"])
    assert {"2a-clone-loads-then-stores", "2a-looks-again", "2a-upgrade-checks-then-acts"} <= found
