# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The site, which test_site.py and test_game.py share."""

import pytest


@pytest.fixture(scope="session")
def game_build(root, run):
    """The finished process that has installed emscripten, where it can be had, and built the game."""
    return run(root / "grader/site/game.py", "--install", status=None, merged=True)


@pytest.fixture(scope="session")
def built_site(root, run, need, game_build):
    need("npm")
    run(root / "grader/site/build.py", "--address", "https://example.org/book")
    return root / "build/site/dist"
