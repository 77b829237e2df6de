# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""What `patina backup` does with the file that it replaces, and with named pipes."""

import os
import shutil
import struct
import subprocess
import time

import pytest
from real_nodes import Nodes


@pytest.fixture
def nodes(patina, tmp_path_factory):
    with Nodes(patina, tmp_path_factory.mktemp("node"), 1) as started:
        started.start_all()
        assert started.ask(1, "SET k v") == "OK"
        yield started


def set_attribute(path, name, value):
    try:
        os.setxattr(path, name, value)
    except OSError:
        pytest.skip(f"this file system has no attribute {name}")


def test_a_backup_that_shrinks_keeps_the_last_file_and_the_largest(patina, run, nodes, tmp_path):
    def back_up(size, name="shop"):
        nodes.client(1)("SET", "k", b"v" * size)
        run(patina, "backup", tmp_path / name, nodes.servers())
        return sorted(round(each.stat().st_size, -3) for each in tmp_path.glob(f"{name}.2*Z*.kept"))

    for night in range(30):
        back_up(30_000 + night % 3 * 10_000)
    assert [each.name for each in tmp_path.iterdir()] == ["shop"]
    others = [tmp_path / name for name in ("shop.mine.kept", "shop.2020-01-01T000000Z", "shop.old")]
    for other in others:
        shutil.copy(tmp_path / "shop", other)
    assert back_up(1000, "shop.old") == [50_000]
    assert [back_up(size) for size in (20_000, 9000, 4000, 90_000, 1000)] == [
        [50_000], [20_000, 50_000], [9000, 50_000], [9000, 50_000], [50_000, 90_000]]
    assert all(other.exists() for other in others) and len(list(tmp_path.glob("shop.old.*"))) == 1


def test_a_backup_is_kept_after_old_folders_of_the_same_size_were_put_back(patina, run, nodes, tmp_path):
    set_attribute(tmp_path, "user.probe", b"1")
    file, data, copy = tmp_path / "shop", nodes.folder / "d1", nodes.folder / "copy"
    nodes.stop(1)
    shutil.copytree(data, copy)
    nodes.start_all()
    for number in range(20):
        assert nodes.ask(1, f"SET k {number % 10}") == "OK"
    run(patina, "backup", file, nodes.servers())
    nodes.running[1].kill()
    nodes.running[1].wait()
    nodes.start_all()
    assert "kept as" not in run(patina, "backup", file, nodes.servers()).stderr
    newest = file.read_bytes()
    nodes.stop(1)
    shutil.rmtree(data)
    copy.rename(data)
    nodes.start_all()
    for _ in range(2):
        run(patina, "backup", file, nodes.servers())
    assert [each.read_bytes() for each in tmp_path.glob("shop.*")] == [newest]


def test_a_backup_has_the_acl_of_the_last_one_and_no_other(patina, run, nodes, tmp_path):
    owner, user, group, mask, others = 1, 2, 4, 16, 32
    entries = [(owner, 6, -1), (user, 4, os.getuid()), (group, 0, -1), (mask, 4, -1), (others, 0, -1)]
    acl = struct.pack("<I", 2) + b"".join(struct.pack("<HHi", *entry) for entry in entries)
    file, name = tmp_path / "shop", "system.posix_acl_access"
    run(patina, "backup", file, nodes.servers())
    set_attribute(file, name, acl)
    run(patina, "backup", file, nodes.servers())
    assert os.getxattr(file, name) == acl
    os.removexattr(file, name)
    os.setxattr(tmp_path, "system.posix_acl_default", acl)
    run(patina, "backup", file, nodes.servers())
    assert name not in os.listxattr(file)


@pytest.mark.parametrize("late", ["backup", "verify"])
def test_either_end_of_a_named_pipe_may_come_late(patina, run, nodes, tmp_path, late):
    os.mkfifo(tmp_path / "pipe")
    commands = {"backup": [patina, "backup", "pipe", nodes.servers()], "verify": [patina, "verify", "pipe"]}
    second = commands.pop(late)
    with subprocess.Popen(*commands.values(), cwd=tmp_path) as first:
        time.sleep(0.5)
        run(*second, cwd=tmp_path, timeout=60)
    assert first.returncode == 0


@pytest.mark.full
def test_a_named_pipe_without_another_end_is_no_endless_wait(patina, run, nodes, tmp_path):
    os.mkfifo(tmp_path / "pipe")
    for words in (["backup", nodes.servers()], ["verify"]):
        assert "other end" in run(patina, *words, tmp_path / "pipe", status=2, timeout=60).stderr
