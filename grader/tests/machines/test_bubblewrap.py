# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Judge mode picks a bubblewrap that works. For example, Ubuntu's AppArmor blocks conda's and allows the system's."""

import os

import pytest
from course_files import write_script

SYSTEM = "/usr/bin/bwrap"


@pytest.fixture
def judge(tmp_path, grade, run, need):
    """Returns a function that installs a script as the first `bwrap` in PATH, judges an empty submission, and returns
    how often the script was called.
    """
    need("bsdtar")
    if run(need(SYSTEM), "--unshare-all", "--size", 4096, "--tmpfs", "/tmp", "--ro-bind", "/", "/", "--proc", "/proc",
           "true", status=None).returncode != 0:
        pytest.skip("the system's bubblewrap makes no sandbox here")

    def judge_with(script):
        write_script(tmp_path / "bin/bwrap", f'echo >>"{tmp_path}/calls"\n{script}')
        (tmp_path / "empty").mkdir()
        done = grade("run", "1a.01", "--mode", "judge", "--submission", tmp_path / "empty", status=None, merged=True,
                     env={"PATH": f"{tmp_path}/bin:{os.environ['PATH']}"})
        assert "REFUSED" in done.stdout, done.stdout
        return len((tmp_path / "calls").read_text())

    return judge_with


def test_one_that_is_refused_gives_way_to_the_systems(judge):
    assert judge("echo 'bwrap: setting up uid map: Permission denied' >&2; exit 1") == 1


def test_one_that_works_is_kept(judge):
    assert judge(f'exec {SYSTEM} "$@"') > 1
