# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Merges an edit of the reference with a variant of it, such as a mutant.

`git merge-file` does the merging, with two additions. A name that the edit has replaced everywhere in the file is
replaced in the variant too, since the variant's own lines would no longer compile. And changes to adjacent lines,
which git would report as a conflict, are merged.
"""

import difflib
import functools
import re
import subprocess
import tempfile
from pathlib import Path

# A comment or a literal is one token, so that a rename leaves the words in it alone.
TOKEN = re.compile(r"""//.*|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])'|\w+|\S""")
SEPARATOR = "\x01"


def code_tokens(text: str) -> list[str]:
    return [token for token in TOKEN.findall(text) if not token.startswith("//")]


@functools.cache
def renames_between(base: str, edited: str) -> dict[str, str]:
    """Detects renames: maps each identifier that the edit has removed to the new identifier that has replaced it
    everywhere."""
    before, after = code_tokens(base), code_tokens(edited)
    gone = {name for name in set(before) - set(after) if name.isidentifier()}
    new = {name for name in set(after) - set(before) if name.isidentifier()}
    if not gone or not new:
        return {}
    # Both removed and new names are replaced by "", so that the diff pairs them up by position.
    matcher = difflib.SequenceMatcher(None, ["" if token in gone else token for token in before],
                                      ["" if token in new else token for token in after], autojunk=False)
    successors: dict[str, set[str]] = {}
    for old_start, new_start, size in matcher.get_matching_blocks():
        for old, successor in zip(before[old_start:old_start + size], after[new_start:new_start + size]):
            if old in gone:
                successors.setdefault(old, set()).add(successor)
    return {old: names.pop() for old, names in successors.items() if len(names) == 1}


def with_renames(base: str, edited: str, variant: str) -> tuple[str, str]:
    """Applies the edit's renames to the base and the variant. A rename is skipped if the variant uses both the old and
    the new name."""
    used = set(code_tokens(variant))
    renames = {old: new for old, new in renames_between(base, edited).items() if not {old, new} <= used}

    def renamed(text: str) -> str:
        return TOKEN.sub(lambda token: renames.get(token[0], token[0]), text)

    return renamed(base), renamed(variant)


def merge_file(base: str, edited: str, variant: str) -> str | None:
    with tempfile.TemporaryDirectory() as folder:
        for name, text in (("variant", variant), ("base", base), ("edited", edited)):
            Path(folder, name).write_text(text, encoding="utf-8")
        done = subprocess.run(["git", "merge-file", "--quiet", "variant", "base", "edited"], cwd=folder, check=False)
        return Path(folder, "variant").read_text(encoding="utf-8") if done.returncode == 0 else None


def with_separators(base: str, changed: str) -> str:
    """Puts a numbered marker line above and below each line that comes from the base, so that git no longer sees
    changes to adjacent lines as a conflict."""
    old, new = base.splitlines(keepends=True), changed.splitlines(keepends=True)
    lines = []
    for _, old_start, old_end, new_start, new_end in difflib.SequenceMatcher(None, old, new, False).get_opcodes():
        if old_end - old_start == new_end - new_start:
            for number, line in enumerate(new[new_start:new_end], start=old_start):
                lines += [f"{SEPARATOR}above {number}\n", line, f"{SEPARATOR}below {number}\n"]
        elif old_start == old_end:
            lines += new[new_start:new_end]
        else:
            lines += [f"{SEPARATOR}above {old_start}\n", *new[new_start:new_end], f"{SEPARATOR}below {old_end - 1}\n"]
    return "".join(lines)


def merge(base: str, edited: str, variant: str) -> str | None:
    """Returns the variant with the edit applied, or None if both have changed the same line."""
    base, variant = with_renames(base, edited, variant)
    merged = merge_file(base, edited, variant)
    if merged is not None:
        return merged
    merged = merge_file(*(with_separators(base, text) for text in (base, edited, variant)))
    return None if merged is None else re.sub(f"{SEPARATOR}.*\n", "", merged)
