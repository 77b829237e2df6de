# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Opens every page in Chromium, and checks its accessibility with axe-core. Screenshots are saved in build/browser."""

import http.server
import json
import re
import threading

import pytest
from rooms import ROOT, WORK, Caller, FinaleTest, page, until

pytestmark = pytest.mark.full
DATA = ROOT / "grader/tests/data"
STATUS = ROOT / "labs/05-cluster/apps/patina/status"


@pytest.fixture(scope="module")
def audit(browse):
    def audit_pages(*pages):
        if findings := browse("audit.mjs", input=json.dumps(pages)):
            pytest.fail(findings, pytrace=False)

    return audit_pages


@pytest.fixture
def room():
    test = FinaleTest()
    yield test
    test.doCleanups()


def test_board_and_finale(audit, room, node_programs):
    room.open_room("--program", WORK / "reference", "--tick", 100)
    steps = room.board()["steps"]
    for pair in range(1, 5):
        room.node(f"Pair {pair}", WORK / "reference")
    for pair, passed in enumerate((1, 4, len(steps), 8, 4, 6), 5):
        guest = room.guest(f"Pair {pair}")
        verdicts = zip(steps, ["PASS"] * passed + ["WRONG"])
        guest.ask("/report", tests={step: {"verdict": verdict, "rule": ""} for step, verdict in verdicts})
    guest.ask("/hand", up=1)
    url = f"http://127.0.0.1:{room.host.port}"
    audit(dict(name="code", url=f"http://127.0.0.1:{room.port}", text="Join code", once=True),
          dict(name="board", url=url, click="#hint-title", text="2 pairs are stuck"),
          dict(name="deal", url=url, click="[data-post='/deal']", text="of 5 votes", once=True),
          dict(name="stop", url=url, click="#stop", text="reaches 4 of 5", once=True),
          dict(name="restart", url=url, click="#restart", text="Its heartbeats", once=True),
          dict(name="cutting", url=url, click="[data-post='/cut']", text="still thinks", once=True),
          dict(name="cut", url=url, text="with 3 of 5 votes"),
          dict(name="closing", url=url, click="[data-post='/end']", text="./grade next 03"))


@pytest.mark.parametrize("lab, first_run", [("02", 14), ("03", 2)])
def test_slides_and_card(lab, first_run, audit, room):
    room.home = room.folder_with_export()
    room.open_room(lab)
    url = f"http://127.0.0.1:{room.port}"
    count = (ROOT / f"grader/workshop/talks/{lab}/slides.html").read_text().count("<section")
    audit(dict(name=f"{lab}-card", url=f"{url}/card.html"),
          dict(name=f"{lab}-slides", url=f"{url}/slides.html#{first_run}", text="together("),
          *(dict(name=f"{lab}-slide-{n:02}", url=f"{url}/slides.html#{n}", visible=".current", once=True)
            for n in range(1, count + 1)))


@pytest.mark.parametrize("language", ["en", "zh"])
@pytest.mark.parametrize("lab", ["01", "02", "03"])
def test_each_slide_fits_a_small_projector_with_the_join_line(lab, language, browse, room):
    room.home = room.folder_with_export()
    room.open_room(lab)
    url = f"http://127.0.0.1:{room.host.port}/slides.{language}.html"
    assert browse("deck.mjs", f"deck-{lab}-{language}", url, f"./grade join 127.0.0.1:{room.port} {room.code}") == ""


def test_an_export_opens_from_the_disk(audit, browse, grade, tmp_path):
    grade("room", "03", "--export", tmp_path)
    assert browse("deck.mjs", "disk", (tmp_path / "slides.html").as_uri()) == ""
    audit(dict(name="disk-index", url=f"file://{tmp_path}/index.html", text="API card", once=True),
          dict(name="disk-card", url=f"file://{tmp_path}/card.zh.html", text="速查卡", once=True),
          dict(name="disk-run", url=f"file://{tmp_path}/slides.html#2", text="together(", once=True))
    assert "must come from a web server" in page((tmp_path / "scheduler/index.html").as_uri())


def test_the_scheduler_game_at_250_kbit_and_300_ms(browse, grade, room, record_property):
    room.home = room.folder_with_export("exit 0")
    grade("step", "--export", room.home / "build/scheduler")
    room.open_room("02")
    result = json.loads(browse("slow.mjs", f"http://127.0.0.1:{room.port}/scheduler/"))
    record_property("seconds", f"{result['first_s']:.1f}, and then {result['second_s']:.1f}")
    print(result)
    assert result["first_s"] < 6 and result["second_s"] < result["first_s"] / 2
    assert all("could not be loaded" in said for said in result["losses"])


def test_the_pages_of_lab_01(audit, room):
    room.home = room.folder_with_export()
    room.open_room("01")
    room.guest("Pair 1").ask("/report", tests={"1a.01": {"verdict": "WRONG", "rule": ""}})
    url = f"http://127.0.0.1:{room.host.port}"
    audit(*(dict(name=f"01-{name}", url=f"{url}/{name}.html") for name in ("index", "slides", "card", "invitation")),
          dict(name="01-board", url=url, click="#start", text="Three bugs"),
          dict(name="01-closing", url=url, click="[data-post='/end'][data-on=board]", text="That was ownership"))


def test_the_board_of_lab_02_from_the_star_to_the_way_home(audit, room):
    room.home = room.folder_with_export()
    room.open_room("02")
    path = room.board()["steps"][:room.board()["path_size"]]
    room.guest("Pair 1").ask("/report", tests={step: {"verdict": "PASS", "rule": ""} for step in path})
    url = f"http://127.0.0.1:{room.host.port}"
    audit(dict(name="02-board", url=url, text="★ Pair 1"),
          dict(name="02-clock", url=url, click="#start", text="Ownership and threads", once=True),
          dict(name="02-finale", url=url, click="[data-post='/show']", text="./grade step 2a.32"),
          dict(name="02-closing", url=url, click="[data-post='/end'][data-on~=show]", text="./grade next 02"))


