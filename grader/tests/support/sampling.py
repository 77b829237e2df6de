# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Random samples that are seeded by the commit's hash: each commit tests another sample, the same on every machine."""

import hashlib
import shutil
import subprocess

from course_files import ROOT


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
