# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""A guest follows the workshop's closing screen, and moves their work from the handout into a clone of the course."""

import html
import re
import shutil

import pytest
from rooms import PROGRAM, ROOT, WORK, RoomTest, page, until
from test_paths import paste
from test_typed import PARTS

RAFT = "labs/03-raft/src/patina/raft"
TONIGHT = {f"{RAFT}/{name}.hpp" for name in ("election", "terms", "timer", "votes")}
# A shell function that replaces ./grade. It runs the programs that are already built, since a first build takes
# minutes.
BUILT_GRADE = f"""./grade() {{
  export PATINA_ROOT=$PWD
  if [ "$1" = take-home ]; then "{PROGRAM}" "$@"; else "{ROOT}/build/grader/grader" "$@"; fi
}}"""


def files_of(folder):
    return {str(file.relative_to(folder)): file.read_bytes() for file in folder.glob("labs/**/*") if file.is_file()}


@pytest.fixture(scope="module")
def evening(grade, scratch):
    """The handout of a guest who has copied one function from the slides, and written the other nine. One function has
    a mistake that the workshop's tests do not catch.
    """
    folder = scratch(f"{WORK.name}/take-home") / "the evening"
    grade("handout", folder, "--through", "03", "--workshop", "03")
    slides = (ROOT / "grader/workshop/talks/03/slides.html").read_text()
    stub, body = re.findall(r"<(?:del|ins) [^>]*><code>([^<]*)", slides)
    timer = folder / RAFT / "timer.hpp"
    assert stub in timer.read_text()
    timer.write_text(timer.read_text().replace(stub, html.unescape(body)))
    paste(folder, "03", PARTS)
    election = folder / RAFT / "election.hpp"
    election.write_text(election.read_text().replace(" || state.voted_for == message.from", ""))
    return folder


@pytest.fixture
def clone(tmp_path):
    """A partial clone, with only the files that take-home reads."""
    for part in ("labs/03-raft/src", "solutions/03-raft/src"):
        shutil.copytree(ROOT / part, tmp_path / part)
    shutil.copy(ROOT / "labs/03-raft/lab.json", tmp_path / "labs/03-raft")
    return tmp_path


@pytest.fixture
def take_home(run, evening):
    def run_command(*words, course=evening, **options):
        return run(PROGRAM, "take-home", *words, env={"PATINA_ROOT": course}, **options)

    return run_command


@pytest.fixture
def room():
    test = RoomTest()
    yield test
    test.doCleanups()


@pytest.mark.parametrize("name, is_english", [("README.md", True), ("README.zh-CN.md", False)])
def test_the_readme_has_the_contracts_and_the_card(name, is_english, evening):
    entries = dict(re.findall(r"- `(.*?)`: (.*)", (evening / name).read_text()))
    terms = re.findall("<dt>(.*?)<dd>", (ROOT / "grader/workshop/talks/03/card.html").read_text())
    assert set(entries) == {*PARTS, *terms}
    assert {text.isascii() for text in entries.values()} == {is_english}


def test_all_work_arrives_and_no_solution_of_another_task(evening, clone, take_home, request):
    added = {f"{RAFT}/my helpers.hpp", "labs/03-raft/my_tests/mine.cpp"}
    for path in added:
        (evening / path).parent.mkdir(exist_ok=True)
        (evening / path).write_bytes("\ufeff// 我的\r\n".encode())
        request.addfinalizer((evening / path).unlink)
    (clone / RAFT / "commit.hpp").write_text("// begun at home\n")
    before, work = files_of(clone), files_of(evening)
    for _ in range(2):
        take_home(clone)
        assert files_of(clone) == before | {path: work[path] for path in TONIGHT | added}
    assert files_of(evening) == work


def test_work_in_the_clone_is_replaced_only_on_request_and_backed_up(evening, clone, take_home):
    votes = f"{RAFT}/votes.hpp"
    (clone / votes).write_text("// begun at home\n")
    before = files_of(clone)
    assert f"{votes}\nAdd --replace" in take_home(clone, status=2).stderr
    assert files_of(clone) == before
    take_home(clone, "--replace")
    assert (clone / votes).read_bytes() == (evening / votes).read_bytes()
    assert [file.read_bytes() for file in clone.glob(f".grader/backup/*/{votes}")] == [before[votes]]


def test_a_guest_is_told_which_tasks_bring_our_solution(grade, scratch, take_home, tmp_path):
    folder = scratch(f"{WORK.name}/take-home-bonus") / "evening"
    grade("handout", folder, "--through", "01", "--workshop", "01")
    for part in ("labs", "solutions"):
        shutil.copytree(ROOT / part / "01-ownership", tmp_path / part / "01-ownership")
    assert "reset 1b" not in take_home(tmp_path, course=folder).stdout
    with open(folder / "labs/01-ownership/src/patina/rc.hpp", "a") as bonus:
        bonus.write("// one line\n")
    assert "./grade reset 1b" in take_home(tmp_path, course=folder).stdout


def test_a_wrong_folder_is_explained(evening, clone, take_home):
    for folder in (evening, clone / "missing", clone / "labs", clone / RAFT / "votes.hpp"):
        assert "git clone" in take_home(folder, status=2).stderr
    assert "used at the meetup" in take_home(evening, course=ROOT, status=2).stderr


def test_the_room_remembers_the_courses_address_and_tells_its_guests(room):
    room.open_room()
    until(lambda: "--course ADDRESS" in room.room.printed())
    for address in ("git@example.org:a/patina.git", "https://example.org/~a/patina"):
        room.reopen_room("--course", address)
        assert room.board()["course"] == address
    room.reopen_room()
    _, printed = room.command(room.folder(), "join", f"127.0.0.1:{room.port}", room.code, "--name", "a")
    assert address in printed and f"http://127.0.0.1:{room.port}/card.html" in printed


@pytest.mark.parametrize("address", ["patina", "https://a:b@example.org/p", "/a b", "/a;b", "/a" * 101])
def test_an_address_that_guests_should_not_type_is_refused(address, room):
    status, printed = room.command(room.folder(), "room", "--listen", "127.0.0.1", "--port", 0, "--course", address)
    assert status == 2 and "for git clone" in printed


@pytest.mark.full
def test_a_guest_types_what_the_closing_screen_says(evening, room, chromium, git, run):
    room.open_room("--course", ROOT.as_uri())
    room.host.ask("/end")
    screen = re.search(r'(?s)id="way-home">(.*?)</div>', page(f"http://127.0.0.1:{room.port}/#{room.code}"))[1]
    typed = run("bash", "-ec", BUILT_GRADE + re.sub("<.*?>", "", screen), cwd=evening, status=1, merged=True)
    assert re.search(r"(?s)contracts were simplified.*FAIL", typed.stdout)
    assert "3a.17 " in typed.stdout and "WRONG" in typed.stdout, typed.stdout  # the guest's mistake was copied too
    assert set(git(evening.parent / "patina-course", "diff", "--name-only").split()) == TONIGHT
