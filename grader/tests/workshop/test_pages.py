# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Checks every page of the workshop in Chromium for four kinds of fault (browser/kinds.mjs): a layout that fits only
some screens or names, a control that keeps the focus, a state that a reload forgets, and an error that vanishes. A new
page needs only a function with @described. Screenshots are saved in build/browser.
"""

import json

import pytest
from rooms import WORK

pytestmark = pytest.mark.full
PAGES = {}
MOVE = "#play [data-do=move]:enabled"


def described(function):
    PAGES[function.__name__] = function
    return function


@described
def slides(site):
    return dict(url=site.room("01") + "slides.html#3", projected=[".current"],
                controls=[".current summary", "#back", "#next", "#notes"],
                changes=["#next", "#notes"], state=".current")


@described
def slides_with_bugs(site):
    return dict(url=site.room("03") + "slides.zh.html#2", projected=[".current"], controls=["#bugs :nth-child(2)"],
                changes=["#bugs :nth-child(3)"], state=".current")


@described
def card(site):
    return dict(url=site.room("02") + "card.html")


@described
def index(site):
    return dict(url=site.room("02") + "index.html")


@described
def invitation(site):
    return dict(url=site.room("02") + "invitation.html")


@described
def board(site):
    return dict(url=site.room("03", pairs=20), ready="#pairs bdi", whole=["#pairs bdi"],
                projected=["#pairs tbody tr", "#phone-qr", "#phone-address", "#hint-title", "#hands li:not([hidden])"],
                controls=["#hint-title", "footer summary"], changes=["#hint-title"], state="#stuck",
                mistake=["[data-post='/deal']"], meanwhile=["#hint-title"], polls=True)


@described
def crowded_board(site):
    return dict(url=site.room("01", pairs=40), ready="#pairs bdi", whole=["#pairs bdi"], projected=["#phone-qr"])


@described
def finale(site):
    site.request.getfixturevalue("node_programs")
    url = site.room("03", "--program", WORK / "reference")
    for number in range(8):
        site.test.node(f"The Borrow Checkers no {number}", WORK / "reference")
    site.test.deal(8)
    return dict(url=url, ready=".name.guest", whole=[".name"], projected=[".cluster svg", "#stop"],
                controls=["[data-post='/heal']", "#restart"],
                changes=["[data-cluster='1']", "[data-cluster='1'][aria-current=true]"],
                state="#clusters [aria-current=true]")


@described
def closing(site):
    url = site.room("01", pairs=20)
    site.test.host.ask("/end")
    return dict(url=url, ready="#thanks li", whole=["#thanks li"], projected=["#way-home"])


@described
def live(site):
    return dict(url=site.live(), ready=".entry", whole=[".entry:last-child"], projected=[".entry:last-child"],
                controls=["[data-act='heal']", "[data-act='propose 1']", "#step"],
                changes=["#play", dict(fill="#speed", text="5")], state="#play, #speed",
                mistake=["#play", dict(fill="#value", text="a;b"), "[data-act='propose 1']"], polls=True)


@described
def stepper(site):
    move = "#threads button:is([data-do=line], [data-do=move])"
    return dict(url=site.scheduler("2a.01", "--tree", "solutions"), ready="#threads button",
                controls=["#side summary", move, "#language"], changes=[move], state="#steps, #story")


@described
def scheduler_game(site):
    return dict(url=site.scheduler() + "#level=9", ready=MOVE, controls=[MOVE, "[data-do=undo]", "[data-do=hint]"],
                changes=[MOVE, "[data-do=hint]", "#language"], state="#mission, #steps",
                mistake=["#levels [data-with='1']", dict(address="#level=1&script=zz")], meanwhile=["[data-do=hint]"])


@described
def break_raft(site):
    return dict(url=site.break_raft() + "#level=2", ready=".node", whole=["#levels button", "#steps button"],
                controls=[MOVE, "[data-do=undo]", ".node[data-with='2']", "[data-do=hint]"],
                changes=[MOVE, "[data-do=hint]", "#language"], state="#mission, #steps",
                mistake=["#editor summary", dict(fill="#script", text="jump 1"), "[data-do=run]"],
                meanwhile=["[data-do=hint]"])


@pytest.mark.parametrize("name", PAGES)
def test_layout_focus_reload_and_errors(name, site, browse):
    if findings := browse("kinds.mjs", name, input=json.dumps(PAGES[name](site))):
        pytest.fail(findings, pytrace=False)
