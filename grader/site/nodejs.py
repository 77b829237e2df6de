# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Checks the version of Node.js, for the site's build and for the fixture `need` of the tests."""

import re
import shutil
import subprocess

OLDEST_MAJOR = 26


def what_is_missing(command: str) -> str | None:
    """Says why `command`, which is node or npm, cannot be used on this machine. Returns None if it can."""
    needed = f"Node.js {OLDEST_MAJOR} or newer is needed"
    for name in ("node", command):
        if not shutil.which(name):
            return f"{needed}, but there is no {name} here"
    printed = subprocess.run(["node", "--version"], capture_output=True, text=True).stdout
    version = re.match(r"v(\d+)\S*", printed)
    if not version:
        return f"{needed}, but `node --version` prints no version"
    return None if int(version[1]) >= OLDEST_MAJOR else f"{needed}, but this is {version[0]}"
