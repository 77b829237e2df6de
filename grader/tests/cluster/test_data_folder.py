# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""What a real node does when its data folder changes under it, or its disk hangs."""

import shutil
import subprocess
import time

import pytest
from real_nodes import Nodes, wait_until
from slow_disks import SlowDisks

SEGMENT = "0000000001.log"


@pytest.fixture
def lone(patina, tmp_path):
    """One node with a key, and the folder `copy`, which is a copy of its folder from before that key."""
    with Nodes(patina, tmp_path, 1) as nodes:
        nodes.launch(1, nodes.command(1), stderr=subprocess.PIPE, text=True)
        shutil.copytree(tmp_path / "d1", tmp_path / "copy")
        assert nodes.ask(1, "SET k v") == "OK"
        time.sleep(0.3)  # so that the node checks its folder at least once after this write
        yield nodes


def last_line(nodes, status):
    log = nodes.running[1].communicate(timeout=60)[1]
    assert nodes.running[1].returncode == status, log
    return log.splitlines()[-1]


@pytest.mark.parametrize("change, named", [
    ("rm -r d1", "d1"), ("mv d1 gone && mv copy d1", "d1 was"), (f"rm d1/{SEGMENT}", SEGMENT),
    ("rm d1/rows.db", "rows.db was"), ("rm d1/rows.db-wal", "rows.db-wal"), ("rm d1/rows.db-lock", "rows.db-lock"),
    ("mv copy/identity.1 d1", "identity.1 was replaced"), (f"mv copy/{SEGMENT} d1", f"{SEGMENT} was replaced"),
    (f"cp copy/{SEGMENT} d1", f"{SEGMENT} was overwritten"), (f": >d1/{SEGMENT}", f"{SEGMENT} was overwritten")])
def test_a_node_stops_when_it_loses_a_file(lone, run, tmp_path, change, named):
    run("sh", "-c", change, cwd=tmp_path)
    said = last_line(lone, 4)
    assert named in said and "while the node was running" in said


def test_a_folder_that_was_moved_opens_whole_when_it_is_back(lone, tmp_path):
    (tmp_path / "d1").rename(tmp_path / "moved")
    assert "d1 was deleted or moved" in last_line(lone, 4)
    (tmp_path / "moved").rename(tmp_path / "d1")
    lone.start_all()
    assert lone.ask(1, "GET k") == "v"


def test_a_node_outlives_its_own_changes_and_harmless_ones(lone, run, tmp_path):
    run("sh", "-c", "touch d1/* d1/notes && chmod 400 d1/notes && cp -r d1 second && rm -f d1/notes", cwd=tmp_path)
    for number in range(20):
        lone.client(1)("SET", number, b"v" * (1 << 20))
    wait_until(lambda: lone.ask(1, "INCR n") and not (tmp_path / "d1" / SEGMENT).exists())
    lone.stop(1)


@pytest.mark.parametrize("flags", [[], pytest.param(["--replicas=3"], marks=pytest.mark.full)])
def test_two_nodes_serve_while_the_disk_of_their_leader_hangs(patina, run, need, tmp_path, flags):
    disks = SlowDisks(run, need("cc"), tmp_path)
    with Nodes(patina, tmp_path) as nodes:
        disks.start(nodes, *flags)
        run(patina, "wait", nodes.servers(), timeout=60)
        hung = int(nodes.ask(1, "LEADER k"))
        other, restarted = (node for node in nodes.ids if node != hung)
        disks.set_sync_ms(hung, 300_000)
        wait_until(lambda: nodes.ask(other, "SET k 1") == "OK")
        nodes.running[restarted].kill()
        nodes.running[restarted].wait()
        nodes.launch(restarted, [*nodes.command(restarted), *flags])
        wait_until(lambda: nodes.ask(other, "SET k 2") == "OK")
        wait_until(lambda: f"the disk of node {hung} hangs" in (tmp_path / f"log{hung}").read_text())
        assert nodes.health_status(hung) == 503
        disks.set_sync_ms(hung, 0)
        run(patina, "wait", nodes.servers(), timeout=60)
