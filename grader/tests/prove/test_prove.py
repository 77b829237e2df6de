# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The tests kill the mutants and accept the alternates, and the kill matrix says what they do today."""

import json
import re

import pytest
from course_files import LABS, ROOT, TASKS, TESTS
from sampling import changed_files, pick

MUTANTS = {path.stem: path.read_text() for path in ROOT.glob("grader/mutants/*/*.diff")}
ALTERNATES = {path.name for path in ROOT.glob("grader/alternates/*/*")}
FLAVOURS = {test["id"]: test["flavour"] for test in TESTS}


def mode_of(mutant):
    """The field of the kill matrix for the build in which a mutant's note wants it."""
    sanitizer = re.search(r"^mode: (asan|tsan)$", MUTANTS[mutant], re.M)
    return sanitizer[1] if sanitizer else "none"


def touched():
    """The mutants and alternates whose files, tests or solutions have changed."""
    for path in changed_files():
        if own := re.match(r"grader/(?:mutants|alternates)/[^/]+/([^/.]+)", path):
            yield from {own[1]} & (MUTANTS.keys() | ALTERNATES)
        elif test := re.match(r"(?:labs/[^/]+/tests|grader/hidden/[^/]+)/(\d[a-z])/", path):
            yield from (name for name in MUTANTS if name.startswith(test[1]))
        elif path.startswith("solutions/"):
            yield from (name for name, text in MUTANTS.items() if f"a/{path}" in text)


def is_repeatable(mutant, test):
    """Chance decides on real threads, and for undefined behaviour that no sanitizer or explorer watches."""
    if mode_of(mutant) == "none" and re.search(r"^verdict: UB$", MUTANTS[mutant], re.M):
        return FLAVOURS[test] == "explore"
    return FLAVOURS[test] != "threads"


def repeatable_kills(text):
    return {
        (name, test, row.get("signs", {}).get(test, ""))
        for name, row in json.loads(text)["mutants"].items()
        for test in row[mode_of(name)] if is_repeatable(name, test)
    }


def prove(grade, *words):
    assert "built one by one" not in grade("prove", *words).stdout


def test_three_mutants_of_each_lab(grade, record_property):
    """They have one task and need no sanitizer, so they share a build."""
    sample = pick(1, (name for name in ALTERNATES if name[0] in "12"))
    for lab in LABS:
        mutants = [name for name in MUTANTS if TASKS[name[:2]]["lab"] == lab and mode_of(name) == "none"]
        task = pick(1, mutants)[0][:2]
        sample += pick(3, (name for name in mutants if name.startswith(task)))
    sample = sorted({*sample, *pick(4, touched())})
    prove(grade, *sample)
    record_property("proved", " ".join(sample))


@pytest.mark.full
@pytest.mark.parametrize("task", TASKS, ids=lambda task: f"lab0{task[0]}-{task}")
def test_a_task_agrees_with_the_kill_matrix(grade, task):
    matrix = ROOT / "grader/mutants" / TASKS[task]["lab"] / "matrix.json"
    stored = matrix.read_text()
    try:
        prove(grade, "--full", task)
        measured = matrix.read_text()
    finally:
        matrix.write_text(stored)
    before, now = repeatable_kills(stored), repeatable_kills(measured)
    assert now == before, (
        f"lost: {sorted(before - now)}; new: {sorted(now - before)}; to renew the rows: ./grade prove --full {task}")


@pytest.mark.full
@pytest.mark.parametrize("task", sorted({name[:2] for name in ALTERNATES}))
def test_alternates_on_twenty_seeds(grade, task):
    grade("prove", "--alternates", "--seeds", 20, task)
