# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""--out writes through symbolic links and into pipes, without replacing them. A file that cannot be regenerated is
synced to disk before it replaces another file.
"""

import io
import os
import re
import subprocess
import zipfile

import pytest
from classroom import BOX, Results, replace, write

COMMANDS = ["run 1a.01", "submit 1a", "package gradescope --lab 01"]  # bench and prove use the same code as run


@pytest.fixture
def mine(git, grade, tmp_path):
    """A learner's handout, with an edit."""
    grade("handout", tmp_path / "mine", "--through", "01")
    replace(tmp_path / "mine/labs" / BOX, "#pragma once", "#pragma once\n#include <vector>")
    return tmp_path / "mine"


def is_whole(command, data):
    return b"1a" in data if command.startswith("run") else zipfile.ZipFile(io.BytesIO(data)).testzip() is None


@pytest.fixture
def write_out(git, grade, root, small_course, lab):
    def run_command(command, out):
        course = root if command.startswith("package") else small_course
        done = grade(*command.split(), "--out", out, course=course, status=None, timeout=600)
        assert done.returncode in (0, 1), done.stderr

    return run_command


@pytest.mark.parametrize("command", COMMANDS)
def test_out_writes_through_a_link(write_out, command, tmp_path):
    link = tmp_path / "link.zip"
    link.symlink_to("target")
    write_out(command, link)
    assert link.is_symlink() and is_whole(command, (tmp_path / "target").read_bytes())


@pytest.mark.parametrize("command", COMMANDS)
def test_out_writes_into_a_pipe(write_out, command, request, tmp_path):
    pipe = tmp_path / "pipe"
    os.mkfifo(pipe)
    reader = subprocess.Popen(["cp", pipe, tmp_path / "read"])
    request.addfinalizer(reader.kill)
    write_out(command, pipe)
    assert pipe.is_fifo() and reader.wait(60) == 0
    assert is_whole(command, (tmp_path / "read").read_bytes())


def test_an_out_that_cannot_be_written_is_bad_input(grade, small_course, lab, tmp_path):
    write(tmp_path / "folder/file", "")
    (tmp_path / "loop").symlink_to("loop")
    for name in ("folder", "folder/file/report", "loop"):
        assert "--out" in grade("run", "1a.01", "--out", tmp_path / name, course=small_course, status=2).stderr
    assert sorted(os.listdir(tmp_path)) == ["folder", "loop"]


@pytest.fixture
def synced_by(root, run, strace, tmp_path):
    """Returns a function that runs a command under strace, and lists in order the files that it replaced durably: it
    synced the file, renamed it, and then synced its folder.
    """
    traced = [strace, "-y", "-o", tmp_path / "calls", "-e", "signal=none", "-e", "trace=fsync,syncfs,/^rename"]

    def trace(course, *words):
        run(*traced, root / "build/grader/grader", *words, cwd=course, env={"PATINA_ROOT": course})
        calls = r'fsync\(\d+<(.*)>.*\nrename.*"\1", .*"((.*)/.*)".*\nfsync\(\d+<\3>'
        return [found[2] for found in re.finditer(calls, (tmp_path / "calls").read_text())]

    return trace


def check_backup_then_file(synced, mine):
    backup, = mine.glob(f".grader/backup/*/labs/{BOX}")
    assert synced.index(str(backup)) < synced.index(str(mine / "labs" / BOX))


def test_reset_syncs(synced_by, mine):
    check_backup_then_file(synced_by(mine, "reset", "1a", "--yes"), mine)


def test_update_syncs(synced_by, mine, git, grade, copy_course, tmp_path):
    course = copy_course(tmp_path / "course")
    replace(course / "solutions" / BOX, "// Task 1a:", "// Task 1a, corrected:")
    git(course, "init", "-q")
    git(course, "add", "-A")
    grade("handout", tmp_path / "newer", "--through", "01", course=course)
    check_backup_then_file(synced_by(mine, "update", tmp_path / "newer"), mine)


def test_the_records_of_a_class_are_synced_and_its_folder_may_be_a_link(synced_by, small_course, lab, tmp_path):
    source = write(tmp_path / "in", {"a/notes.md": "", "b/notes.md": ""})
    results, link = tmp_path / "results", tmp_path / "link"
    synced = synced_by(small_course, "class", source, "--lab", "1a", "--out", results)
    kept = ["decisions-1.csv", "backups/1/decisions-1.csv", "records/published.json"]
    assert {str(results / name) for name in kept} <= set(synced)
    assert re.search(r"syncfs.*\n(rename.*/unfinished/u.*\n){2}fsync.*/uploads>", (tmp_path / "calls").read_text())
    Results(results).decide("a", score="0")
    synced = synced_by(small_course, "class", source, "--lab", "1a", "--out", results)
    assert any("/records/log/" in name for name in synced)
    link.symlink_to(results)
    (results / "results.csv").unlink()
    synced_by(small_course, "class", source, "--lab", "1a", "--out", link)
    assert link.is_symlink() and (results / "results.csv").exists()
