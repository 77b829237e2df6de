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
from bare_root import BareRoot, local_micromamba
from course_files import ROOT, commands_of
from real_laptop import TEACHERS_CLONE, RealLaptop, booted_mac, require_podman

BASE, RELEASE = re.search(r"(?m)^FROM (\S+:([a-z]+)\S*)", (ROOT / "Containerfile").read_text()).groups()
MICROMAMBA = re.search(r"--from=(\S+/micromamba:\S+)", (ROOT / "Containerfile").read_text())[1]


def has_image(laptop, name):
    return laptop.type(f"podman image exists {name}", "", status=None).returncode == 0


def import_image(run, laptop, name, folder):
    """Turns the folder into an image, and removes it."""
    pack = ["tar", "-C", folder, "--exclude=./dev/*", "--exclude=*.deb", "--exclude=./var/lib/apt/lists/*", "-c", "."]
    load = laptop.words(f"podman import --quiet - {name}", "")
    run("bash", "-o", "pipefail", "-c", " | ".join(shlex.join(map(str, words)) for words in (pack, load)))
    shutil.rmtree(folder)


def import_base_images(run, laptop):
    """Makes stand-ins for the images that the Containerfile names, from this machine's micromamba and Debian mirror."""
    if not has_image(laptop, MICROMAMBA):
        folder = ROOT / "build/podman/micromamba"
        (folder / "bin").mkdir(parents=True, exist_ok=True)
        shutil.copy(local_micromamba(), folder / "bin")
        import_image(run, laptop, MICROMAMBA, folder)
    if not has_image(laptop, BASE):
        debian = BareRoot(run, ROOT / "build/podman/debian").make(RELEASE).trust_local_authorities()
        import_image(run, laptop, BASE, debian.folder)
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
        import_base_images(run, laptop)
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
