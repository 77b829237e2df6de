# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""What an operator does with the real program: its disk, health checks, removals and upgrades."""

import concurrent.futures
import itertools
import os
import re
import signal
import subprocess
import urllib.request
from pathlib import Path

import pytest
from old_folders import ROWS
from real_nodes import Nodes, packed, wait_until
from slow_disks import SlowDisks

ARCHIVES = sorted(Path(__file__).parent.glob("old_folders/*.tar.xz"))
assert ARCHIVES


def test_a_key_of_another_type_does_not_fit(patina, run, need, tmp_path):
    if "OpenSSL" in run(patina, "certify", tmp_path, status=None).stderr:
        pytest.skip("the program was built without OpenSSL")
    run(need("openssl"), "genrsa", "-out", tmp_path / "rsa.key")
    flags = "--cert node1.pem --key rsa.key --authority authority.pem".split()
    assert "does not fit the key" in run(*Nodes(patina, tmp_path).command(1), *flags, cwd=tmp_path, status=2).stderr


@pytest.fixture
def disks(run, need, tmp_path):
    return SlowDisks(run, need("cc"), tmp_path)


def injecting(strace, calls, effect):
    return [strace, "-f", "-o", os.devnull, "-e", f"trace={calls}", "-e", f"inject={calls}:{effect}"]


@pytest.fixture
def strace(need, run):
    if run(need("strace"), "true", status=None).returncode != 0:
        pytest.skip("strace may not trace here")
    return need("strace")


def test_a_disk_that_is_still_full_has_its_exit_code(patina, run, strace, tmp_path):
    with Nodes(patina, tmp_path, 1) as nodes:
        nodes.start_all()
        assert nodes.ask(1, "SET k v") == "OK"
    for first in (1, 3, 9):
        full = injecting(strace, "pwrite64", f"error=ENOSPC:when={first}+")
        assert ". Make room" in run(*full, *nodes.command(1), status=5, timeout=60).stderr
    with nodes:
        nodes.start_all()
        assert nodes.ask(1, "GET k") == "v"


@pytest.mark.full
def test_a_node_removes_itself_and_missing_replicas_are_counted(patina, run, tmp_path):
    with Nodes(patina, tmp_path, 4) as nodes:
        nodes.start_all("--replicas", "3")
        wait_until(lambda: any(" - " in nodes.ask(node, "STATUS") for node in nodes.ids))
        wait_until(lambda: all(nodes.ask(node, "LEADER k") != "0" for node in nodes.ids))
        run(patina, "remove", 1, "--server", nodes.address("redis", 1), timeout=60)
        assert nodes.running[1].wait(30) == 0
        assert "under-replicated" not in nodes.ask(2, "STATUS")
        nodes.running[4].kill()
        wait_until(lambda: "under-replicated: 1 region\n" in nodes.ask(2, "STATUS"))
        direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        metrics = direct.open(f"http://{nodes.address('http', 2)}/metrics").read().decode()
        assert "\npatina_under_replicated_regions 1\n" in metrics
        assert re.search(r"^patina_disk_available_bytes [1-9]", metrics, re.M)


def test_a_node_confirms_its_removal_to_a_request_that_is_still_in_flight(patina, run, tmp_path):
    """Node 1 is frozen while it is removed. Node 3 is then killed, so the placement driver has no quorum and cannot
    answer. Node 1 can therefore learn of its removal only from node 2, which refuses its messages.
    """
    with Nodes(patina, tmp_path) as nodes:
        nodes.start_all()
        run(patina, "wait", nodes.servers(), timeout=60)
        client = nodes.client(1)
        client("PING")
        nodes.running[1].send_signal(signal.SIGSTOP)
        run(patina, "remove", 1, "--server", nodes.address("redis", 2), timeout=60)
        wait_until(lambda: "node 1" not in nodes.ask(2, "STATUS"))
        nodes.running[3].kill()
        wait_until(lambda: nodes.health_status(2) != 200)
        client.link.sendall(packed("REMOVE", 1))
        nodes.running[1].send_signal(signal.SIGCONT)
        assert client.read() == "OK"
        assert nodes.running[1].wait(30) == 0


