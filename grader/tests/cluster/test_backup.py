# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""`patina backup` and `patina restore`, on real nodes."""

import contextlib
import fcntl
import gzip
import itertools
import lzma
import os
import random
import re
import signal
import subprocess
import time
from pathlib import Path

import pytest
from bank import ACCOUNTS, TOTAL, running_bank
from old_backups import OLD_ROWS
from real_nodes import Nodes, ReplyError, wait_until

ODD_ROWS = {b"": b"no name", b"\0\r\n\xff": b"", b"l" * 4096: b"\0", b"large": random.Random(1).randbytes(4 << 20),
            b"\xff\xff": b"last"}
OLD_BACKUPS = sorted(Path(__file__).parent.glob("old_backups/*.xz"))
assert OLD_BACKUPS


@pytest.fixture
def cluster(patina, tmp_path_factory):
    with contextlib.ExitStack() as started:
        def start(count, *flags):
            nodes = started.enter_context(Nodes(patina, tmp_path_factory.mktemp("cluster"), count))
            nodes.start_all(*flags)
            return nodes

        yield start


def begin(client, mode):
    transaction = client("TXN", "BEGIN", mode)
    return lambda *words: client("TXN", transaction, *words)


@contextlib.contextmanager
def stalled_restore(patina, file, nodes, key):
    """Yields a restore that waits for the lock on `key`, and the transaction that holds the lock."""
    obstacle = begin(nodes.client(1), "PESSIMISTIC")
    obstacle("SET", key, "in the way")
    assert re.search(r"transaction @\d+ holds locks: open for \d+ s .* 127.0.0.1:\d+", nodes.ask(1, "STATUS"))
    with subprocess.Popen([patina, "restore", file, nodes.servers()], stderr=subprocess.PIPE, text=True) as restore:
        try:
            wait_until(lambda: "unfinished restore" in nodes.ask(1, "STATUS"))
            yield restore, obstacle
        finally:
            restore.kill()


def assert_closed(nodes, node):
    client = nodes.client(node)
    for command in ("GET k0", "SET k0 x", "INCR n", "MGET a b", "SCAN 0", "DBSIZE", "WATCH a", "TXN BEGIN", "HEALTH",
                    "SNAPSHOT OPEN"):
        assert nodes.ask(node, command).startswith("RESTORING")
    assert [client("MULTI"), client("SET", "k0", "x")] == ["OK", "QUEUED"]
    for words in (["EXEC"], ["QUERY", "select count(*)"]):
        with pytest.raises(ReplyError, match="^RESTORING"):
            client(*words)
    assert nodes.health_status(node) == 503
    assert nodes.metric(node, "patina_ready") == 0
    wait_until(lambda: "RESTORING" in nodes.page(node, "/status"))


def test_a_restore_that_was_killed_keeps_clients_out_until_it_is_finished(patina, run, cluster, tmp_path):
    source, target, file = cluster(1), cluster(3), tmp_path / "shop"
    run(patina, "backup", tmp_path / "empty", source.servers())
    rows = {**ODD_ROWS, **{b"k%d" % number: b"v" for number in range(5000)}}
    source.client(1).fill(rows)
    assert "5005 keys" in run(patina, "backup", source.servers(), file).stdout
    assert "not empty" in run(patina, "restore", file, source.servers(), status=1).stderr
    assert "0 keys" in run(patina, "restore", tmp_path / "empty", target.servers()).stdout
    assert [target.ask(node, "DBSIZE") for node in target.ids] == ["0"] * 3

    with stalled_restore(patina, file, target, b"\xff\xff") as (_, obstacle):
        wait_until(lambda: begin(target.client(1), "RESTORE")("GET", "k0") == b"v")
    obstacle("ROLLBACK")
    target.stop(3)
    target.launch(3, target.command(3))
    assert "RESTORING" in run(patina, "wait", target.servers(), status=1).stderr
    for node in target.ids:
        assert_closed(target, node)
    assert "unfinished restore" in run(patina, "restore", tmp_path / "empty", target.servers(), status=1).stderr
    assert "unfinished restore" in run(patina, "backup", file, target.servers(), status=1).stderr
    assert sorted(each.name for each in tmp_path.iterdir()) == ["empty", "shop"]

    run(patina, "restore", file, target.servers())
    assert target.client(2).everything() == rows
    assert "restore" not in target.ask(1, "STATUS")
    assert [target.health_status(node) for node in target.ids] == [200] * 3


