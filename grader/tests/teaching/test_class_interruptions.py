# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""A run of `class` that is killed at any point, and then repeated, gives the same results as an undisturbed run.

PATINA_TERMS=100 plays a hundred random terms on each platform.
"""

import os
import shutil
import tempfile
from pathlib import Path

import pytest
from classroom import Results, replace, write
from interrupted_term import Command, Step, Term, outcome_of, random_steps, shrunk

STEPS_IN_A_TERM = 8


@pytest.fixture
def command(run, strace, small_course, two_parts):
    return Command(run, strace, small_course)


@pytest.mark.parametrize("seed", range(1, 1 + int(os.environ.get("PATINA_TERMS", 2))), ids="seed {}".format)
@pytest.mark.parametrize("platform", ["canvas", "moodle"])
def test_a_random_term(command, platform, seed, tmp_path, record_property):
    def play(steps):
        term = Term(command, platform, Path(tempfile.mkdtemp(dir=tmp_path)))
        try:
            term.play(steps)
        except AssertionError as error:
            return term, error
        return term, None

    steps = random_steps(f"{platform} {seed}", STEPS_IN_A_TERM)
    term, error = play(steps)
    if error:
        steps = shrunk(steps, lambda simpler: play(simpler)[1])
        term, error = play(steps)
        listed = "\n".join(map(str, steps))
        raise AssertionError(f"Seed {seed} fails in {term.folder}, after only these steps:\n{listed}") from error
    assert term.kills > 0
    record_property("kills", term.kills)
    record_property("exported grades", term.grades)


def test_a_failing_term_is_shrunk_to_the_steps_that_matter():
    def fails(steps):
        actions = [step.action for step in steps if step.action == "hand_in" or step.kill_at < 1]
        return "hand_in" in actions and "leave" in actions[actions.index("hand_in"):]

    steps = [Step(action, 7, .5) for action in ("leave", "hand_in", "extend", "leave", "type_entry")]
    assert shrunk(steps, fails) == [Step("hand_in", 7, 1), Step("leave", 7, .5)]


def test_points_are_not_scaled_twice_after_an_interruption(command, two_parts, tmp_path):
    words = [write(tmp_path / "in", {"ada_101_5001_why.md": "So."}), "--for", "canvas"]
    twin = Results(tmp_path / "twin")
    command.finish(twin, words)
    twin.decide("101", why="4", how="0")
    command.finish(twin, words)
    replace(two_parts, "why.md, 10", "why.md, 20")
    twin.decide("101", why="8")
    replace(twin.folder / "decisions-1.csv", "why.md (of 10)", "why.md (of 20)")
    before = shutil.copytree(twin.folder, tmp_path / "before")
    _, changes = command.finish_and_list_changes(twin, words)
    renames = [change for change in changes if change[0].startswith("rename")]
    assert renames and twin.gradebook() == {"101": "8"}
    for name, count in renames:
        stopped = Results(shutil.copytree(before, tmp_path / f"{name}-{count}"))
        assert command.kill(stopped, words, name, count)
        command.finish(stopped, words)
        assert outcome_of(stopped) == outcome_of(twin) and "ada (101): 4 -> 8" in stopped.said