def test_every_node_shows_a_replica_that_is_behind_and_wait_outlasts_it(patina, run, tmp_path):
    """The option --delay slows node 3 down, so that it needs some seconds to catch up on any machine."""
    with Nodes(patina, tmp_path) as nodes:
        nodes.start_all("--delay=3=100")
        run(patina, "wait", nodes.servers(), timeout=60)
        nodes.stop(3)
        assert "node 3 is unreachable" in run(patina, "wait", nodes.servers(), "--timeout=1", status=1).stderr
        third = "--server=" + nodes.address("redis", 3)
        assert "no node answers" in run(patina, "wait", third, "--timeout=1", status=6).stderr
        assert nodes.metric(1, "patina_under_replicated_regions") == 1
        for number in range(24):
            nodes.client(1)("SET", f"k{number:02}", b"v" * (1 << 20))
        # No row has the key "k11-", so the cluster cannot have split at this key by itself.
        nodes.client(1)("SPLIT", "k11-")
        missed = nodes.metric(1, 'patina_region_applied{region="1"}')
        with subprocess.Popen([patina, "wait", third, "--timeout=120"]) as waiting:
            nodes.launch(3, nodes.command(3))
            with concurrent.futures.ThreadPoolExecutor(3) as pool:
                list(pool.map(wait_until, [lambda: nodes.metric(1, 'patina_lagging_replicas{node="3"}') > 0,
                                           lambda: "node 3 is behind" in nodes.ask(2, "STATUS"),
                                           lambda: "node 3 is behind" in nodes.ask(3, "STATUS")]))
        assert waiting.returncode == 0
        assert nodes.metric(3, 'patina_region_applied{region="1"}') >= missed
        assert nodes.ask(3, "STATUS").count(" 1 2 3\n") >= 3


def test_wait_and_the_metrics_notice_a_leader_whose_disk_hangs(patina, run, disks, tmp_path):
    with Nodes(patina, tmp_path) as nodes:
        disks.start(nodes)
        run(patina, "wait", nodes.servers(), timeout=60)
        leader = int(nodes.ask(1, "LEADER k"))
        other = leader % 3 + 1
        disks.set_sync_ms(leader, 300_000)
        wait_until(lambda: nodes.ask(other, "SET k v") == "OK")
        for node in nodes.ids:
            said = run(patina, "wait", "--server", nodes.address("redis", node), "--timeout=1", status=1).stderr
            assert f"node {leader} is behind" in said
        assert nodes.metric(other, f'patina_lagging_replicas{{node="{leader}"}}') > 0
        assert [nodes.metric(other, name) for name in ("patina_ready", "patina_under_replicated_regions")] == [0, 1]
        disks.set_sync_ms(leader, 0)
        run(patina, "wait", nodes.servers(), timeout=60)


def test_disks_that_are_too_slow_for_elections_are_named_also_by_a_fast_node(patina, run, disks, tmp_path):
    with Nodes(patina, tmp_path) as nodes:
        disks.start(nodes)
        run(patina, "wait", nodes.servers(), timeout=60)
        fast = int(nodes.ask(1, "LEADER k"))
        slow = [node for node in nodes.ids if node != fast]
        for node in slow:
            disks.set_sync_ms(node, 1500)
        nodes.running[fast].kill()  # so that there is an election
        nodes.running[fast].wait()
        nodes.launch(fast, nodes.command(fast))
        cause = f"the disk of node {slow[0]} is too slow for elections to finish"
        wait_until(lambda: cause in nodes.ask(fast, "STATUS"))
        wait_until(lambda: cause in (tmp_path / f"log{slow[0]}").read_text())
        for node in slow:
            disks.set_sync_ms(node, 0)
        wait_until(lambda: nodes.ask(fast, "SET k v") == "OK")
        wait_until(lambda: "too slow" not in nodes.ask(fast, "STATUS"))


def test_a_small_cluster_warns_and_a_grown_one_outlives_the_stop_that_wait_allows(patina, run, tmp_path):
    with Nodes(patina, tmp_path) as nodes:
        for node in (1, 2, 3):
            nodes.ids = range(1, node + 1)
            nodes.launch(node, [*nodes.command(node), *["--join"] * (node > 1)])
            said = run(patina, "wait", "--server", nodes.address("redis", node), "--timeout=60").stderr
            assert ("warning: a stop ends the service" in said) == (node < 3)
            assert nodes.ask(node, "READY") == "OK"
            metrics = ("patina_ready", "patina_lagging_replicas", "patina_under_replicated_regions")
            assert [nodes.metric(node, name) for name in metrics] == [1, 0, 0]
        nodes.stop(1)
        assert nodes.ask(2, "SET k v") == "OK"
        assert (nodes.ask(2, "HEALTH"), nodes.health_status(2), nodes.metric(2, "patina_ready")) == ("OK", 200, 0)
        nodes.running[3].send_signal(signal.SIGSTOP)
        assert nodes.ask(2, "HEALTH").startswith("UNREACHABLE") and nodes.health_status(2) == 503
        # The frozen node is listed nine times. `wait` must obey --timeout, and not wait ten seconds for each entry.
        frozen = "--server=" + ",".join([nodes.address("redis", 3)] * 9)
        assert "has not answered" in run(patina, "wait", frozen, "--timeout=1", status=6, timeout=60).stderr


