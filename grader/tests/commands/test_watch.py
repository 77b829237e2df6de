# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""A learner's first screens of ./grade watch, in tmux."""

import json
import re
import time

import pytest
from course_files import BOX, TASKS, edit, solve
from watching import PREVIEW

pytestmark = pytest.mark.full


@pytest.fixture
def tmux(run, need, course, tmp_path):
    """Yields a function that runs a tmux command and returns the screen. The function waits until the screen matches
    the pattern `shows` and has the list of keys.
    """
    server = [need("tmux"), "-S", tmp_path / "socket", "-f", "/dev/null"]

    def screen_after(*words, shows):
        run(*server, *words, cwd=course)
        for _ in range(3000):
            screen = run(*server, "capture-pane", "-p").stdout
            if re.search(f"(?s){shows}.*q quit", screen) and PREVIEW not in screen:
                print(screen)
                return screen
            time.sleep(0.1)
        pytest.fail(screen)

    yield screen_after
    run(*server, "kill-session", status=None)


@pytest.fixture
def reordered(course):
    """Moves test 1a.03 to the front of the lab's manifest for the duration of a test."""
    manifest = course / "labs/01-ownership/lab.json"
    text = manifest.read_text()
    lab = json.loads(text)
    lab["tests"].sort(key=lambda test: test["id"] != "1a.03")
    manifest.write_text(json.dumps(lab))
    yield
    manifest.write_text(text)


def test_the_first_screens(root, course, grade, reordered, tmux):
    screen = tmux("new-session", "-d", "-x", 80, "-y", 24, root / "build/grader/grader", "watch", "1a", shows="^1a.03 ")
    assert TASKS["1a"]["chapter"] in screen and "Nothing is wrong" in screen
    line = int(re.search(r"box\.hpp:(\d+)", screen)[1])
    stub = (course / "labs" / BOX).read_text().splitlines()[line - 1]
    assert "not_implemented" in stub

    tmux("send-keys", "l", shows="^1a.03 .*Tests 1 to 20 ")
    tmux("send-keys", "l", shows=r"1a.h01 +NOT_IMPLEMENTED\n.*Tests 21 to ")
    tmux("send-keys", "h", shows="^1a.03 checks the rule")
    assert "seen 0 of" in grade("hint", "1a", "--seen", course=course).stdout
    wide = tmux("send-keys", "h", shows="^Hint for 1a, 1 of 3")
    narrow = tmux("resize-window", "-x", 48, shows=r"^Hint for 1a.*\n\./grade hint 1a")
    assert wide.split() == narrow.split()
    assert "seen 1 of" in grade("hint", "1a", "--seen", course=course).stdout

    for command in ("list", "run", "next"):
        assert re.search(r"1a\.\d+", grade(command, "1a", course=course, status=None).stdout)[0] == "1a.03"

    edit(course / "labs" / BOX, re.escape(stub), r"\g<0>\n    throw 1;")
    assert "Nothing is wrong" not in tmux("resize-window", "-x", 80, shows=rf"Delete the call.*box\.hpp:{line}")


def test_h_spends_no_hint_on_a_finished_task(root, course, grade, tmux):
    solve(course, "1a")
    tmux("new-session", "-d", "-x", 80, "-y", 50, root / "build/grader/grader", "watch", "1a", shows="1b")
    tmux("send-keys", "h", "h", shows="^No test fails")
    assert "seen 0 of" in grade("hint", "1a", "--seen", course=course).stdout
