# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""What an operator does with the real program: its files, its disk, removals and upgrades."""

import concurrent.futures
import contextlib
import itertools
import lzma
import os
import re
import signal
import socket
import subprocess
import urllib.request
from pathlib import Path

import pytest
from old_folders import ROWS
from real_nodes import Nodes, packed, wait_until

ARCHIVES = sorted(Path(__file__).parent.glob("old_folders/*.tar.xz"))
assert ARCHIVES


@pytest.mark.parametrize("encoding, table, words", [
    ("utf-8", "", "node --config file"),
    ("utf-16-le", "[node]  # the first", "--config file node"),
    ("utf-16-be", "[top]\nwhy\n[node]", "node --config=file"),
])
def test_files_are_read_as_editors_save_them(patina, run, tmp_path, encoding, table, words):
    def save(name, text):
        (tmp_path / name).write_bytes(("\ufeff" + text.replace("\n", "\r\n")).encode(encoding))

    with Nodes(patina, tmp_path, 1) as nodes:
        save("secret", "sé密🔑\n")
        save("file", f"{table}\nid = 1\ndata = 'my #1'\npassword_file = secret\njoin = false\nredis = 'overruled'\n"
                     f'peers = [  # all\n  "1={nodes.address("peer", 1)}",\n]\n')
        nodes.launch(1, [patina, *words.split(), "--redis", nodes.address("redis", 1)])
        assert nodes.ask(1, "GET k").startswith("NOAUTH")
        assert nodes.ask(1, "AUTH sé密🔑") == "OK"
    save("script", "get k\n")
    assert "no command" not in run(patina, "kv", "--db", "my #1/rows.db", "script", cwd=tmp_path, merged=True).stdout


@pytest.mark.parametrize("text, complaint", [
    ("id = 1\npasword-file = p", "line 2: unknown key pasword-file"),
    ("password-file: p", "unknown key password-file: p"),
    ("[nodes]\nid = 1", "[nodes] is no command"),
    ('password_file = ""', "password_file has no value"),
    ("password-file = # later", "has no value"),
    ("password-file", "has no value"),
    ("password-file = []", "takes one value"),
    ("delay = []", "is an empty list"),
    ("id = 1\ndata = d\nnode.id = 2", "takes one value"),
    ('data = "d', "quote is not closed"),
    ("peers = [1", "lacks its closing ]"),
    pytest.param("#" * 70_000, "at most 64 KiB", id="long"),
])
def test_a_mistake_in_the_config_is_named(patina, run, tmp_path, text, complaint):
    (tmp_path / "file").write_text(text)
    assert complaint in run(patina, "node", "--config", "file", cwd=tmp_path, status=2).stderr


def commands_and_settings(patina, run):
    """For each command, its flags that have a variable in the environment, as its help lists them."""
    commands = re.findall(r"^  ([a-z]+) ", run(patina, "--help").stdout, re.M)
    pattern = r"(--[a-z-]+)(?:(?!\n +-).)*?Env:(PATINA_\w+)"
    return {command: dict(re.findall(pattern, run(patina, command, "--help").stdout, re.S)) for command in commands}


def test_a_flag_beats_the_file_which_beats_the_environment(patina, run, tmp_path):
    """Each source gives a wrong value, and the complaint shows which of them was used."""
    arguments = {"get": "k", "put": "k v", "del": "k", "query": "x", "split": "k", "remove": "3", "backup": "b",
                 "restore": "old"}
    archive = Path(__file__).parent / "old_backups/0.4.0.backup.xz"
    (tmp_path / "old").write_bytes(lzma.decompress(archive.read_bytes()))
    clients = {command: flags for command, flags in commands_and_settings(patina, run).items() if "--server" in flags}
    assert len(clients) >= 11
    with contextlib.ExitStack() as held:
        closed = {source: held.enter_context(socket.socket()) for source in ("flag", "file", "environment")}
        for each in closed.values():
            each.bind(("127.0.0.1", 0))
        servers = {source: f"127.0.0.1:{each.getsockname()[1]}" for source, each in closed.items()}
        passwords = {source: f"missing-in-{source}" for source in closed}
        cases = itertools.product(clients, [("--server", servers), ("--password-file", passwords)], closed)
        for command, (flag, values), winner in cases:
            (tmp_path / "file").write_text(f'{flag[2:]} = "{values["file"]}"\n')
            given = {"flag": [flag, values["flag"], "--config=file"], "file": ["--config=file"], "environment": []}
            words = [*arguments.get(command, "").split(), *given[winner], *["--timeout=1"] * (command == "wait")]
            said = run(patina, command, *words, env={clients[command][flag]: values["environment"]}, cwd=tmp_path,
                       status=None).stderr
            assert [source for source in values if values[source] in said] == [winner], (command, said)


def test_only_the_running_commands_unset_flags_read_the_environment(patina, run, tmp_path):
    settings = commands_and_settings(patina, run)
    wrong = {variable: "wrong" for flags in settings.values() for variable in flags.values()}
    assert len(wrong) >= 20
    assert "cannot open none" in run(patina, "verify", "none", env=wrong, cwd=tmp_path, status=2).stderr
    with Nodes(patina, tmp_path, 1) as nodes:
        (tmp_path / "file").write_text("delay = 1=0\njoin = false\ncluster = shop\nmemory = 256\n")
        overruled = ["ID", "PEERS", "DATA", "REDIS", "HTTP", "DELAY", "JOIN", "MEMORY", "PAGES"]
        environment = {**os.environ, **{f"PATINA_{name}": "1" for name in overruled}, "PATINA_ZONE": "north"}
        nodes.launch(1, [*nodes.command(1), "--config=file"], env=environment)
        wait_until(lambda: "patina_zone:north" in nodes.ask(1, "INFO"))
        live = {"PATINA_SERVER": nodes.address("redis", 1)}
        for empty in ("", ","):
            run(patina, "backup", "b", "--server", empty, env=live, cwd=tmp_path, status=2)


def test_a_key_of_another_type_does_not_fit(patina, run, need, tmp_path):
    if "OpenSSL" in run(patina, "certify", tmp_path, status=None).stderr:
        pytest.skip("the program was built without OpenSSL")
    run(need("openssl"), "genrsa", "-out", tmp_path / "rsa.key")
    flags = "--cert node1.pem --key rsa.key --authority authority.pem".split()
    assert "does not fit the key" in run(*Nodes(patina, tmp_path).command(1), *flags, cwd=tmp_path, status=2).stderr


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
    """Without node 3 the placement driver cannot answer, so node 1 learns of its removal from node 2's refusal."""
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
    """The delay makes the copy take some seconds on any machine."""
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
        nodes.client(1)("SPLIT", "k12")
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
        frozen = "--server=" + ",".join([nodes.address("redis", 3)] * 9)  # ten seconds for each would be too long
        assert "has not answered" in run(patina, "wait", frozen, "--timeout=1", status=6, timeout=60).stderr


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
