# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""`prove --trial` takes plain patches, which have no mutant's note, and says for each whether a test catches it."""

import difflib
import json

import pytest
from course_files import ROOT

BOX = "solutions/01-ownership/src/patina/box.hpp"


def patch_with(condition):
    """Returns a patch that replaces Box's check for self-assignment by `condition`."""
    before = (ROOT / BOX).read_text()
    after = before.replace("this == &other", condition)
    return "".join(difflib.unified_diff(before.splitlines(True), after.splitlines(True), f"a/{BOX}", f"b/{BOX}"))


def test_only_a_failing_test_counts_as_a_kill(grade, tmp_path):
    patches = {
        "1a-never-assigns": ("Any text may come first.\n\n" + patch_with("true"), "killed"),
        "1a-is-right": (patch_with("&other == this"), "SURVIVED"),
        "1a-does-not-compile": (patch_with("unknown"), "BROKEN"),
        "1a-is-empty": ("", "BROKEN"),
    }
    for name, (text, _) in patches.items():
        (tmp_path / f"{name}.diff").write_text(text)
    report = json.loads(grade("prove", "--trial", tmp_path, "1a.09", "--format", "json", status=1).stdout)
    assert {row["id"]: row["outcome"] for row in report["mutants"]} == {
        name: outcome for name, (_, outcome) in patches.items()}


@pytest.mark.parametrize("cause, save", [
    ("no unified diff", lambda text: b""),
    ("colour codes", lambda text: "".join(f"\x1b[1m{line}\x1b[m\n" for line in text.splitlines()).encode()),
    ("UTF-16", lambda text: text.encode("utf-16")),
    ("UTF-16", lambda text: text.encode("utf-16-le")),
    ("UTF-16", lambda text: text.encode("utf-16-be")),
    ("UTF-32", lambda text: text.encode("utf-32")),
    ("UTF-32", lambda text: text.encode("utf-32-be")),
    ("cut off", lambda text: text[:text.index("true")].encode()),
    ("a newline after its last line", lambda text: text.removesuffix("\n").encode()),
    ("CRLF", lambda text: text.replace("\n", "\r\n").encode()),
])
def test_a_patch_that_was_saved_wrongly_has_its_cause_named(grade, tmp_path, cause, save):
    (tmp_path / "1a-never-assigns.diff").write_bytes(save(patch_with("true")))
    said = grade("prove", "--trial", tmp_path, "1a.09", status=1).stdout
    assert cause in " ".join(said.split())


@pytest.mark.parametrize("name, size, words, message", [
    ("notes.txt", 0, [], "is not a folder with patches"),
    ("1a-leaks.patch", 0, [], "would be left out"),
    ("1a-leaks.diff.txt", 0, [], "would be left out"),
    ("leaks.diff", 0, [], "does not begin with a task"),
    ("1a.diff", 0, [], "does not begin with a task"),
    ("1a-leaks.diff", 2**20 + 1, [], "is larger than 1024 KiB"),
    ("1a-leaks.diff", 0, ["1b"], "has no patch for 1b"),
    ("1a-leaks.diff", 0, ["--full"], "runs each patch once"),
])
def test_bad_input_is_refused_before_any_build(grade, tmp_path, name, size, words, message):
    (tmp_path / name).write_text(" " * size)
    said = grade("prove", "--trial", tmp_path, *words, status=2, merged=True).stdout
    assert message in " ".join(said.split())
