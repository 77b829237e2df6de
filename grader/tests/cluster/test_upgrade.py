# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Tests upgrades, in which nodes of the previous release and nodes built from this tree run in one cluster.

To avoid building the old releases, set PATINA_OLD_PROGRAMS to a folder with their programs, named patina-VERSION.
"""

import functools
import os
import subprocess

import pytest
from bank import running_bank
from real_nodes import Nodes, wait_until
from releases import LATEST, commit_of

pytestmark = pytest.mark.full


@pytest.fixture(scope="module")
def program_of(root, run):
    @functools.cache
    def build(version):
        if folder := os.environ.get("PATINA_OLD_PROGRAMS"):
            return f"{folder}/patina-{version}"
        tree = root / "build" / f"release-{version}"
        if not tree.exists():
            commit = commit_of(version)
            run("git", "clone", "--quiet", root, tree)
            run("git", "checkout", "--quiet", commit, cwd=tree)
        return run("./grade", "demo", "--build-only", cwd=tree).stdout.strip()

    return build


@pytest.fixture
def old_patina(program_of):
    return program_of(LATEST)


def check_reads(nodes):
    for node in nodes.ids:
        client, found, cursor = nodes.client(node), [], 0
        while cursor != b"0":
            cursor, keys = client("SCAN", cursor, "MATCH", "t/*")
            found += keys
        assert found == [b"t/live"]
        assert client("QUERY", "select key from t")[1] == [[b"live"]]


def test_a_cluster_is_upgraded_and_rolled_back_one_node_at_a_time(patina, old_patina, run, tmp_path):
    with Nodes(old_patina, tmp_path) as nodes:
        nodes.start_all()
        nodes.client(1).fill({f"t/{number}": 1 for number in range(100_000)})
        nodes.client(1)("FLUSHALL")
        nodes.client(1)("SET", "t/live", 1)
        nodes.client(1)("SPLIT", "h")
        with running_bank(nodes):
            run(patina, "backup", tmp_path / "shop", nodes.servers())
            for nodes.program in (patina, old_patina):
                for node in nodes.ids:
                    nodes.stop(node)
                    nodes.launch(node, nodes.command(node))
                    for program in (patina, old_patina):
                        assert "warning" not in run(program, "wait", nodes.servers(), "--timeout=120").stderr
                    check_reads(nodes)
                    assert "kept as" not in run(patina, "backup", tmp_path / "shop", nodes.servers()).stderr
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
        nodes.client(1)("SPLIT", "k30-")  # no row has this key, so the cluster cannot have split there by itself
        regions = nodes.ask(1, "STATUS").count(" 1 2 3\n")
        nodes.program = patina
        nodes.launch(3, nodes.command(3))
        assert "node 3 is behind" in run(patina, "wait", nodes.servers(), "--timeout=200").stderr
        assert nodes.ask(3, "STATUS").count(" 1 2 3\n") >= regions


def test_a_node_stops_among_nodes_that_are_too_old_and_can_go_back(patina, program_of, run, tmp_path):
    with Nodes(program_of("0.6.0"), tmp_path) as nodes:
        nodes.start_all()
        assert nodes.ask(1, "SET k v") == "OK"
        nodes.stop(1)
        said = run(patina, *nodes.command(1)[1:], status=4, timeout=60).stderr.splitlines()[-1]
        assert said.startswith("nodes 2, 3 run a release before 0.7.0") and "Upgrade every node to 0.7.0" in said
        nodes.launch(1, nodes.command(1))
        assert nodes.ask(1, "GET k") == "v"


def test_a_node_that_is_too_old_is_refused_until_it_is_upgraded(patina, program_of, run, tmp_path):
    with Nodes(patina, tmp_path) as nodes, open(tmp_path / "log", "w") as log:
        for node in nodes.ids:
            nodes.launch(node, nodes.command(node), stderr=log if node == 1 else subprocess.DEVNULL)
        run(patina, "wait", nodes.servers(), timeout=60)
        nodes.stop(3)
        nodes.launch(3, [program_of("0.6.0"), *nodes.command(3)[1:]])
        refusal = "node 3 runs a release before 0.7.0"
        wait_until(lambda: refusal in (tmp_path / "log").read_text())
        assert nodes.ask(1, "SET k v") == "OK"
        wait_until(lambda: refusal in nodes.ask(3, "GET k"))
        assert "node 3" in run(patina, "wait", "--server", nodes.address("redis", 1), "--timeout=1", status=1).stderr
        nodes.stop(3)
        nodes.launch(3, nodes.command(3))
        run(patina, "wait", nodes.servers(), timeout=60)
        assert nodes.ask(3, "GET k") == "v"
