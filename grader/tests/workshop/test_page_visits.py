# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""What a visitor does on one page of the workshop, in Chromium. test_pages.py has the checks that all pages share."""

import json
import re
import shutil

import pytest
from rooms import ROOT, port_for_restarts
from scheduler import STEP
from stepper import stepper

pytestmark = pytest.mark.full
SPACE, RELOAD = dict(key="Space"), dict(reload=True)


@pytest.fixture
def visit(browse):
    def visit_page(url, *steps, ready="main", server=None, **screen):
        given = dict(url=url, ready=ready, server=server, screen=screen, steps=steps)
        return json.loads(browse("visit.mjs", input=json.dumps(given, default=str)))

    return visit_page


def test_space_goes_on_after_a_click_and_the_other_language_shows_the_same_slide(site, visit):
    assert visit(site.room("03") + "slides.html#6", "#back", SPACE, SPACE, dict(read="#place"),
                 ".languages [lang=zh]", dict(until="翻译"), dict(read="#place")) == ["7 / 14"] * 2


def test_a_sideways_phone_lists_numbered_slides_and_paper_has_the_answers(site, visit):
    number = "getComputedStyle(document.querySelector('.slide'), '::before').content"
    titles, counter, printed, shown = visit(
        site.room("01") + "slides.html", dict(read=".slide > h2"), dict(evaluate=number),
        dict(print=".answer[open] p"), dict(read=".answer[open]"), width=844, height=390)
    assert len(titles.splitlines()) >= 23 and counter == "counter(slide)"
    assert "That is a double free" in printed and shown == ""


def test_the_pair_to_remove_stays_chosen_when_the_list_changes(site, visit):
    url = site.room("01", pairs=3)
    remove = "fetch('/remove', {method: 'POST', headers: {'Content-Type': 'application/json'}, body: '{\"id\": %d}'})"
    lacks = "body:not(:has(option[value='%d'])) h1"
    read = visit(url, dict(fill="#pair", text="3"), dict(evaluate=remove % 1), lacks % 1, dict(read="#pair"),
                 dict(evaluate=remove % 3), lacks % 3, dict(read="#pair"))
    assert read[1::2] == ["3", ""]


def test_a_value_may_have_spaces_and_a_refused_one_is_kept(site, visit):
    propose = ["[data-act='propose %d']" % node for node in range(1, 6)]
    steps = [step for button in propose for step in (dict(fill="#value", text="hello world"), button, "#step")]
    assert visit(site.live(), *steps, dict(until=" hello world"), dict(fill="#value", text="x" * 13), propose[0],
                 dict(until="1 to 12 characters"), dict(read="#value"), ready=".entry") == ["x" * 13]


def test_a_reload_keeps_the_position_unless_the_new_command_has_another_schedule(visit):
    port, moves = port_for_restarts(), dict(read="#steps b")
    first, second = ([*STEP, "2a.01", f"sequential; 0x{count};", "--tree", "solutions", "--port", port]
                     for count in (1, 2))
    read = visit(f"http://127.0.0.1:{port}/", moves, "[data-do=undo]", dict(server=first), RELOAD, moves,
                 dict(server=second), RELOAD, moves, server=first)
    assert read == ["Moves: 1", "Moves: 0", "Moves: 2"]


def test_level_2_has_five_nodes_unless_a_script_or_a_test_has_three(site, visit):
    count = dict(evaluate="document.querySelectorAll('.node').length")
    url = site.break_raft("--level", "2", "--script", "campaign 1;")
    assert visit(url, count, "[data-do=reset]", count, "#editor summary", dict(fill="#script", text="campaign 2"),
                 "[data-do=run]", count, RELOAD, count) == [3, 5, 5, 5]


@pytest.mark.parametrize("mutant", ["3a-votes-whenever-asked", "3a-only-a-newer-log"])
def test_the_lesson_says_that_the_learners_raft_has_failed(mutant, copy_course, run, need, visit):
    course = copy_course(ROOT / "build/site/course")
    run(need("patch"), "-p1", "-i", course / f"grader/mutants/03-raft/{mutant}.diff", cwd=course)
    shutil.copytree(course / "solutions", course / "labs", dirs_exist_ok=True)
    lesson = (ROOT / "grader/workshop/game/levels.js").read_text().partition("lesson = [")[2].partition("]")[0]
    moves = len(re.findall('"(.*?)"', lesson))
    follow = dict(evaluate="document.querySelector('#game .wanted')?.click()")
    with stepper("./grade", "play", "03", "step", "--", course=course) as page:
        *_, said = visit(page.url, *[follow, "h1"] * 2 * moves, dict(read="#verdict, #trouble"))
    assert "your own code" in said and "--tree solutions" in said