def test_redis_cli_shows_the_number_of_keys(patina, need, tmp_path):
    def shows(count):
        command = [need("redis-cli"), "-p", str(nodes.ports["redis", 1]), "--stat", "-i", "0.01"]
        with subprocess.Popen(["stdbuf", "-oL", *command], stdout=subprocess.PIPE, text=True) as watcher:
            line = next(line for line in watcher.stdout if line[0].isdigit())
            watcher.kill()
        return int(line.split()[0]) == count

    with Nodes(patina, tmp_path, 1) as nodes:
        nodes.start_all()
        client = nodes.client(1)
        assert shows(0)
        for command in ("SET a 1", "SET a 2", "SET aa 1", "SET gone 1", "DEL gone"):
            client(*command.split())
        wait_until(lambda: shows(2))
        client.fill({f"k{number}": "v" for number in range(5000)})
        wait_until(lambda: shows(5002))
        client("FLUSHALL")
        wait_until(lambda: shows(0))


def test_info_counts_and_a_refused_select_spares_a_pipeline_of_keys(patina, tmp_path):
    with Nodes(patina, tmp_path, 1) as nodes:
        nodes.start_all()
        assert nodes.ask(1, "SET k v") == "OK"
        before = dict(re.findall(r"(\w+):(\d+)\r", nodes.ask(1, "INFO")))
        with nodes.connect(1) as link:
            link.sendall(b"SELECT 1\r\nSET k w\r\nDEL k\r\nFLUSHDB\r\nSELECT 0\r\nGET k\r\nQUIT\r\n")
            assert [line.split()[0] for line in link.makefile()] == ["-ERR"] * 4 + ["+OK", "$1", "v", "+OK"]
        after = dict(re.findall(r"(\w+):(\d+)\r", nodes.ask(1, "INFO")))
        counters = ("total_connections_received", "total_commands_processed")
        assert [int(after[name]) - int(before[name]) for name in counters] == [2, 8]
        assert int(after["used_memory"]) > 1 << 20


def check_whole(nodes):
    def cluster_ids():
        return {re.search(r"cluster_id:(\d+)", nodes.ask(node, "INFO"))[1] for node in nodes.ids}

    nodes.start_all("--reads", "here")
    assert {key: nodes.ask(1, f"GET {key}") for key in ROWS} == ROWS
    assert nodes.ask(2, "DBSIZE") == str(len(ROWS))
    assert nodes.ask(3, "SET k00 v0") == "OK"
    wait_until(lambda: "0" not in cluster_ids())
    assert not list(nodes.folder.glob("*/*.damaged"))
    (cluster_id,) = cluster_ids()
    return cluster_id


@pytest.mark.parametrize("archive", ARCHIVES, ids=lambda path: path.name)
def test_old_folders_open_whole_and_keep_their_new_id(patina, run, tmp_path, archive):
    run("tar", "xf", archive, cwd=tmp_path)
    with Nodes(patina, tmp_path) as nodes:
        cluster_id = check_whole(nodes)
    with nodes:
        assert check_whole(nodes) == cluster_id


def is_killed_while_starting(command):
    with subprocess.Popen(command, stderr=subprocess.PIPE, text=True, start_new_session=True) as process:
        is_up = any(" is up" in line for line in process.stderr)
        if is_up:
            os.killpg(process.pid, signal.SIGKILL)
    assert process.returncode == -signal.SIGKILL
    return not is_up


@pytest.mark.full
@pytest.mark.parametrize("call", ["fsync", "fdatasync"])
@pytest.mark.parametrize("archive", ARCHIVES, ids=lambda path: path.name)
def test_old_folders_survive_a_crash_at_each_sync_of_the_upgrade(patina, run, strace, tmp_path, archive, call,
                                                                 record_property):
    for nth in itertools.count(1):
        (folder := tmp_path / str(nth)).mkdir()
        run("tar", "xf", archive, cwd=folder)
        with Nodes(patina, folder) as nodes:
            crash = injecting(strace, call, f"signal=KILL:when={nth}")
            killed = [is_killed_while_starting([*crash, *nodes.command(node)]) for node in nodes.ids]
            check_whole(nodes)
        if not any(killed):
            break
    assert nth > 1
    record_property("crashes", nth - 1)
