# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""How `patina` parses its arguments, and reads its settings from flags, a file and the environment.

The versions of CLI11 differ in this. PATINA_PROGRAM=FILE tests a program that was built with another version.
"""

import contextlib
import itertools
import lzma
import os
import re
import socket
from pathlib import Path

import pytest
from real_nodes import Nodes, wait_until

PIECES = ["", "[", "]", "a,b", "{}", "%%", "++", "-", "--", "=", '"', " ", "\x01", "get", "[aa]"]
WORDS = sorted({*(left + right for left in PIECES for right in PIECES), *(f"[{piece}]" for piece in PIECES),
                "[42]", '["admin"]', "[1,2]", "[a]", "-x", "--help", "--config", "--server=x", "get.x"} - {""})
NODE = {"--id": "1", "--data": "d", "--peers": "1=127.0.0.1:0", "--redis": "127.0.0.1:0"}


@pytest.fixture
def lone(patina, tmp_path):
    with Nodes(patina, tmp_path, 1) as nodes:
        nodes.start_all()
        wait_until(lambda: nodes.ask(1, "DBSIZE") == "0")
        yield nodes


def test_keys_and_values_arrive_as_typed(patina, run, lone):
    def command(verb, *words):
        dashes = ["--"] * any(word.startswith("-") for word in words)
        return run(patina, verb, lone.servers(), *dashes, *words).stdout

    client = lone.client(1)
    for key, value in zip(WORDS, reversed(WORDS), strict=True):
        command("put", key, value)
    stored = {key.encode(): value.encode() for key, value in zip(WORDS, reversed(WORDS), strict=True)}
    assert client.everything() == stored
    for key in ("[a]", "{}", "++", "--"):
        assert command("get", key).encode() == stored[key.encode()] + b"\n"
    client("MSET", "a", 1, "b", 2)
    for word in ("[a,b]", "{}"):
        assert command("del", word) == "1\n"
    assert client("MGET", "a", "b", "[a,b]", "{}") == [b"1", b"2", None, None]
    for words in (["k", "--", "-x"], ["k", "-5"], ["k", "-.5"], ["k", ""], ["--", "k", "--"], ["{}", "%%"]):
        run(patina, "put", lone.servers(), *words)
        assert client("GET", "{}" if "{}" in words else "k") == words[-1].encode()
    assert "not expected: -x" in run(patina, "put", "k", "-x", lone.servers(), status=2).stderr


def test_a_single_value_arrives_as_typed_from_each_source(patina, run, lone, tmp_path):
    """The error message about a missing file contains the file's name, and so shows which value has arrived."""
    def complaint(*words, env=None):
        return run(patina, *words, env=env, cwd=tmp_path, status=2).stderr

    get = ["get", "k", lone.servers()]
    expected = complaint(*get, "--password-file", "NAME")
    assert "NAME" in expected
    for word in WORDS:
        (tmp_path / "file").write_text(f"password_file = '{word}'")
        said = {complaint(*get, "--password-file", word), complaint(*get, f"--password-file={word}"),
                complaint(*get, "--config=file"), complaint(*get, env={"PATINA_PASSWORD_FILE": word})}
        assert said == {expected.replace("NAME", word)}
        assert word == "-" or f"cannot open {word}" in complaint("verify", "--", word)


def test_lists_keep_their_syntax(patina, run, tmp_path):
    for number, words in enumerate(["--nodes 4,5 certs", "--nodes 4 5 -- certs", "certs --nodes=4 --nodes 5"]):
        (folder := tmp_path / str(number)).mkdir()
        if "OpenSSL" in run(patina, "certify", *words.split(), cwd=folder, status=None).stderr:
            pytest.skip("the program was built without OpenSSL")
        assert sorted(path.name for path in folder.glob("certs/node*.pem")) == ["node4.pem", "node5.pem"]