def test_any_cut_or_flipped_byte_is_refused_before_a_write(patina, run, cluster, tmp_path):
    nodes, file = cluster(1), tmp_path / "shop"
    nodes.ask(1, "MSET a 1 b 2")
    run(patina, "backup", file, nodes.servers())
    nodes.ask(1, "FLUSHALL")
    whole = file.read_bytes()
    spoilt = [whole + b"\n", whole.replace(b"\n", b"\r\n"), whole[:-32] + whole[-12:]]  # the third lacks a block
    spoilt.append(whole.replace(b"backup 2", b"backup 1"))
    for place, byte in enumerate(whole):
        spoilt += [whole[:place], whole[:place] + bytes([byte ^ 4]) + whole[place + 1:]]
    for content in spoilt:
        file.write_bytes(content)
        assert "Nothing was restored" in run(patina, "restore", file, nodes.servers(), status=4).stderr
    for content in spoilt[:6] + spoilt[-2:]:
        assert subprocess.run([patina, "verify", "-"], input=content).returncode == 4
        assert subprocess.run([patina, "restore", "-", nodes.servers()], input=content).returncode == 4
    assert nodes.ask(1, "DBSIZE") == "0"


def test_a_failed_backup_keeps_the_last_one(patina, run, cluster, tmp_path):
    nodes, file = cluster(1), tmp_path / "shop"
    nodes.client(1)("SET", "k", b"v" * 9000)
    run(patina, "backup", file, nodes.servers())
    last = file.read_bytes()
    assert "File too large" in run("prlimit", "--fsize=1000", patina, "backup", file, nodes.servers(), status=5).stderr
    assert "no regular file" in run(patina, "backup", tmp_path, nodes.servers(), status=2).stderr
    nodes.stop(1)
    assert "no node answers" in run(patina, "backup", file, nodes.servers(), status=6).stderr
    assert [each.read_bytes() for each in tmp_path.iterdir()] == [last]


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


def contents(folder):
    return {each.name: each.read_bytes() for each in folder.iterdir()}


def test_a_backup_destroys_only_an_earlier_one_of_its_cluster(patina, run, cluster, tmp_path):
    lost, new, file = cluster(1), cluster(1), tmp_path / "shop"
    lost.ask(1, "SET k precious")
    run(patina, "backup", file, lost.servers())
    only_copy = file.read_bytes()
    assert "patina restore" in run(patina, "backup", file, new.servers(), status=1).stderr
    new.ask(1, "INCR visits")
    for foreign in (gzip.compress(only_copy), b"id = 1\n", b"patina backup shop\n", b"p"):
        file.write_bytes(foreign)
        assert "--force" in run(patina, "backup", file, new.servers(), status=1).stderr
        assert contents(tmp_path) == {"shop": foreign}
    run(patina, "backup", new.folder / "d1/rows.db", new.servers(), status=1)
    run(patina, "backup", "--force", file, new.servers())
    assert list(contents(tmp_path)) == ["shop"]

    others = [only_copy, only_copy, only_copy[:20], b"patina backup 9\n", lzma.decompress(OLD_BACKUPS[0].read_bytes())]
    for other in others:
        file.write_bytes(other)
        kept = Path(run(patina, "backup", file, new.servers()).stderr.split()[-1])
        assert re.fullmatch(r"shop\.\d{4}-\d\d-\d\dT\d{6}Z(\.\d)?", kept.name) and kept.read_bytes() == other
        run(patina, "backup", file, new.servers())
    assert len(contents(tmp_path)) == 1 + len(others)
    assert "1 key," in run(patina, "verify", file).stdout


def test_a_backup_inherits_from_the_last_one_and_not_from_a_leftover(patina, run, cluster, tmp_path):
    nodes, file, leftover, other = cluster(1), tmp_path / "shop", tmp_path / "shop.partial", tmp_path / "other"
    other.write_text("another file")
    other.chmod(0o666)
    for leave in (lambda: os.link(other, leftover), lambda: leftover.symlink_to(other), lambda: os.mkfifo(leftover)):
        file.unlink(missing_ok=True)
        leave()
        run(patina, "backup", file, nodes.servers())
        assert file.stat().st_mode & 0o777 == 0o600 and other.read_text() == "another file"
    owner = (12345, 54321) if os.geteuid() == 0 else (os.geteuid(), os.getegid())
    with contextlib.suppress(OSError):  # in a user namespace, these ids may not exist
        os.chown(file, *owner)
    file.chmod(0o640)
    before = file.stat()
    run(patina, "backup", file, nodes.servers())
    after = file.stat()
    assert (after.st_mode, after.st_uid, after.st_gid) == (before.st_mode, before.st_uid, before.st_gid)
    with leftover.open("w") as running:
        fcntl.flock(running, fcntl.LOCK_EX)
        assert "another backup" in run(patina, "backup", file, nodes.servers(), status=1).stderr
    assert sorted(contents(tmp_path)) == ["other", "shop", "shop.partial"]


