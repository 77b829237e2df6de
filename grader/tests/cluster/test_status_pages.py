# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""What a node's HTTP port shows: no keys if the node has a password, and the same cluster as `patina status`."""

import json
import os
import re
import subprocess
import sys

import pytest
from real_nodes import Nodes, wait_until


@pytest.mark.parametrize("has_password", [False, True])
def test_only_a_node_without_a_password_shows_keys(patina, tmp_path, has_password):
    (tmp_path / "password").write_text("secret-word\n")
    with Nodes(patina, tmp_path, 1) as nodes, (tmp_path / "log").open("w") as log:
        nodes.launch(1, [*nodes.command(1), "--slow=0", *["--password-file=password"] * has_password], stderr=log)
        client = nodes.client(1)
        if has_password:
            client("AUTH", "secret-word")
        client("SET", "secret-key", "secret-value")
        client("SPLIT", "secret-boundary")
        slow = json.loads(nodes.page(1, "/status"))["slow_commands"]
        (start,) = (each["transaction"] for each in slow if each["kind"] == "SET")
        with_keys = ["/status", "/regions", "/slow", f"/debug/txn/{start}"]
        paths = [*with_keys, "/", "/health", "/metrics", "/debug/audit"]
        assert [path for path in paths if "secret" in nodes.page(1, path)] == ([] if has_password else with_keys)
        assert "kind=SET" in nodes.page(1, "/slow")
        assert [region["position"] for region in json.loads(nodes.page(1, "/regions"))["regions"][1:]] == [0, 1]
        if has_password:
            wait_until(lambda: "key secret-key: put, committed" in (tmp_path / "log").read_text())


def replicas_in_status(text):
    rows = re.findall(r"^(PD|\d+) .*  ([\d +]+|no replica has answered)$", text, re.M)
    return {int(region.replace("PD", "0")): [int(node) for node in re.findall(r"\d+", nodes)] for region, nodes in rows}


def replicas_on_page(nodes, node):
    shown = json.loads(nodes.page(node, "/regions"))
    return {region["region"]: [replica["node"] for replica in region["replicas"]]
            for region in shown["regions"] + shown["elsewhere"]}


def test_the_page_and_status_show_a_region_that_neither_this_node_nor_the_placement_driver_knows(patina, run, tmp_path):
    with Nodes(patina, tmp_path, 5) as nodes:
        nodes.start_all("--replicas", "3")
        wait_until(lambda: len(replicas_on_page(nodes, 1).get(1, [])) == 3)
        run(patina, "wait", nodes.servers(), timeout=60)
        holders = replicas_on_page(nodes, 1)[1]
        observer, other = (node for node in nodes.ids if node not in holders)
        wait_until(lambda: nodes.metric(observer, 'patina_region_term{region="1"}') == 0)
        for dead, known in [([other, *holders[1:]], holders), (holders[:1], [])]:
            for node in dead:
                nodes.running[node].kill()
                nodes.running[node].wait()
            expected = {0: list(nodes.ids), 1: known}
            wait_until(lambda: replicas_on_page(nodes, observer) == expected)
            assert replicas_in_status(nodes.ask(observer, "STATUS")) == expected
        wait_until(lambda: "no leader is known" in nodes.ask(observer, "STATUS"))
        warnings = json.loads(nodes.page(observer, "/status"))["warnings"]
        assert warnings and set(warnings) <= set(nodes.ask(observer, "STATUS").splitlines())


@pytest.fixture
def private_network(run, need):
    """The words that start a command in a network namespace of its own, where only loopback exists."""
    words = ["unshare", "--map-root-user", "--net", "sh", "-c", f'{need("ip")} link set lo up && exec "$@"', "sh"]
    if run(*words, "true", status=None).returncode != 0:
        pytest.skip("this user may not make a network namespace")
    return words


def test_in_a_container_the_demo_relays_the_ports_that_it_prints(patina, run, need, private_network):
    def beside_demo(*words, **options):
        return run("nsenter", f"--target={demo.pid}", "--user", "--net", "--preserve-credentials", *words, **options)

    # Like a published port, 127.0.0.9 does not reach a socket that listens on 127.0.0.1.
    def redis(port, *words, **options):
        return beside_demo(need("redis-cli"), "-h", "127.0.0.9", "-p", port, *words, timeout=60, **options).stdout

    def say(line, last_words):
        print(line, file=demo.stdin, flush=True)
        text = ""
        while last_words not in text:
            text += demo.stdout.readline() or pytest.fail(f"the demo has ended: {text}")
        return text

    with subprocess.Popen([*private_network, patina, "demo"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True,
                          env={**os.environ, "PATINA_DEMO_PORTS": "7500"}) as demo:
        assert re.findall(r"-p (\d+) +http://127.0.0.1:(\d+)", say("", "Type help")) == [
            ("7501", "7511"), ("7502", "7512"), ("7503", "7513")]
        value = "".join(map(str, range(50000)))
        assert redis(7501, "-x", "SET", "key", input=value) == "OK\n"
        assert redis(7503, "GET", "key") == value + "\n"
        assert "PONG" not in redis(6381, "PING", status=1), "a node listens beyond 127.0.0.1"
        fetch = ("import http.client; page = http.client.HTTPConnection('127.0.0.9', 7512);"
                 "page.request('GET', '/', headers={'Host': '127.0.0.1:7512'}); print(page.getresponse().status)")
        assert beside_demo(sys.executable, "-c", fetch).stdout == "200\n"
        say("kill 2", "brings it back")
        assert "PONG" not in redis(7502, "PING", status=1)
        say("start 2", "node 2")
        wait_until(lambda: redis(7502, "PING", status=None) == "PONG\n")
        assert "port 7501" in beside_demo(patina, "demo", env={"PATINA_DEMO_PORTS": 7500}, status=2).stderr
    assert demo.returncode == 0


def test_the_demo_prints_no_port_that_is_not_published(patina, run):
    printed = run(patina, "demo", env={"PATINA_HOST_ROOT": "/Users/me/patina"}, timeout=120).stdout
    assert "does not publish their ports" in printed and "127.0.0.1" not in printed
    for base in ("", "seven", "65530"):
        assert "must be a number" in run(patina, "demo", env={"PATINA_DEMO_PORTS": base}, status=2).stderr