def test_a_phone_plays_the_game_from_a_room(audit, room):
    if not (ROOT / "build/game/raft.wasm").exists():
        pytest.skip("grader/site/game.py has not built the game")
    room.open_room()
    taps = [f"#play [data-with='{what}']" for what in ("1", "campaign 1", "3", "campaign 3", "3 2", "deliver 3 2",
                                                       "2", "restart 2", "stabilize")]
    audit(dict(name="game", url=f"http://127.0.0.1:{room.port}/game/#level=1", taps=taps, text="both won term 1"))


def test_the_names_of_break_rafts_messages_have_their_visible_words(audit, site):
    url = site.break_raft("--script", "campaign 1; deliver 1 2; deliver 2 1; beat 1;")
    audit(dict(name="messages", url=url, taps=["#board .message[data-with^='1 3']", "#queue button"], text="term 1"))


def test_live(audit, room, live_programs):
    live = room.start(room.folder(), "live", "--program", WORK / "live", "--port", 0, "3b")
    port = int(until(lambda: re.search(r"1:(\d+)", live.printed()))[1])
    Caller(port).ask("/act", action="advance 8000")
    audit(dict(name="live", url=f"http://127.0.0.1:{port}", click="[data-act=isolate]", text="still thinks"))


def test_chinese(audit, room, grade, node_programs, live_programs, monkeypatch):
    monkeypatch.setenv("PATINA_LANG", "zh")
    room.open_room("--program", WORK / "reference", "--tick", 100)
    room.guest("第一组").ask("/report", tests={"3a.01": {"verdict": "WRONG", "rule": ""}})
    live = room.start(room.folder(), "live", "--program", WORK / "live", "--port", 0, "3a")
    port = int(until(lambda: re.search(r"1:(\d+)", live.printed()))[1])
    Caller(port).ask("/act", action="advance 8000")
    grade("show", "3a.45", "--tree", "solutions")
    url = f"http://127.0.0.1:{room.host.port}"
    audit(dict(name="zh-board", url=url, click="#hint-title", text="1 个小组卡在"),
          dict(name="zh-deal", url=url, click="[data-post='/deal']", text="当选任期", once=True),
          dict(name="zh-cut", url=url, click="[data-post='/cut']", text="仍以为"),
          dict(name="zh-live", url=f"http://127.0.0.1:{port}", text="已投给"),
          dict(name="zh-show", url=f"file://{ROOT}/.grader/show/3a.45.html", text="运行全貌"),
          *(dict(name=f"zh-{name}", url=f"{url}/{name}.html", text="翻译") for name in ("card", "invitation", "slides")),
          *(dict(name=f"zh-slide-{n:02}", url=f"{url}/slides.html#{n}", visible=".current", once=True)
            for n in range(2, 15)))


def test_show_and_class(audit, grade, need, tmp_path):
    need("bwrap")
    pages = []
    for capsule in (DATA / "capsule/1a.02.jsonl", DATA / "show/3c.04.jsonl"):
        grade("show", capsule, status=None)
        pages.append(dict(name=capsule.stem, url=f"file://{ROOT}/.grader/show/{capsule.stem}.html", visible="#broken"))
    (tmp_path / "in/student").mkdir(parents=True)
    (tmp_path / "in/student/notes.txt").write_text("no code")
    grade("class", tmp_path / "in", "--lab", "1a", cwd=tmp_path, status=None)
    audit(*pages, dict(name="class", url=(tmp_path / "in-1a/index.html").as_uri()))


class RecordedNode(http.server.BaseHTTPRequestHandler):
    """Replays the recorded responses of a real node. The URL /?NUMBER chooses the first response. Three were recorded
    in a healthy cluster, and the later ones after one node and then two nodes were killed.
    """

    def do_GET(self):
        path, _, first = self.path.partition("?")
        if path == "/":
            lines = (DATA / "status_page.jsonl").read_text().splitlines()[int(first[0]):]
            self.server.left = {key: [json.loads(line)[key] for line in lines] for key in ("/status", "/regions")}
        files = {"/": ("html", STATUS / "page.html"), "/page.js": ("javascript", STATUS / "page.js"),
                 "/page.css": ("css", ROOT / "grader/report/pages/base.css", STATUS / "page.css")}
        kind, *parts = files.get(path, ["plain"])
        body = "".join(part.read_text() for part in parts)
        body = body.replace("@page_zh@", (ROOT / "labs/05-cluster/zh.json").read_text())
        if left := self.server.left.get(path):
            body = json.dumps(left.pop(0) if len(left) > 1 else left[0])
        self.wfile.write(f"HTTP/1.0 200 OK\r\nContent-Type: text/{kind}; charset=utf-8\r\n\r\n{body}".encode())


def test_status(audit, request):
    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), RecordedNode)
    threading.Thread(target=server.serve_forever).start()
    request.addfinalizer(server.shutdown)
    url = f"http://127.0.0.1:{server.server_port}/?"
    audit(dict(name="healthy", url=url + "0", text="peak", once=True),
          dict(name="degraded", url=url + "3", text="still has a quorum", once=True),
          dict(name="outage", url=url + "1", text="No quorum in 2 of 2 Raft groups"),
          dict(name="zh-status", url=url + "1&lang=zh", text="2 个失去多数派"))
