# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Reads, applies and writes the patch of a mutant, an alternate or a hostile submission. A patch file begins with a
note that describes it."""

import os
import re
import subprocess
import tempfile
from pathlib import Path

Texts = dict[str, str]  # by the file's path in the course


def note_of(patch: str) -> str:
    return re.split(r"(?m)^(?=--- |diff )", patch, maxsplit=1)[0]


def files_of(patch: str) -> list[str]:
    return list(dict.fromkeys(re.findall(r"(?m)^--- a/(\S+).*\n\+\+\+ ", patch)))


def git_beside(texts: Texts, folder: Path, *words: str, text: str = "") -> subprocess.CompletedProcess[str]:
    """Writes `texts` into `folder` as files, and runs git there, outside any repository and without the user's
    settings."""
    for name, content in texts.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(content, encoding="utf-8")
    settings = {"GIT_CEILING_DIRECTORIES": str(folder.parent), "GIT_CONFIG_GLOBAL": os.devnull,
                "GIT_CONFIG_NOSYSTEM": "1"}
    return subprocess.run(["git", *words], cwd=folder, env=os.environ | settings, input=text, capture_output=True,
                          encoding="utf-8", check=False)


def applied(patch: str, texts: Texts) -> Texts | None:
    """Returns the patched texts, or None if the patch does not apply. The grader applies patches in the same way."""
    with tempfile.TemporaryDirectory() as folder:
        if git_beside(texts, Path(folder), "apply", "--whitespace=nowarn", "-", text=patch).returncode != 0:
            return None
        return {name: Path(folder, name).read_text(encoding="utf-8") for name in texts}


def patch_between(before: Texts, after: Texts) -> str:
    patch = ""
    for name in before:
        with tempfile.TemporaryDirectory() as folder:
            printed = git_beside({"a": before[name], "b": after[name]}, Path(folder), "diff", "--no-index", "a", "b")
        if hunks := re.search(r"(?ms)^@@ .*", printed.stdout):
            patch += f"--- a/{name}\n+++ b/{name}\n" + re.sub(r"(?m)^(@@ .*? @@).*", r"\1", hunks[0])
    return patch
