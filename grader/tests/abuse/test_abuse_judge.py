# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Every hostile submission gets its expected verdict in judge mode, whether the grader runs as root or not."""

import os
import pwd
import re
import shutil
import tempfile
from pathlib import Path

import pytest


def report_skips(done):
    if done.returncode == 77 or "\nskipped: " in f"\n{done.stdout}":
        assert done.returncode in (0, 77), done.stdout
        pytest.skip("; ".join(re.findall(r"^skipped: (.*)", done.stdout, re.M)))
    assert done.returncode == 0, done.stdout


def test_as_this_user(root, run):
    report_skips(run(root / "build/grader/grader_tests", "[abuse-judge]", cwd=root, status=None, merged=True))


@pytest.mark.skipif(os.geteuid() != 0, reason="only root can judge as another user")
def test_as_nobody(root, run, copy_course):
    user = pwd.getpwnam("nobody")
    with tempfile.TemporaryDirectory(dir=os.environ.get("TMPDIR", "/var/tmp")) as name:
        copy = copy_course(Path(name))  # The original course folder may be readable only by root.
        tests = shutil.copy(root / "build/grader/grader_tests", copy)
        cache = "build/judge/build/ccache"
        if (root / cache).exists():
            shutil.copytree(root / cache, copy / cache)
        run("chown", "-R", "nobody:", copy)
        done = run(tests, "[abuse-judge]", cwd=copy, env={"HOME": copy, "PATINA_ROOT": copy, "CCACHE_DIR": None},
                   user=user.pw_uid, group=user.pw_gid, extra_groups=[], status=None, merged=True)
        # This planted file proves that the `find` below does detect files that the user `nobody` has left behind.
        with tempfile.NamedTemporaryFile(dir="/tmp") as planted:
            os.chown(planted.name, user.pw_uid, user.pw_gid)
            left = run("find", "/tmp", "/var/tmp", "/dev/shm", "-user", "nobody", "-newer", tests,
                       "!", "-path", f"{copy}*", status=None)
    assert left.stdout.splitlines() == [planted.name]
    report_skips(done)
