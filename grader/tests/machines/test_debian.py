# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The course works on a newer release of Debian that has nothing installed."""

import re

import pytest
import readme
from bare_root import BareRoot
from course_files import LABS
from sampling import pick


@pytest.fixture(scope="module")
def trixie(root, run, copy_course):
    """A bare Debian trixie with a copy of the course. The copy has no git history, as after unpacking a zip."""
    debian = BareRoot(run, root / "build/debian-trixie").make("trixie").share_compiler_cache()
    copy_course(debian.folder / "course")
    return debian


@pytest.mark.parametrize("command", ["./grade demo", "./grade", pytest.param("./test", marks=pytest.mark.full)])
def test_on_trixie_root_types_the_readme(trixie, command):
    """The demo must run first: ./grade builds the small program `demo` only while no larger program of the grader
    exists.
    """
    readme.type_command(lambda line, **options: trixie.type(f"cd /course && {line}", **options), command)
    assert re.findall(r".*warning:.*", (trixie.folder / "course/build/grader.log").read_text()) == []


@pytest.mark.parametrize("task", [pick(1, (task["id"] for task in lab["tasks"] if task["kind"] == "core"))[0]
                                  for lab in LABS.values()])
def test_on_trixie_the_reference_passes(trixie, task):
    assert re.search(rf"ok +{task} ", trixie.type(f"cd /course && ./grade run {task} --tree solutions").stdout)
