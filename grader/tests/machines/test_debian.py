# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The course works on a Debian 13 that has nothing but micromamba. Its own GCC and CMake would be too old."""

import re

import pytest
import readme
from bare_root import BareRoot
from course_files import LABS
from sampling import pick

IN_COURSE = "cd /course && PATINA_INSTALL=conda"  # the variable accepts the offer of an environment
ONE_PER_LAB = [pick(1, (task["id"] for task in lab["tasks"] if task["kind"] == "core"))[0] for lab in LABS.values()]


@pytest.fixture(scope="module")
def trixie(root, run, copy_course):
    """A bare Debian trixie with a copy of the course. The copy has no git history, as after unpacking a zip."""
    debian = BareRoot(run, root / "build/debian-trixie").make("trixie").add_micromamba().share_compiler_cache()
    course = copy_course(debian.folder / "course")
    if not (course / "build/.conda/.complete").exists():
        said = debian.type("cd /course && ./grade", status=75).stderr
        assert "needs GCC 16 and CMake 4.4" in said and "PATINA_INSTALL=conda ./grade" in said
        assert not (course / "build/install.log").exists(), "apt has run"
    return debian


@pytest.mark.parametrize("command", ["./grade demo", "./grade", pytest.param("./test", marks=pytest.mark.full)])
def test_on_trixie_root_types_the_readme(trixie, command):
    """The demo must run first: ./grade builds the small program `demo` only while no larger program of the grader
    exists.
    """
    readme.type_command(lambda line, **options: trixie.type(f"{IN_COURSE} {line}", **options), command)
    assert re.findall(r".*warning:.*", (trixie.folder / "course/build/grader.log").read_text()) == []


@pytest.mark.parametrize("task", [pytest.param(task, marks=() if task in pick(1, ONE_PER_LAB) else pytest.mark.full)
                                  for task in ONE_PER_LAB])
def test_on_trixie_the_reference_passes(trixie, task):
    assert re.search(rf"ok +{task} ", trixie.type(f"{IN_COURSE} ./grade run {task} --tree solutions").stdout)
