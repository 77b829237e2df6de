# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""What the pages of the three evenings tell a host and a guest to type, through a real Podman, and the host's stick."""

import os
import re
import shutil

import pytest
from course_files import BOX, ROOT, commands_of
from real_laptop import booted_mac

pytestmark = pytest.mark.full
EVENINGS = {"01": "workshop-ownership.md", "02": "workshop-concurrency.md", "03": "workshop-raft.md"}


def preparations(lab):
    page = (ROOT / "docs" / EVENINGS[lab]).read_text()
    return re.search(r"(?ms)^## Before the evening$.*?^```sh\n(.+?)^```", page)[1].splitlines()


def make_guests_folder(laptop, lab):
    laptop.type(f"rm -rf ~/evening; {preparations(lab)[0]}")


@pytest.mark.parametrize("lab", EVENINGS)
def test_a_host_prepares_the_evening_and_a_guest_joins(laptop, lab):
    make_guests_folder(laptop, lab)
    for line in preparations(lab)[1:]:
        if not line.startswith("./grade room"):
            laptop.type(line)
    copy = f"copy of {lab}"
    laptop.type(f"cp -R ~/evening ~/'{copy}'")
    with laptop.terminal(f"./grade room {lab} --new") as room:
        room.expect(r"http://127\.0\.0\.1:7401\S+\s")
        address, code = room.expect(r"\./grade join (\S+) (\S+) --name").groups()
        laptop.type(f"./grade join {address} {code} --name Ada", copy)
        assert "not_implemented" in laptop.type("./grade next", copy, status=1).stdout.lower()
        laptop.type("./grade help-me; ./grade leave", copy)
        assert "<html" in laptop.get("http://127.0.0.1:7400/")


@pytest.fixture(scope="module")
def stick(laptop):
    """The host has a private edit, which would stop the compiler if it got into the image."""
    make_guests_folder(laptop, "01")
    laptop.type("echo '#error private' >>grader/testkit/signals.cpp")
    try:
        laptop.type(commands_of("docs/containers.md", "stick"), network=True)
    finally:
        laptop.type("git restore grader")
    return laptop.home / "stick"


@pytest.fixture(scope="module")
def guest(run, laptop, stick):
    """A laptop without images, whose user has loaded the stick's image and unpacked its folder."""
    if os.environ.get("PATINA_TEST_ENGINE"):
        laptop.type("$PATINA_ENGINE rmi --force patina; $PATINA_ENGINE volume rm patina-cache; rm -r ~/evening")
        laptop.type(commands_of("docs/containers.md", "guest").replace("podman", "$PATINA_ENGINE"), "stick")
        yield laptop
        return
    folder = ROOT / "build/podman/guest"
    shutil.rmtree(folder, ignore_errors=True)
    with booted_mac(run, folder) as other:
        stick.rename(other.home / "stick")
        other.type(commands_of("docs/containers.md", "guest"), "stick")
        yield other
    shutil.rmtree(folder)


def test_a_guest_does_the_path_from_the_stick_and_compiles_neither_grader_nor_testkit(guest):
    guest.type("./grade", "evening")
    guest.type("./grade next", "evening", status=1)
    guest.type(f"cat >labs/{BOX}", "evening", input=(ROOT / "solutions" / BOX).read_text())
    guest.type("./grade run 1a; ./grade doctor", "evening")
    assert guest.compilations() == 0
    found = guest.type("./grade play 01 cats box-dangling --sanitize asan", "evening", status=None, merged=True)
    assert "use-after-free" in found.stdout and " /course/labs/01-ownership/apps" not in found.stdout
    moved = guest.type("./grade play 01 cats box-moved", "evening", status=None, merged=True)
    guest.type(f"test -f '{re.search(r'(?m)^(/.*):[0-9]+: assertion failed', moved.stdout)[1]}'", "")
    assert "podman load" in guest.type("cat README.txt", "stick").stdout


def test_compiled_code_of_other_sources_is_not_used(guest):
    guest.type("mkdir ~/other; tar -xzf ~/stick/evening.tar.gz -C ~/other", "")
    guest.type("echo '#error this testkit differs' >>grader/testkit/signals.cpp", "other/evening")
    done = guest.type("./grade run 1a.01", "other/evening", status=None, merged=True)
    assert done.returncode != 0 and "this testkit differs" in done.stdout


def test_the_named_image_is_taken_and_the_sticks_image_needs_no_download(guest):
    guest.type("mkdir ~/named; tar -xzf ~/stick/evening.tar.gz -C ~/named\n"
               "$PATINA_ENGINE tag patina localhost/published:1; $PATINA_ENGINE rmi patina", "")
    guest.type("echo localhost/published:1 >>grader/cmake/image.txt; ./grade", "named/evening")
    assert "Download" not in guest.type("echo localhost/absent:1 >grader/cmake/image.txt; ./grade",
                                        "named/evening").stderr
