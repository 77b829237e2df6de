# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The site and the browsers, which the tests of the site and of its games share."""

import json
import shutil

import pytest
from course_files import ROOT
from stepper import WORK, reference_attacks


@pytest.fixture(scope="session")
def game_build(root, run):
    """Runs game.py, which installs emscripten if it can and builds the game. Returns the finished process."""
    return run(root / "grader/site/game.py", "--install", status=None, merged=True)


@pytest.fixture(scope="session")
def built_site(root, run, need, game_build):
    need("npm")
    run(root / "grader/site/build.py", "--address", "https://example.org/book")
    return root / "build/site/dist"


@pytest.fixture(scope="session")
def browse(run, need):
    shutil.copytree(ROOT / "grader/tests/course/game", WORK, dirs_exist_ok=True)
    shutil.copy(ROOT / "grader/tests/workshop/browser/package.json", WORK)
    run(need("npm"), "install", "--ignore-scripts", "--no-audit", "--prefer-offline", cwd=WORK)

    def run_script(script, url, browser="chromium", **more):
        given = {"browser": need(browser), "url": url, "attacks": reference_attacks(), **more}
        return json.loads(run("node", script, input=json.dumps(given), cwd=WORK).stdout or "null")

    return run_script
