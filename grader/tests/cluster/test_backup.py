# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""`patina backup` and `patina restore`, on real nodes."""

import contextlib
import itertools
import random
import re
import subprocess
import time
from pathlib import Path

import pytest
from bank import ACCOUNTS, TOTAL, running_bank
from real_nodes import Nodes, wait_until

ODD_ROWS = {b"": b"no name", b"\0\r\n\xff": b"", b"l" * 4096: b"\0", b"large": random.Random(1).randbytes(4 << 20),
            b"\xff\xff": b"last"}


@pytest.fixture
def cluster(patina, tmp_path_factory):
    with contextlib.ExitStack() as started:
        def start(count, *flags):
            nodes = started.enter_context(Nodes(patina, tmp_path_factory.mktemp("cluster"), count))
            nodes.start_all(*flags)
            return nodes

        yield start


def test_a_restore_that_was_killed_is_shown_and_finished(patina, run, cluster, tmp_path):
    source, target, file = cluster(1), cluster(1), tmp_path / "shop"
    run(patina, "backup", tmp_path / "empty", source.servers())
    rows = {**ODD_ROWS, **{b"k%d" % number: b"v" for number in range(5000)}}
    source.client(1).fill(rows)
    assert "5005 keys" in run(patina, "backup", source.servers(), file).stdout
    assert "not empty" in run(patina, "restore", file, source.servers(), status=1).stderr
    assert "0 keys" in run(patina, "restore", tmp_path / "empty", target.servers()).stdout

    obstacle = target.client(1)
    obstacle("BEGIN", "PESSIMISTIC")
    obstacle("SET", b"\xff\xff", "in the way")
    with subprocess.Popen([patina, "restore", file, target.servers()]) as restore:
        wait_until(lambda: target.ask(1, "GET k0") == "v")
        restore.kill()
    obstacle("ROLLBACK")
    assert "unfinished restore" in target.ask(1, "STATUS")
    assert "unfinished restore" in run(patina, "restore", tmp_path / "empty", target.servers(), status=1).stderr
    assert "unfinished restore" in run(patina, "backup", file, target.servers(), status=1).stderr
    assert sorted(each.name for each in tmp_path.iterdir()) == ["empty", "shop"]

    run(patina, "restore", file, target.servers())
    assert target.client(1).everything() == rows
    assert "restore" not in target.ask(1, "STATUS")


def test_any_cut_or_flipped_byte_is_refused_before_a_write(patina, run, cluster, tmp_path):
    nodes, file = cluster(1), tmp_path / "shop"
    nodes.ask(1, "MSET a 1 b 2")
    run(patina, "backup", file, nodes.servers())
    nodes.ask(1, "FLUSHALL")
    whole = file.read_bytes()
    spoilt = [whole + b"\n", whole.replace(b"\n", b"\r\n"), whole[:-32] + whole[-12:]]  # the last lacks a block
    for place, byte in enumerate(whole):
        spoilt += [whole[:place], whole[:place] + bytes([byte ^ 4]) + whole[place + 1:]]
    for content in spoilt:
        file.write_bytes(content)
        assert "Nothing was restored" in run(patina, "restore", file, nodes.servers(), status=4).stderr
    assert nodes.ask(1, "DBSIZE") == "0"


def test_a_failed_backup_keeps_the_last_one(patina, run, cluster, tmp_path):
    nodes, file = cluster(1), tmp_path / "shop"
    nodes.client(1)("SET", "k", b"v" * 9000)
    file.write_text("the last one")
    assert "File too large" in run("prlimit", "--fsize=1000", patina, "backup", file, nodes.servers(), status=5).stderr
    assert "no regular file" in run(patina, "backup", tmp_path, nodes.servers(), status=2).stderr
    nodes.stop(1)
    assert "no node answers" in run(patina, "backup", file, nodes.servers(), status=6).stderr
    assert [each.read_text() for each in tmp_path.iterdir()] == ["the last one"]


def test_a_backup_follows_links_and_an_empty_one_replaces_no_keys(patina, run, cluster, tmp_path):
    nodes = cluster(1)
    nodes.ask(1, "SET k v")
    for link, target, status in [("new", "shop", 0), ("chain", "new", 0), ("loop", "loop", 2), ("lost", "no/shop", 5)]:
        (tmp_path / link).symlink_to(target)
        run(patina, "backup", tmp_path / link, nodes.servers(), status=status)
        assert (tmp_path / link).is_symlink()
    nodes.ask(1, "FLUSHALL")
    assert "patina restore" in run(patina, "backup", tmp_path / "shop", nodes.servers(), status=1).stderr
    run(patina, "restore", tmp_path / "shop", nodes.servers())
    assert nodes.ask(1, "GET k") == "v"


def run_while_nodes_die(command, nodes, flags):
    """Kills the node that the command uses first, and then leaders. Returns the time, the memory and the kills."""
    began, peak_kib, kills = time.monotonic(), 0, 0
    with subprocess.Popen([*command, nodes.servers()]) as process:
        for tick in itertools.count():
            if process.poll() is not None:
                break
            if found := re.search(r"VmHWM:\s*(\d+)", Path(f"/proc/{process.pid}/status").read_text()):
                peak_kib = int(found[1])
            if tick % 200 == 10:
                victim = int(nodes.ask(1, "LEADER k")) or 1 if kills else 1
                nodes.running[victim].kill()
                nodes.running[victim].wait()
                nodes.launch(victim, [*nodes.command(victim), *flags])
                kills += 1
            time.sleep(0.02)
    assert process.returncode == 0 and kills > 0 and peak_kib < 100 << 10
    return f"{time.monotonic() - began:.1f} s, {peak_kib >> 10} MiB, {kills} kills"


@pytest.mark.full
@pytest.mark.parametrize("count", [100_000, 1_000_000])
def test_a_backup_of_a_busy_cluster_is_one_snapshot(patina, cluster, tmp_path, count, record_property):
    flags = ["--keep-versions", "1"]
    source, target = cluster(3, *flags), cluster(4)
    source.client(1).fill(ODD_ROWS)
    source.client(1)("SET", "d-large", ODD_ROWS[b"large"])
    source.client(1).fill({b"k%07d" % number: b"%020d" % number for number in range(count)})
    source.client(1)("QUERY", "load sample")
    query = ("QUERY", "select count(*), sum(id) from orders")
    rows, answer = source.client(1).everything(), source.client(1)(*query)[1]
    with running_bank(source):
        record_property("backup", run_while_nodes_die([patina, "backup", tmp_path / "shop"], source, flags))
    for node in source.ids:
        source.stop(node)
    record_property("restore", run_while_nodes_die([patina, "restore", tmp_path / "shop"], target, []))
    restored = target.client(2).everything()
    assert sum(int(restored.pop(account)) for account in ACCOUNTS) == TOTAL
    assert {key for key, _ in restored.items() ^ rows.items() if not key.startswith(b"count/")} == set()
    assert target.client(3)(*query)[1] == answer
