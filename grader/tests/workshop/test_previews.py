# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Tests the link previews (Open Graph tags) of the site and its games, on a small sample site. course/test_site.py
checks the real site.
"""

import importlib
import json
import re
import shutil

import pytest
from course_files import ROOT

PICTURES = ROOT / "docs/pictures"


@pytest.fixture
def site_module(monkeypatch):
    monkeypatch.syspath_prepend(ROOT / "grader/site")
    return importlib.import_module


@pytest.fixture
def built(site_module, tmp_path):
    site_module("game").copy_page(ROOT / "grader/workshop/game", tmp_path / "game")
    (tmp_path / "index.html").write_text('<title>Box&lt;T&gt; &amp; "Rc"</title><svg><title>A drawing</title></svg>')
    return tmp_path


def tags_of(page):
    return dict(re.findall(r'<meta (?:property|name)="(\w+:\w+)" content="([^"]*)">', page.read_text()))


def test_with_an_address_all_links_are_absolute(site_module, built):
    site_module("previews").add(built, PICTURES, "https://example.org/book/")
    site_module("game").tell_address(built, "https://example.org/book/")
    home, game = tags_of(built / "index.html"), tags_of(built / "game/index.html")
    assert home["og:title"] == "Box&lt;T&gt; &amp; &quot;Rc&quot;"
    assert (home["og:url"], home["og:image"]) == ("https://example.org/book/", "https://example.org/book/cut.png")
    assert game["og:url"] == json.loads((built / "game/setup.json").read_text())["address"]
    assert game["og:image"] == game["twitter:image"] == "https://example.org/book/game.png"
    assert game["og:description"].startswith("You are the network") and game["twitter:card"] == "summary_large_image"
    assert {file.name for file in built.glob("*.png")} == {"cut.png", "game.png"}


def test_another_game_needs_only_a_picture_with_the_name_of_its_folder(site_module, built):
    shutil.copytree(built / "game", built / "board")
    site_module("previews").add(built, PICTURES, "/book/")
    tags = tags_of(built / "board/index.html")
    assert tags["og:image"] == "/book/board.png" and (built / "board.png").exists() and "og:url" not in tags


@pytest.mark.parametrize("address", ["example.org", "/book", "ftp://example.org", "https://example.org/#top"])
def test_a_bad_address_is_refused_before_the_build(run, address):
    assert "such as https://" in run(ROOT / "grader/site/build.py", "--address", address, status=2).stderr
