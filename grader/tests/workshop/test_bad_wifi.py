# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""A workshop with a bad network or none: compression, caching, QR codes, the join command and the static export."""

import gzip
import http.client
import json
import os
import re
import shutil

import pytest
from course_files import ROOT
from rooms import PROGRAM, Caller, RoomTest

LABS = sorted(talk.name for talk in ROOT.glob("grader/workshop/talks/[0-9]*"))
PUBLISHED = "https://example.org/evening"


@pytest.fixture(scope="module")
def export(run):
    return lambda *words, **options: run(PROGRAM, "room", *words, env={"PATINA_ROOT": ROOT}, merged=True, **options)


@pytest.fixture(scope="module")
def exports(export, tmp_path_factory):
    folder = tmp_path_factory.mktemp("exports")
    for lab in LABS:
        export(lab, "--export", folder / lab, "--address", PUBLISHED + "/")
    return folder


@pytest.fixture
def room(exports):
    """A host's folder with the real game. No room is open yet."""
    test = RoomTest()
    test.home = test.folder_with_export("exit 0")
    shutil.copytree(exports / "02/scheduler", test.home / "build/scheduler")
    yield test
    test.doCleanups()


def get(room, path, **headers):
    connection = http.client.HTTPConnection("127.0.0.1", room.port, timeout=10)
    connection.request("GET", path, headers={name.replace("_", "-"): value for name, value in headers.items()})
    response = connection.getresponse()
    response.body = response.read()
    connection.close()
    return response


