# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The laptop of these tests, and what its user has done before a test begins.

The workflow `containers` sets PATINA_TEST_ENGINE. The tests then use that engine as it is installed, as the current
user and with its real network.
"""

import os
import re
import shlex
import shutil

import pytest
from bare_root import BareRoot
from course_files import ROOT, commands_of
from real_laptop import TEACHERS_CLONE, RealLaptop, booted_mac, require_podman

BASE, RELEASE = re.search(r"(?m)^FROM (\S+:([a-z]+)\S*)", (ROOT / "Containerfile").read_text()).groups()


def import_base_image(run, laptop):
    """Makes the image that the Containerfile begins with, from the Debian mirror of this machine."""
    if laptop.type(f"podman image exists {BASE}", "", status=None).returncode != 0:
        debian = BareRoot(run, ROOT / "build/podman/debian").make(RELEASE).folder
        pack = ["tar", "-C", debian, "--exclude=./dev/*", "--exclude=*.deb", "--exclude=./var/lib/apt/lists/*",
                "-c", "."]
        load = laptop.words(f"podman import --quiet - {BASE}", "")
        run("bash", "-o", "pipefail", "-c", " | ".join(shlex.join(map(str, words)) for words in (pack, load)))
        shutil.rmtree(debian)
    require_podman(laptop, f"podman run --rm --init {BASE} true")


@pytest.fixture(scope="session")
def bare_laptop(run, tmp_path_factory):
    """A laptop with a new clone of the course, in which nothing has been typed yet."""
    if engine := os.environ.get("PATINA_TEST_ENGINE"):
        home = tmp_path_factory.mktemp("home")
        user = ["env", f"HOME={home}", f"PATINA_ENGINE={engine}", "TERM=xterm"]
        laptop = RealLaptop(run, home, user, user)
        laptop.clone_course(says_linux=True)
        yield laptop
        return
    with booted_mac(run, ROOT / "build/podman/host") as laptop:
        import_base_image(run, laptop)
        laptop.forget_folders()
        laptop.clone_course()
        yield laptop
        laptop.forget_folders()


@pytest.fixture(scope="session")
def laptop(bare_laptop):
    """The laptop after the README's first command, which builds the image and the grader."""
    assert re.search(r"\./grade \w+ 1a", bare_laptop.type("./grade", network=True).stdout)
    return bare_laptop


@pytest.fixture(scope="session")
def handout(laptop):
    """The handout of docs/first-class.md, as a folder in the user's home."""
    laptop.type(f"git clone --quiet upstream {TEACHERS_CLONE}", "")
    for block in ("assignment", "handout"):
        laptop.type(commands_of("docs/first-class.md", block), TEACHERS_CLONE)
    return "patina-boxes"
