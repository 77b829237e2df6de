# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Tests upgrades, in which nodes of an earlier release and nodes built from this tree run in one cluster.

To avoid building an old release, set PATINA_OLD_PROGRAM=FILE to its program, and select it with -k VERSION.
"""

import contextlib
import os

import pytest
from bank import running_bank
from real_nodes import Nodes, ReplyError, wait_until
from releases import commit_of

pytestmark = pytest.mark.full


@pytest.fixture(scope="module", params=["0.4.0", "0.5.0"])
def version(request):
    return request.param


@pytest.fixture(scope="module")
def old_patina(root, run, version):
    if program := os.environ.get("PATINA_OLD_PROGRAM"):
        return program
    tree = root / "build" / f"release-{version}"
    if not tree.exists():
        commit = commit_of(version)
        run("git", "clone", "--quiet", root, tree)
        run("git", "checkout", "--quiet", commit, cwd=tree)
    return run("./grade", "demo", "--build-only", cwd=tree).stdout.strip()


def check_reads(nodes):
    for node in nodes.ids:
        client, found, cursor = nodes.client(node), [], 0
        while cursor != b"0":
            cursor, keys = client("SCAN", cursor, "MATCH", "t/*")
            found += keys
        assert found == [b"t/live"]
        assert client("QUERY", "select key from t")[1] == [[b"live"]]


def test_a_cluster_is_upgraded_and_rolled_back_one_node_at_a_time(patina, old_patina, version, run, tmp_path):
    with Nodes(old_patina, tmp_path) as nodes:
        nodes.start_all()
        nodes.client(1).fill({f"t/{number}": 1 for number in range(100_000)})
        nodes.client(1)("FLUSHALL")
        nodes.client(1)("SET", "t/live", 1)
        nodes.client(1)("SPLIT", "h")
        assert "upgraded node" in run(patina, "wait", nodes.servers(), status=int(version == "0.4.0")).stderr
        with running_bank(nodes):
            run(patina, "backup", tmp_path / "shop", nodes.servers())
            for nodes.program in (patina, old_patina):
                for node in nodes.ids:
                    nodes.stop(node)
                    nodes.launch(node, nodes.command(node))
                    wait_until(lambda: all("unreachable" not in nodes.ask(each, "STATUS") for each in nodes.ids))
                    if nodes.program == patina or node != nodes.ids[-1]:
                        assert "warning" not in run(patina, "wait", nodes.servers(), "--timeout=120").stderr
                        if version != "0.4.0":
                            run(old_patina, "wait", nodes.servers(), "--timeout=120")
                    check_reads(nodes)
                    assert "kept as" not in run(patina, "backup", tmp_path / "shop", nodes.servers()).stderr
        if version != "0.4.0":
            assert "is whole" in run(old_patina, "verify", tmp_path / "shop").stdout


def test_a_new_node_joins_an_old_one_and_gets_its_votes(patina, old_patina, run, tmp_path):
    with Nodes(old_patina, tmp_path) as nodes:
        for node, nodes.program in enumerate((old_patina, patina, patina), 1):
            nodes.ids = range(1, node + 1)
            nodes.launch(node, [*nodes.command(node), *["--join"] * (node > 1)])
            if node > 1:
                run(patina, "wait", "--server", nodes.address("redis", node), "--timeout=120")
        nodes.stop(1)
        assert nodes.ask(2, "SET k v") == "OK"


def test_an_upgraded_node_knows_what_it_lacks_among_old_ones(patina, old_patina, run, tmp_path):
    with Nodes(old_patina, tmp_path) as nodes:
        nodes.start_all("--delay=3=100")
        nodes.client(1)("SET", "k", 1)
        nodes.stop(3)
        for number in range(40):
            nodes.client(1)("SET", f"k{number:02}", b"v" * (1 << 20))
        # Split only once: in these releases, the snapshots of several new regions can delay their parent's snapshot.
        with contextlib.suppress(ReplyError):  # the cluster may have split there by itself
            nodes.client(1)("SPLIT", "k30")
        regions = nodes.ask(1, "STATUS").count(" 1 2 3\n")
        nodes.program = patina
        nodes.launch(3, nodes.command(3))
        assert "node 3 is behind" in run(patina, "wait", nodes.servers(), "--timeout=200").stderr
        assert nodes.ask(3, "STATUS").count(" 1 2 3\n") >= regions
