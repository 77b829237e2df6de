# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""A command of `patina` prints its whole answer, or fails."""

import subprocess

import pytest
from real_nodes import Nodes, wait_until

ROWS = {f"k{number:04}": f"v{number}" for number in range(2500)}


@pytest.fixture
def filled(patina, tmp_path):
    with Nodes(patina, tmp_path, 1) as nodes:
        nodes.start_all()
        wait_until(lambda: nodes.ask(1, "DBSIZE") == "0")
        nodes.client(1).fill(ROWS)
        yield nodes


def lines_of(rows):
    return "".join(f"{key}\n{value}\n" for key, value in rows)


def test_a_scan_without_a_limit_prints_its_whole_range(patina, run, filled):
    for key in ("k1200", "k1200-", "k1201"):  # the middle region is empty
        assert filled.ask(1, f"SPLIT {key}") == "OK"
    rows = list(ROWS.items())
    for words, expected in [([], rows), (["k0007"], rows[7:]), (["", "k0250"], rows[:250]), (["k3"], []),
                            (["", "k1000"], rows[:1000]), (["k0001", "k1200"], rows[1:1200]), (["k2", "k1"], []),
                            (["", "k2400"], rows[:2400]), (["", "", 1500], rows[:1500])]:
        assert run(patina, "scan", *words, filled.servers()).stdout == lines_of(expected)


def test_a_scan_is_one_snapshot_even_if_it_is_larger_than_a_reply(patina, filled):
    large = {f"big{number}": str(number) * (3 << 20) for number in range(6)}
    client = filled.client(1)
    for key, value in large.items():
        client("SET", key, value)
    with subprocess.Popen([patina, "scan", filled.servers()], stdout=subprocess.PIPE, text=True) as scan:
        first = scan.stdout.readline()  # the scan now waits, because the pipe is full
        client("MSET", "big5", "new", "k2499", "new", "later", "new")
        is_whole = first + scan.stdout.read() == lines_of({**large, **ROWS}.items())
    assert is_whole and scan.returncode == 0


def test_a_value_keeps_its_last_newline(patina, run, filled):
    run(patina, "put", "k", "line\n", filled.servers())
    assert run(patina, "get", "k", filled.servers()).stdout == "line\n\n"


@pytest.mark.parametrize("redirection", [">/dev/full", ">&-"])
def test_lost_output_is_a_failure_and_never_reaches_the_node(patina, run, filled, redirection):
    filled.client(1)("SET", "a", "FLUSHALL")
    for words in (["get", "a"], ["scan"], ["status"], ["query", "select count(*)"], ["wait"], ["get", "--help"]):
        said = run("sh", "-c", f'"$@" {redirection}', "sh", patina, *words, status=5,
                   env={"PATINA_SERVER": filled.address("redis", 1)}).stderr
        assert "output is lost" in said
    assert filled.ask(1, "DBSIZE") == str(len(ROWS) + 1)


def test_a_statement_is_one_argument(patina, run, filled):
    for statement in ("create table people (name, zip)", "insert into people values ('ada', '01234')"):
        run(patina, "query", statement, filled.servers())
    statement = "select name from people where zip = '01234'"
    assert "ada" in run(patina, "query", statement, filled.servers()).stdout
    unquoted = statement.replace("'", "").split()
    assert "one argument" in run(patina, "query", *unquoted, filled.servers(), status=2).stderr


def test_kv_scans_all_keys_of_a_stopped_node(patina, run, filled, tmp_path):
    filled.stop(1)
    said = run(patina, "kv", "--db", tmp_path / "d1/rows.db", input="scan\n").stdout
    assert said.splitlines() == [*(f"{key} {value}" for key, value in ROWS.items()), "2500 keys"]


def test_top_fails_if_a_node_is_missing_from_its_table(patina, run, filled):
    done = run(patina, "top", "--pages", f"{filled.ports['http', 1]},0", status=6)
    assert "only 1 of 2 nodes" in done.stderr and "ops/s" in done.stdout
