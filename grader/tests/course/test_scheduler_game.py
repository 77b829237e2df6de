# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Tests the game You Are the Scheduler in browsers. The scripts game/scheduler_*.mjs play the game."""

import json
import os
import random
import re
import shlex
import subprocess

import pytest
from course_files import ROOT
from scheduler import STEP, schedules_of
from stepper import BROWSERS, served, stepper


@pytest.fixture(scope="module")
def exported(run, tmp_path_factory):
    folder = tmp_path_factory.mktemp("scheduler")
    run(ROOT / "grade", "step", "--export", folder)
    return folder


@pytest.fixture(scope="module")
def graphs(exported):
    return json.loads((exported / "graphs.json").read_text())


@pytest.fixture
def win(browse, graphs):
    """Returns a function that plays each level's first failing schedule, and then the first schedule of its fixed code.
    """
    wins = [next(moves for moves, end in schedules_of(graph) if end != "passed") for graph, *_ in graphs]
    fixed = [schedules_of(level[-1])[0][0] for level in graphs]
    return lambda url, browser, **more: browse("scheduler_win.mjs", url, browser, wins=wins, fixed=fixed, **more)


@pytest.mark.parametrize("browser", BROWSERS)
def test_clicks_win_every_level_on_the_site(built_site, win, browser, tmp_path):
    (tmp_path / "book").symlink_to(built_site)
    with served(tmp_path) as url:
        win(url + "book/scheduler/", browser)
    for link in ("/book/scheduler/index.html", "/book/game/index.html"):
        assert f'href="{link}"' in (built_site / "index.html").read_text()
    page = (built_site / "scheduler/index.html").read_text()
    assert 'og:image" content="https://example.org/book/scheduler.png' in page


@pytest.mark.parametrize("browser", BROWSERS)
@pytest.mark.usefixtures("exported")  # The export also builds the program that this test needs.
def test_clicks_win_every_level_from_a_room(win, browser, tmp_path):
    """A room is the workshop's server. It runs in a temporary folder here, because this clone may hold the saved state
    of a real workshop.
    """
    for name in ("labs", "grader"):
        (tmp_path / name).symlink_to(ROOT / name)
    (tmp_path / "grade").write_text(f'unset PATINA_ROOT && cd {shlex.quote(str(ROOT))} && exec ./grade "$@"')
    command = [ROOT / "build/grader/bin/workshop", "room", "02", "--listen", "127.0.0.1", "--port", "0"]
    with subprocess.Popen(command, cwd=tmp_path, env={**os.environ, "PATINA_ROOT": str(tmp_path)},
                          stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True) as room:
        try:
            address = next(filter(None, (re.search(r"join (127\.0\.0\.1:\d+)", line) for line in room.stdout)), None)
            assert address, "the room has not opened"
            win(f"http://{address[1]}/scheduler/", browser)
        finally:
            room.kill()


def test_clicks_win_every_level_at_home(win):
    with stepper(ROOT / "grade", "step") as page:
        win(page.url, "chromium")


def test_clicks_win_every_level_of_an_export_in_firefox(exported, win):
    with served(exported) as url:
        win(url, "firefox-esr")


def positions_of(graph):
    """Returns the positions to test, each as the string of moves that leads to it. These positions cover every move
    from every state of the graph.

    A level with at most 100 schedules gets more positions: every prefix of every schedule. The reason is the text that
    the page shows when a player misses the bug, which depends on the earlier moves as well as on the state.
    """
    schedules = schedules_of(graph)
    scripts = {}
    for moves, _ in schedules:
        state = -1
        for count, move in enumerate(moves, 1):
            script = "".join(moves[:count])
            scripts.setdefault((state, move) if len(schedules) > 100 else script, script)
            state = next(offer["to"] for offer in graph["states"][state]["offers"] if offer["move"] == move)
    return ["", *scripts.values()]


def test_phone_keyboard_addresses_motion_and_axe(exported, graphs, browse):
    positions = [[positions_of(graph) for graph in level] for level in graphs]
    with served(exported) as url:
        browse("scheduler_use.mjs", url, positions=positions)


def test_a_reload_follows_the_command_to_another_test(exported, browse):
    with stepper(*STEP, "2a.01", "--tree", "solutions") as page:
        browse("scheduler_reload.mjs", page.url)


def random_request(graphs, seed):
    """A random prefix of a schedule. For every fourth seed one move is replaced, which often makes the schedule
    invalid.
    """
    chance = random.Random(seed)
    level = seed % len(graphs)
    variant = chance.randrange(len(graphs[level]))
    moves = chance.choice(schedules_of(graphs[level][variant]))[0]
    moves = moves[:chance.randint(1, len(moves) + 2)]
    if seed % 4 == 0:
        moves[chance.randrange(len(moves))] = chance.choice(["a", "b", "c", "a1", "b1", "b0.1"])
    return level, variant, moves


def test_the_graph_equals_the_native_view(exported, graphs, run, need, record_property):
    requests = [random_request(graphs, seed) for seed in range(1000)]
    lines = "".join(f"{level} {variant} {''.join(moves)}\n" for level, variant, moves in requests)
    native = list(map(json.loads, run(ROOT / "build/plain/scheduler_levels", "view", input=lines).stdout.splitlines()))
    given = json.dumps({"graphs": graphs, "requests": requests})
    walked = json.loads(run(need("node"), ROOT / "grader/tests/course/game/scheduler_views.mjs", input=given).stdout)
    for request, ours, theirs in zip(requests, walked, native, strict=True):
        assert ours == theirs, request
    failed = sum(view["end"] not in ("", "passed") for view in native)
    cut = sum(view["played"] < len(moves) for view, (*_, moves) in zip(native, requests))
    record_property("failed and cut short", f"{failed}, {cut}")
    assert failed > 50 and cut > 50
