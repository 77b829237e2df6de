# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""What ./test offers if the system lacks a linter's pinned version. The linters and micromamba are fake scripts."""

import os
import pty
import shutil

import pytest
from course_files import copy_into, write_script

ESSENTIAL = "sh chmod cut dirname flock grep head ln mkdir readlink rm sed".split()
PINS = "one 2.0 one=2.0 helper\ntwo 3 two=3\n"
MICROMAMBA = r"""
echo "$*" >>"$HOME/log"
name=${9%=*}
mkdir -p "$5/bin" && printf '#!/bin/sh\necho version %s.0.1\n' "${9#*=}" >"$5/bin/$name" && chmod +x "$5/bin/$name"
[ "$name" != "${FAILS-}" ]
"""


@pytest.fixture
def linters(tmp_path, run):
    """Returns a function that runs linters.sh. The system lacks the linter `two`. It has `one` in version 2.01, which
    must not be mistaken for the pinned 2.0.
    """
    copy_into(tmp_path, "grader/cmake", "grader/tests/linters.sh")
    (tmp_path / "grader/tests/linters.txt").write_text(PINS)
    (tmp_path / "log").touch()
    write_script(tmp_path / "bin/one", "echo one 2.01.0")
    write_script(tmp_path / "bin/micromamba", MICROMAMBA)
    for name in ESSENTIAL:
        (tmp_path / "bin" / name).symlink_to(shutil.which(name))

    def call(*words, answer=None, status=0, **settings):
        env = {**dict.fromkeys(os.environ), "HOME": tmp_path, "PATH": tmp_path / "bin", **settings}
        script = tmp_path / "grader/tests/linters.sh"
        if answer is None:
            return run("sh", script, *words, env=env, status=status, merged=True).stdout
        keyboard, terminal = pty.openpty()
        with open(keyboard, "wb", buffering=0) as keys, open(terminal, "rb") as stdin:
            keys.write(answer.encode() + b"\n")
            return run("sh", "-c", 'sh "$@" 2>&0', "sh", script, *words, env=env, status=status, stdin=stdin).stdout

    return call


def test_nothing_is_installed_without_consent(linters, tmp_path):
    assert "skipped: one two." in linters("offer", "one", "two")
    linters("offer", "one", "two", answer="n")
    assert (tmp_path / "log").read_text() == ""
    assert "pinned to version 2.0, and this machine has 2.01.0" in linters("path", "one", status=1)


@pytest.mark.parametrize("consent", [{"answer": "y"}, {"CI": "true"}])
def test_only_the_named_linters_are_installed_and_only_once(linters, tmp_path, consent):
    for _ in range(2):
        linters("offer", "one", **consent)
    [call] = (tmp_path / "log").read_text().splitlines()
    assert call.endswith("--override-channels --channel conda-forge one=2.0 helper")
    assert linters("path", "one") == f"{tmp_path}/.cache/patina/linters/bin/one-2.0\n"
    assert linters("offer", "one") == ""


def test_the_systems_linter_is_taken_if_it_has_the_version(linters, tmp_path):
    write_script(tmp_path / "bin/one", "echo one 2.0.7")
    linters("install")
    assert "one=" not in (tmp_path / "log").read_text()
    assert linters("path", "one") == f"{tmp_path}/bin/one\n"


def test_a_failed_installation_is_not_used_and_holds_up_no_other(linters):
    assert "says why above: one\n" in linters("install", FAILS="one", status=75)
    linters("path", "one", status=1)
    linters("path", "two")
    linters("install")
    linters("path", "one")


def test_without_conda_the_way_is_named(linters, tmp_path):
    (tmp_path / "bin/micromamba").unlink()
    assert "docs/install.md" in linters("offer", "one", "two", CI="true")
    assert "docs/install.md" in linters("install", status=75)
