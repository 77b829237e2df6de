# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The game Break Raft in browsers, both on the site (as WebAssembly) and served locally by ./grade. The scripts in
game/ play it.
"""

import gzip
import json
import random
import re
import shlex
import shutil
import socket
import statistics
import subprocess

import pytest
from course_files import ROOT, write_script
from stepper import BROWSERS, TARGET, WORK, served, stepper

WORKSHOP = ROOT / "build/grader/bin/workshop"
MOVES = ["campaign N", "campaign N", "stabilize", "stabilize", "deliver N N", "deliver N N twice", "deliver N N nth=N",
         "deliver N N crash=after-write", "propose N x", "propose N crash=before-write", "restart N", "away N", "back",
         "lose N N", "lose N N nth=N", "beat N", "tick N 15", "read N {}"]


@pytest.fixture(scope="module")
def game(game_build):
    if "needs emscripten" in game_build.stdout:
        pytest.skip("there is no emscripten here, and no micromamba to install it")
    assert game_build.returncode == 0, game_build.stdout
    return ROOT / "build/game"


@pytest.fixture(scope="module")
def program(build, run):
    run("cmake", "--build", ROOT / "build/grader", "--target", "workshop")
    return build(TARGET) / "bin" / TARGET


@pytest.fixture
def course(copy_course):
    """A copy of the course, in the folder that the site's build also uses, so that the code compiled there is reused.
    """
    return copy_course(ROOT / "build/site/course")


@pytest.fixture
def win(browse, grade, course, record_property):
    def win_and_hand_in(url, browser):
        played = browse("win.mjs", url, browser)
        median = statistics.median(played["clicksMs"])
        record_property("median and longest click, ms", f"{median:.0f}, {max(played['clicksMs']):.0f}")
        (course / "labs/03-raft/src/attacks.txt").write_text(played["copied"])
        [task] = json.loads(grade("run", "3j", "--format", "json", course=course).stdout)["labs"][0]["tasks"]
        assert [test["verdict"] for test in task["tests"]] == ["PASS"] * 8
        assert "The bug: a vote is synced only if" in grade("run", "3j.08", course=course).stdout

    return win_and_hand_in


@pytest.mark.parametrize("browser", BROWSERS)
def test_clicks_win_every_level_on_the_site(game, built_site, win, browser, tmp_path):
    (tmp_path / "book").symlink_to(built_site)
    with served(tmp_path) as url:
        win(url + "book/", browser)


@pytest.mark.parametrize("browser", BROWSERS)
def test_clicks_win_every_level_at_home(course, win, browser):
    with stepper("./grade", "play", "03", "step", "--", course=course) as page:
        win(page.url, browser)


def test_keyboard_addresses_motion_and_axe(game, browse):
    with served(game) as url:
        browse("use.mjs", url)


@pytest.mark.parametrize("browser", BROWSERS)
def test_a_phone_shows_the_logs_and_the_clue_in_every_level(game, browse, browser):
    with served(game) as url:
        browse("phone.mjs", url, browser)


@pytest.mark.parametrize("browser", BROWSERS)
def test_wins_and_positions_survive_two_tabs(game, browse, browser):
    with served(game) as url:
        browse("tabs.mjs", url, browser)


def test_the_download_is_small(game, record_property):
    size = sum(len(gzip.compress(file.read_bytes())) for file in game.iterdir())
    record_property("bytes", size)
    assert size <= 400_000


def random_request(seed):
    chance = random.Random(seed)
    nodes = chance.randint(3, 5)
    script = ";".join(chance.choice(MOVES).format(move + 1) for move in range(chance.randint(1, 60)))
    return f"{seed % 9} nodes {nodes};" + re.sub("N", lambda _: str(chance.randint(1, nodes)), script)


def test_webassembly_and_native_code_agree(game, program, browse, run, record_property):
    requests = [random_request(seed) for seed in range(1000)]
    shutil.copy(game / "raft.js", WORK / "raft.mjs")
    shutil.copy(game / "raft.wasm", WORK)
    views = run("node", "views.mjs", input=json.dumps(requests), cwd=WORK).stdout.splitlines()
    ours, theirs = socket.socketpair()
    with theirs:
        native = subprocess.Popen([program, "--pipe"], stdin=theirs)
    with native, ours, ours.makefile() as answers:
        for request, view in zip(requests, views, strict=True):
            ours.sendall(f"{request}\n".encode())
            assert answers.readline() == f"{view}\n", request
    played, harmed = (sum(f'"t":"{kind}"' in view for view in views) for kind in ("end", "harm"))
    record_property("played and harmed", f"{played}, {harmed}")
    assert played > 950 and harmed > 0


def test_a_script_that_crashes_the_nodes_opens_before_the_crash(program, browse, tmp_path):
    peek = "import socket; exit(b'beat' in socket.socket(fileno=0).recv(9000, socket.MSG_PEEK))"
    write_script(tmp_path / "raft", f'python3 -c "{peek}" || kill -SEGV $$\nexec "{program}" --pipe')
    with stepper(WORKSHOP, "step", "--program", tmp_path / "raft", "--level", "3b",
                 "--script", "campaign 1; stabilize; beat 1; stabilize") as page:
        opened, before = browse("look.mjs", page.url)
    assert "Moves: 2" in opened and "“beat 1” failed" in opened and "has crashed" in opened
    assert "Moves: 1" in before and "has crashed" not in before


def test_the_command_in_a_report_opens_the_failing_step(course, grade, run, need, browse):
    run(need("patch"), "-p1", "-i", course / "grader/mutants/03-raft/3b-commits-old-term.diff", cwd=course)
    shutil.copytree(course / "solutions", course / "labs", dirs_exist_ok=True)
    report = grade("run", "3b.48", "--base", "labs", course=course, status=1).stdout
    command = shlex.split(re.search(r'\./grade play 03 step "[^"]*"', report)[0])
    with stepper(*command, "--", course=course) as page:
        opened, before = browse("look.mjs", page.url)
    assert "A committed entry is lost" in opened and "A committed entry is lost" not in before
    assert "entry is lost" in grade("play", "03", "script", command[-1], course=course, status=1).stdout


def test_a_step_command_has_the_tree_of_its_run(course, grade, run, need):
    run(need("patch"), "-b", "-p1", "-i", course / "grader/mutants/03-raft/3b-commits-old-term.diff", cwd=course)
    report = grade("run", "3b.48", "--tree", "solutions", course=course, status=1).stdout
    shown = grade("show", "3j.05", "--tree", "solutions", "--text", course=course).stdout
    for text, pattern in ((report, r'"[^"]*"'), (shown, "3j.*")):
        command = shlex.split(re.search(rf"\./grade play 03 step --tree solutions {pattern}", text)[0])
        with stepper(*command, "--", course=course) as page:
            opening = json.loads(page.send("/setup.json"))
            assert page.records(f"{opening['level']} {opening['script']}", "harm")
