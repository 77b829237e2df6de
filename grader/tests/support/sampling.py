# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""How CI chooses what to test: what has changed, and random samples. The commit's hash seeds the samples, so each
commit tests another one, the same on every machine.
"""

import hashlib
import shutil
import subprocess

from course_files import ROOT

# In CI, the stages tidy and podman check only what differs from this commit of main, so they get slower as it gets
# older. To move it, run the stages tidy-release and podman on main, and put that commit here if both pass.
CHECKED_COMMIT = "95c44f65"


def git_lines(*words, course=ROOT):
    """The lines that a git command prints. The list is empty if git is missing or the command fails."""
    if not shutil.which("git"):
        return []
    done = subprocess.run(["git", *words], cwd=course, capture_output=True, text=True)
    return done.stdout.splitlines() if done.returncode == 0 else []


def pick(count, choices):
    commit = git_lines("rev-parse", "HEAD")
    return sorted(set(choices), key=lambda choice: hashlib.sha256(f"{commit}{choice}".encode()).digest())[:count]


def changed_files():
    """What the last commit and the working tree changed."""
    return git_lines("diff", "--name-only", "HEAD~1") + git_lines("ls-files", "--others", "--exclude-standard")