@pytest.mark.parametrize("text", [
    "server = {other}\n[backup]\nserver = {own}\n[wait]\nserver = {own}\n[get]\nserver = {own}",
    "server = [{other}, {other}]\nbackup.server = [{own}]\nwait.server = {own}\nget.server = {own}",
    "[backup]\nserver = {own}\n[wait]\nserver = {own}\n[get]\nserver = {own}\n[default]\nserver = {other}",
    "server = {own}\n[restore]\nserver = {other}",
])
def test_a_commands_table_overrides_the_top(patina, run, lone, tmp_path, tmp_path_factory, text):
    with Nodes(patina, tmp_path_factory.mktemp("other"), 1) as other:
        other.start_all()
        lone.client(1)("MSET", "k", "own", "second", 2)
        (tmp_path / "file").write_text(text.format(own=lone.address("redis", 1), other=other.address("redis", 1)))
        assert "2 keys" in run(patina, "backup", "b", "--config=file", cwd=tmp_path, merged=True).stdout
        assert run(patina, "get", "k", "--config=file", cwd=tmp_path).stdout == "own\n"
        lone.stop(1)
        run(patina, "wait", "--timeout=1", "--config=file", cwd=tmp_path, status=6)


@pytest.mark.parametrize("flag, value", [
    ("--keep-versions", "24h"), ("--keep-versions", "0"), ("--zone", "eu/west"), ("--memory", "1G"),
    ("--replicas", "9"), ("--dead-after", "1"), ("--reads", "any"), ("--slow", "-1"), ("--slow", "9" * 30),
    ("--slow", "{}"), ("--id", "-1"), ("--id", "one"), ("--join", "perhaps"), ("--leases", "of"), ("--delay", ",")])
def test_an_invalid_value_is_refused_and_its_source_is_named(patina, run, tmp_path, flag, value):
    variable = "PATINA_" + flag[2:].upper().replace("-", "_")
    (tmp_path / "file").write_text(f"# a comment\n{flag[2:]} = '{value}'")
    node = [patina, "node", "--zone=z" if flag == "--dead-after" else "--log-json",
            *(f"{name}={each}" for name, each in NODE.items() if name != flag)]
    for words, env, source in [([f"{flag}={value}"], {}, ""), (["--config=file"], {}, "(from file, line 2)"),
                               ([], {variable: value}, f"(from {variable})")]:
        said = run(*node, *words, env=env, cwd=tmp_path, status=2, timeout=30).stderr
        assert flag in said and source in said


def test_an_empty_flag_keeps_its_meaning_and_warns(patina, run, lone):
    live = {"PATINA_SERVER": lone.address("redis", 1)}
    assert run(patina, "put", "k", "v", env={**live, "PATINA_PASSWORD_FILE": ""}).stderr == ""
    for flag, variables, instead in [
        ("--config", {}, f"no file is read. In use: --server {live['PATINA_SERVER']} from PATINA_SERVER"),
        ("--password-file", {"PATINA_PASSWORD_FILE": "missing"}, "no password is used"),
        ("--cert", {"PATINA_CERT": "missing"}, "no certificate is used"),
        ("--cluster", {"PATINA_CLUSTER": "other"}, "a node of any cluster is accepted"),
    ]:
        for words in ([flag, "", "k"], [flag + "=", "k"]):
            done = run(patina, "get", *words, env={**live, **variables})
            assert (done.stdout, done.stderr) == ("v\n", f"warning: {flag} is empty, so {instead}\n")
    assert "give it once" in run(patina, "--config=", "get", "k", "--config=", env=live, status=2).stderr
    assert "not readable" in run(patina, "get", "k", "--config=missing", env=live, status=2).stderr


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
    ("id = 1\ndata = d\nid = 2", "line 3: id takes one value"),
    ("node.id = 1\n[node]\nid = 2", "takes one value"),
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
    """Each source gives a different invalid value, and the error message shows which value was used."""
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
