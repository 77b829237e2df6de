# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Tests how a real node copes with its environment: the process that reads its log, resource limits, TLS clients,
copied data folders and signals.
"""

import contextlib
import os
import shutil
import signal
import socket
import sqlite3
import ssl
import subprocess
import time
from pathlib import Path

import pytest
from real_nodes import Client, Nodes, ReplyError, packed, wait_until

NODE_TLS = "--cluster shop --cert node1.pem --key node1.key --authority authority.pem".split()


@pytest.fixture
def lone(patina, tmp_path):
    with Nodes(patina, tmp_path, 1) as nodes:
        yield nodes


@pytest.fixture
def certified(patina, run, tmp_path):
    if "OpenSSL" in run(patina, "certify", tmp_path, "--cluster", "shop", status=None).stderr:
        pytest.skip("the program was built without OpenSSL")


def full_pipe():
    reader, writer = os.pipe()
    os.set_blocking(writer, False)
    os.write(writer, bytes(1 << 20))
    os.set_blocking(writer, True)
    return reader, writer


@pytest.mark.parametrize("has_gone", [True, False], ids=["gone", "stalled"])
def test_a_node_outlives_the_reader_of_its_log(lone, has_gone):
    reader, writer = full_pipe()
    if has_gone:
        os.close(reader)
    lone.launch(1, [*lone.command(1), "--slow", "0"], stderr=writer)
    assert lone.ask(1, "INCR n") == "1"
    if has_gone:
        wait_until(lambda: lone.metric(1, "patina_log_lines_dropped_total") > 0)
    lone.stop(1)


@pytest.mark.parametrize("limit, cause", [
    *((f"--nofile={count}", "Too many open files") for count in range(5, 20, 2)),
    ("--fsize=2000", "File too large"), ("--fsize=50000", "File too large"),
    ("--data=20000000 --stack=8388608", "memory")])
def test_the_last_line_names_the_limit(lone, run, limit, cause):
    done = run("prlimit", *limit.split(), *lone.command(1), status=None, timeout=60)
    assert done.returncode > 0 and cause in done.stderr.splitlines()[-1]


def test_the_limit_is_named_after_the_lines_that_were_waiting(lone):
    reader, writer = full_pipe()
    lone.launch(1, [*lone.command(1), "--slow", "0"], stderr=writer)
    os.close(writer)
    assert lone.ask(1, "INCR n") == "1"
    lone.running[1].send_signal(signal.SIGXCPU)
    time.sleep(0.1)
    with open(reader) as log:
        *earlier, last = log.readlines()
    assert "out of CPU time" in last
    assert "is up" in "".join(earlier) and "slow" in "".join(earlier)


def test_files_are_private_and_a_missing_permission_is_named(lone, run, tmp_path):
    lone.launch(1, lone.command(1), umask=0)
    assert lone.ask(1, "SET k v") == "OK"
    assert {file.stat().st_mode & 0o77 for file in tmp_path.glob("d1/*")} == {0}
    lone.stop(1)
    humble = ["setpriv", "--bounding-set=-all"] if os.geteuid() == 0 else []
    for file in list(tmp_path.glob("d1/*")):
        file.chmod(0)
        assert "permission" in run(*humble, *lone.command(1), status=4, timeout=60).stderr.lower()
        file.chmod(0o600)


def test_no_port_takes_the_descriptors_of_the_log(lone):
    lone.launch(1, ["prlimit", "--nofile=280", *lone.command(1)])
    client = lone.client(1)
    with contextlib.ExitStack() as idle:
        for kind in ("peer", "http", "redis"):
            for _ in range(280):
                idle.enter_context(lone.connect(1, kind))
        assert client("SET", "k", "v") == "OK"
        assert len(os.listdir(f"/proc/{lone.running[1].pid}/fd")) < 240
    port = f":{lone.ports['redis', 1]:04X} 0100007F:{client.link.getsockname()[1]:04X} "
    wait_until(lambda: any(port in row and " 02:" in row  # 02 means that the keepalive timer is running
                           for row in Path("/proc/net/tcp").read_text().splitlines()))


def test_an_abort_comes_after_the_lines_that_were_waiting(lone):
    reader, writer = full_pipe()
    lone.launch(1, ["prlimit", "--core=0", *lone.command(1)], stderr=writer)
    os.close(writer)
    lone.running[1].send_signal(signal.SIGABRT)
    time.sleep(0.1)
    with open(reader) as log:
        assert "is up" in log.read()
    assert lone.running[1].wait(60) == -signal.SIGABRT


def test_a_node_tells_its_version_and_outlives_sighup_under_nohup(patina, lone, run):
    version = run(patina, "--version").stdout.split()[1]
    lone.launch(1, ["nohup", *lone.command(1)], stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True)
    lone.running[1].send_signal(signal.SIGHUP)
    assert lone.ask(1, "SET k v") == "OK"
    assert f"version: {version}\n" in lone.ask(1, "STATUS") and f"patina_version:{version}" in lone.ask(1, "INFO")
    assert lone.metric(1, f'patina_build_info{{version="{version}"}}') == 1
    lone.stop(1)
    log = lone.running[1].stderr.read()
    assert f"patina {version}" in log and "stops on SIGTERM" in log


def test_the_end_of_its_input_abandons_only_a_client_that_waits(lone):
    lone.start_all()
    holder, waiting, free = (lone.client(1) for _ in range(3))
    transaction = holder.begin("PESSIMISTIC")
    assert transaction("SET", "n", 5) == "OK"
    for client, key in ((waiting, "n"), (free, "m")):
        client.link.sendall(packed("INCR", key) + packed("MULTI") + packed("INCR", "m") + packed("EXEC"))
        client.link.shutdown(socket.SHUT_WR)
    assert [free.read() for _ in range(4)] == [1, "OK", "QUEUED", [2]]
    for _ in range(4):
        with pytest.raises(ReplyError, match=r"^ABANDONED"):
            waiting.read()
    transaction("ROLLBACK")
    assert [holder("INCR", key) for key in "nm"] == [1, 3]


@pytest.mark.parametrize("how", [signal.SIGTERM, signal.SIGHUP], ids=lambda how: how.name)
def test_a_stopping_node_answers_each_transaction_that_commits(lone, how):
    lone.launch(1, ["env", "--default-signal=HUP", *lone.command(1)])
    client, answered = lone.client(1), 0
    client.link.sendall((packed("MULTI") + packed("INCR", "n") + packed("EXEC")) * 2000)
    wait_until(lambda: lone.ask(1, "GET n"))
    lone.running[1].send_signal(how)
    with contextlib.suppress(ConnectionError):
        while True:
            answered += isinstance(client.read(), list)
    assert lone.running[1].wait(60) == 0
    lone.start_all()
    assert lone.ask(1, "GET n") == str(answered)


@pytest.mark.full
def test_sigterm_without_a_quorum_says_undetermined(patina, tmp_path):
    with Nodes(patina, tmp_path, 2) as nodes:
        nodes.start_all()
        client = nodes.client(1)
        client("SET", "k", 1)
        nodes.running[2].send_signal(signal.SIGSTOP)
        client.link.sendall(packed("SET", "k", 2))
        nodes.stop(1)
        with pytest.raises(ReplyError, match=r"^UNDETERMINED"):
            client.read()


@pytest.mark.parametrize("words, status", [(["put", "k", "v"], 1), (["query", "load sample"], 1), (["get", "k"], 6)])
def test_a_write_without_an_answer_is_undetermined(patina, words, status):
    with socket.create_server(("127.0.0.1", 0)) as server, subprocess.Popen(
            [patina, *words, f"--server=127.0.0.1:{server.getsockname()[1]}"], stderr=subprocess.PIPE) as command:
        with server.accept()[0] as link:
            link.recv(100)
        assert command.stderr.read().startswith(b"UNDETERMINED") == (status == 1)
    assert command.returncode == status


def test_lost_output_is_an_error_and_a_vacuumed_file_opens(patina, lone, run, tmp_path):
    lone.start_all()
    lone.ask(1, "SET k v")
    assert "No space" in run("sh", "-c", '"$@" >/dev/full', "-", patina, "scan", lone.servers(), status=5).stderr
    lone.stop(1)
    with contextlib.closing(sqlite3.connect(tmp_path / "d1/rows.db")) as rows:
        rows.execute("VACUUM")
        rows.execute("VACUUM INTO ?", [str(tmp_path / "copy.db")])
    assert "v" in run(patina, "kv", "--db", tmp_path / "copy.db", input="get k\n").stdout.split()
    lone.start_all()
    assert lone.ask(1, "GET k") == "v"


def test_tls_ends_with_close_notify_and_a_client_checks_the_cluster(patina, lone, run, certified, tmp_path):
    context = ssl.create_default_context(cafile=tmp_path / "authority.pem")
    context.load_cert_chain(tmp_path / "client.pem", tmp_path / "client.key")
    context.options &= ~ssl.OP_IGNORE_UNEXPECTED_EOF
    lone.start_all(*NODE_TLS)
    for context.maximum_version in (ssl.TLSVersion.TLSv1_2, ssl.TLSVersion.TLSv1_3):
        first, second = (Client(context.wrap_socket(lone.connect(1), server_hostname="localhost",
                                                    suppress_ragged_eofs=False)) for _ in range(2))
        assert first.begin("PESSIMISTIC")("SET", "k", 1) == "OK"
        first.link.unwrap()
        assert second("SET", "k", 2) == second("QUIT") == "OK"
        assert second.link.recv(1) == b""
    get = [patina, "get", "k", lone.servers(), "--cert=client.pem", "--key=client.key", "--authority=authority.pem"]
    assert run(*get, "--cluster=shop", cwd=tmp_path).stdout == "2\n"
    assert "not for a node of bank" in run(*get, "--cluster=bank", cwd=tmp_path, status=1).stderr


@pytest.mark.parametrize("usage", ["serverAuth", "clientAuth"])
def test_a_certificate_for_one_side_is_refused(patina, run, need, certified, tmp_path, usage):
    run(need("openssl"), "req", "-x509", "-CA", "authority.pem", "-CAkey", "authority.key", "-key", "node1.key",
        "-subj", "/CN=node 1 of shop", "-addext", f"extendedKeyUsage={usage}", "-out", "node1.pem", cwd=tmp_path)
    said = run(*Nodes(patina, tmp_path).command(1), *NODE_TLS, cwd=tmp_path, status=2, timeout=60).stderr
    assert "serverAuth and clientAuth" in said


@pytest.mark.full
def test_a_copy_on_other_ports_leaves_no_trace(patina, tmp_path):
    with Nodes(patina, tmp_path) as live:
        live.start_all()
        assert live.ask(1, "SET k v") == "OK"
        live.stop(1)
        shutil.copytree(tmp_path / "d1", tmp_path / "trial/d1")
        with Nodes(patina, tmp_path / "trial") as trial:
            trial.ports.update({("peer", node): live.ports["peer", node] for node in (2, 3)})
            trial.launch(1, trial.command(1))
            time.sleep(3)
            live.launch(1, live.command(1))
            assert live.ask(1, "GET k") == "v"
            live.stop(3)
            for count in range(1, 80):  # longer than the interval at which nodes greet their peers
                assert live.ask(2, "INCR n") == str(count)
                time.sleep(0.1)


@pytest.mark.full
@pytest.mark.parametrize("flags", ["--zone z{}", "--replicas 3"])
def test_repairing_ends_when_a_flag_is_given_up(patina, tmp_path, flags):
    with Nodes(patina, tmp_path, 4) as nodes:
        for node in nodes.ids:
            nodes.launch(node, nodes.command(node) + flags.format(node % 3).split())
        wait_until(lambda: any(" - " in nodes.ask(node, "STATUS") for node in nodes.ids))
        for node in nodes.ids:
            nodes.stop(node)
            nodes.launch(node, nodes.command(node))
        wait_until(lambda: all(nodes.ask(node, "STATUS").count("1 2 3 4") == 2 for node in nodes.ids))
        wait_until(lambda: not any("repairing" in nodes.ask(node, "STATUS") for node in nodes.ids))
