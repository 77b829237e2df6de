# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""What a node's HTTP port shows: no keys if the node has a password, and the same cluster as `patina status`."""

import json
import re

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