def test_a_backup_goes_through_pipes(patina, run, cluster, tmp_path):
    source, target = cluster(1), cluster(1)
    source.client(1).fill(ODD_ROWS)

    def shell(script, **options):
        return run("bash", "-o", "pipefail", "-c", script, patina, source.servers(), target.servers(), cwd=tmp_path,
                   **{"env": {"TMPDIR": tmp_path}, **options})

    for name in ("-", "/dev/stdout"):
        assert "5 keys" in shell(f'"$0" backup {name} "$1" | "$0" verify -').stdout
    assert "5 keys" in shell('"$0" backup - "$1" | gzip -1 >shop.gz').stderr
    for lost in ("| true", ">/dev/full"):
        assert "cannot write standard output" in shell(f'"$0" backup - "$1" {lost}', status=5).stderr
    shell('"$0" backup - "$1" >&-', status=5)
    restore = 'gunzip <shop.gz | "$0" restore - "$2"'
    assert "TMPDIR" in shell(restore, env={"TMPDIR": tmp_path / "none"}, status=5).stderr
    assert "no backup" in shell('yes | "$0" restore - "$2"', status=4).stderr
    shell(restore)
    assert target.client(1).everything() == ODD_ROWS
    assert list(contents(tmp_path)) == ["shop.gz"]


@pytest.mark.parametrize("archive", OLD_BACKUPS, ids=lambda path: path.name)
def test_an_old_backup_restores_whole(patina, run, cluster, tmp_path, archive):
    nodes, file = cluster(1), tmp_path / "shop"
    file.write_bytes(lzma.decompress(archive.read_bytes()))
    assert f"{len(OLD_ROWS)} keys" in run(patina, "verify", file).stdout
    run(patina, "restore", file, nodes.servers())
    assert nodes.client(1).everything() == OLD_ROWS


@pytest.mark.parametrize("is_flushed", [False, True])
def test_a_restore_that_has_lost_its_mark_says_why(patina, run, cluster, tmp_path, is_flushed):
    nodes, file = cluster(1), tmp_path / "shop"
    file.write_bytes(lzma.decompress(OLD_BACKUPS[0].read_bytes()))
    with stalled_restore(patina, file, nodes, "k0") as (second, obstacle):
        second.send_signal(signal.SIGSTOP)
        obstacle("ROLLBACK")
        if is_flushed:
            assert nodes.ask(1, "FLUSHALL") == "OK"
        else:
            run(patina, "restore", file, nodes.servers())
        second.send_signal(signal.SIGCONT)
        assert ("unfinished: run it again" if is_flushed else "has finished first") in second.stderr.read()
        assert second.wait() == 1
    assert nodes.client(1).everything() == ({} if is_flushed else OLD_ROWS)


def test_a_restore_of_0_7_0_is_resumed_and_overwrites_no_write_of_a_client(patina, run, cluster, tmp_path):
    nodes, file = cluster(1), tmp_path / "shop"
    file.write_bytes(lzma.decompress(OLD_BACKUPS[0].read_bytes()))
    marker = "the backup of 2026-12-31T12:22:28.184Z, checksum 1519672026"  # as 0.7.0 wrote it for this file
    nodes.client(1)("MSET", "patina:unfinished-restore", marker, "k0", "by a client", "k1", OLD_ROWS[b"k1"])
    nodes.stop(1)
    nodes.launch(1, nodes.command(1))
    assert_closed(nodes, 1)
    assert "wrote 1 of the backup's keys" in run(patina, "restore", file, nodes.servers(), status=1).stderr
    assert nodes.client(1).everything() == {**OLD_ROWS, b"k0": b"by a client"}


def run_while_nodes_die(command, nodes, flags):
    """Runs the command while nodes are killed and restarted: first the node that it connects to, then each leader.
    Returns a text with the command's time, its peak memory and the number of kills.
    """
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