@pytest.fixture
def decode(run, need, tmp_path):
    """Draws the dark rectangles of qrencode's SVG as a bitmap, which zbarimg reads without a renderer."""
    need("qrencode")

    def text_of(svg):
        size, scale = int(re.search(r'viewBox="0 0 (\d+)', svg)[1]), 4
        margin = int(re.search(r"translate\((\d+)", svg)[1])
        dark = {(margin + int(x) + step, margin + int(y)) for x, y, width in
                re.findall(r'<rect x="(\d+)" y="(\d+)" width="(\d+)" height="1"', svg) for step in range(int(width))}
        pixels = bytes(0 if (x // scale, y // scale) in dark else 255
                       for y in range(size * scale) for x in range(size * scale))
        (tmp_path / "code.pgm").write_bytes(f"P5 {size * scale} {size * scale} 255\n".encode() + pixels)
        return run(need("zbarimg"), "--quiet", "--raw", tmp_path / "code.pgm").stdout.strip()

    return text_of


def test_the_game_is_within_200_kb_on_the_wire(room, record_property):
    room.open_room("02")
    size = 0
    for file in (room.home / "build/scheduler").iterdir():
        response = get(room, f"/scheduler/{file.name}", Accept_Encoding="gzip, deflate")
        assert gzip.decompress(response.body) == file.read_bytes()
        assert (response.getheader("Content-Encoding"), response.getheader("Cache-Control")) == ("gzip", "max-age=600")
        size += len(response.body) + len(str(response.headers))
    record_property("bytes", size)
    assert size <= 200_000


def test_a_browser_gets_a_page_again_only_if_it_has_changed(room):
    room.open_room("02")
    first = get(room, "/slides.html", Accept_Encoding="gzip")
    again = get(room, "/slides.html", Accept_Encoding="gzip", If_None_Match=first.getheader("ETag"))
    assert (first.getheader("Cache-Control"), again.status, again.body) == ("no-cache", 304, b"")
    old = get(room, "/scheduler/main.js", Accept_Encoding="gzip").getheader("ETag")
    (room.home / "build/scheduler/main.js").write_text("newer")
    assert gzip.decompress(get(room, "/scheduler/main.js", Accept_Encoding="gzip", If_None_Match=old).body) == b"newer"
    assert get(room, "/scheduler/absent.js").getheader("Cache-Control") == "no-store"


def test_a_client_that_does_not_accept_gzip_gets_none(room):
    room.open_room("01")
    for accepted in ("identity", "br, gzip;q=0", "gzip; q=0.0, br"):
        assert get(room, "/slides.html", Accept_Encoding=accepted).body.startswith(b"<!doctype")
    assert get(room, "/slides.html", Accept_Encoding="gzip;q=0.5").getheader("Content-Encoding") == "gzip"


def test_a_room_opens_without_gzip_and_qrencode(room, monkeypatch, tmp_path):
    monkeypatch.setenv("PATH", str(tmp_path))
    room.open_room("01")
    slides = get(room, "/slides.html", Accept_Encoding="gzip")
    assert slides.body.startswith(b"<!doctype") and b"<img" not in slides.body
    assert not room.board()["has_qr_codes"] and "install the package qrencode" in room.room.printed()


@pytest.mark.parametrize("lab, paths", [
    ("01", {"home": "/", "card": "/card.html"}),
    ("02", {"home": "/", "scheduler": "/scheduler/"}),
    ("03", {"home": "/", "game": "/game/"}),
])
def test_the_qr_codes_decode_to_their_addresses(lab, paths, room, exports, decode):
    room.open_room(lab)
    shown = get(room, "/slides.html").body + get(room, "/index.html").body
    assert set(re.findall(r'src="qr-(\w+)', shown.decode())) == set(paths)
    for name, path in paths.items():
        assert decode(get(room, f"/qr-{name}.svg").body.decode()) == f"http://127.0.0.1:{room.port}{path}"
        assert decode((exports / lab / f"qr-{name}.svg").read_text()) == PUBLISHED + path


@pytest.mark.parametrize("lab", LABS)
def test_the_slides_have_the_join_line_and_no_page_has_the_code(lab, room, exports):
    room.open_room(lab)
    assert f"./grade join 127.0.0.1:{room.port} CODE" in get(room, "/slides.html").body.decode()
    for file in (exports / lab).glob("*.*"):
        assert room.code.encode() not in get(room, f"/{file.name}").body


def test_the_placeholder_is_no_name(room):
    room.open_room("01")
    status, text = Caller(room.port).send("/join", {"code": room.code, "name": "NICK"})
    assert status == 400 and "a name of your own" in text


@pytest.mark.parametrize("lab", LABS)
def test_an_export_needs_no_room_and_no_module(lab, exports):
    for page in (exports / lab).glob("*.html"):
        text = page.read_text()
        assert not re.findall(r'@[A-Z]+@|<!-- (?:if|end)|type="module"|id="join"', text), page
        for link in re.findall(r'(?:href|src)="([^"]*)"', text):
            assert not os.path.isabs(link) and (exports / lab / link).is_file(), (page, link)
    for script in (exports / lab).glob("*.js"):
        assert not re.findall(r"^(?:import|export) ", script.read_text(), re.M)
    assert json.loads((exports / lab / "scheduler/graphs.json").read_text())


@pytest.mark.parametrize("lab", LABS)
@pytest.mark.parametrize("language, untested", [("en", "untested"), ("zh", "未经测试")])
def test_the_invitation_names_the_route_for_a_mac_and_its_size(lab, language, untested, exports):
    invitation = (exports / lab / f"invitation.{language}.html").read_text()
    size = re.search(r"container takes about (\S+ GB)", (ROOT / "docs/workshop.md").read_text())[1]
    assert all(part in invitation for part in ("Mac", "Windows", size, untested))


def test_a_second_export_drops_what_it_no_longer_has(export, exports, tmp_path):
    folder = shutil.copytree(exports / "03", tmp_path / "evening")
    (folder / "mine.txt").write_text("mine")
    export("02", "--export", folder)
    assert (folder / "mine.txt").exists() and not [*folder.glob("qr-*"), *folder.glob("game/*")]
    assert "<code>scheduler</code>" in (folder / "slides.html").read_text()


@pytest.mark.parametrize("words, advice", [
    (["04", "--export", "new"], "no slides"), (["09", "--export", "new"], "no lab 09"),
    (["--export", "new"], "Name the lab"), (["01", "--address", PUBLISHED], "Name the lab and a folder"),
    (["01", "--export", "."], "stays as it is"), (["01", "--export", "new", "--address", "example.org"], "https://"),
])
def test_a_wrong_export_is_refused_with_advice(words, advice, export, tmp_path):
    (tmp_path / "mine.txt").write_text("mine")
    assert advice in export(*words, cwd=tmp_path, status=2).stdout
    assert [file.name for file in tmp_path.iterdir()] == ["mine.txt"]
