# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""How `patina` parses its arguments, and reads its settings from flags, a file and the environment.

The versions of CLI11 differ in this. PATINA_PROGRAM=FILE tests a program that was built with another version.
"""

import contextlib
import itertools
import json
import lzma
import os
import re
import socket
from pathlib import Path

import pytest
from real_nodes import Nodes, wait_until

PIECES = ["", "[", "]", "a,b", "{}", "%%", "++", "-", "--", "=", '"', " ", "\x01", "get", "[aa]"]
FLAGS = ["--help", "--config", "--server=x"]
WORDS = sorted({*(left + right for left in PIECES for right in PIECES), *(f"[{piece}]" for piece in PIECES),
                "[42]", '["admin"]', "[1,2]", "[a]", "-x", *FLAGS, "get.x"} - {""})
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


@pytest.mark.parametrize("words", [
    "put k -x", "put k -hello", "put k -h3Xk9", "put k -h", "put k --help", "put k v --help", "put --help=k v",
    "del -h", "del k --help", "del --server=127.0.0.1:0 --help", "--version put k v", "-h put k v", "backup -hourly"])
def test_a_word_that_looks_like_a_flag_is_refused_and_not_taken_for_help(patina, run, words):
    done = run(patina, *words.split(), env={"PATINA_SERVER": "127.0.0.1:0"}, status=2)
    assert done.stdout == "" and "put -- before it" in done.stderr


def test_a_single_value_arrives_as_typed_from_each_source(patina, run, lone, tmp_path):
    """The error message about a missing file contains the file's name, and so shows which value has arrived."""
    def complaint(*words, env=None):
        return run(patina, *words, env=env, cwd=tmp_path, status=2).stderr

    get = ["get", "k", lone.servers()]
    expected = complaint(*get, "--password-file", "NAME")
    assert "NAME" in expected
    for word in WORDS:
        (tmp_path / "file").write_text(f"password_file = {json.dumps(word)}")
        said = {complaint(*get, f"--password-file={word}"), complaint(*get, "--config=file"),
                complaint(*get, env={"PATINA_PASSWORD_FILE": word})}
        assert said == {expected.replace("NAME", word)}
        apart = complaint(*get, "--password-file", word)
        assert "the value is missing" in apart if word in FLAGS else apart in said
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
    "server = {other}\nbackup = {{server = {own}}}\n'wait' = {{server = {own}}}\n[ get ]\n\"server\" = {own}",
    "server = {own}\n[restore]\nserver = {other}",
])
def test_a_commands_table_overrides_the_top(patina, run, lone, tmp_path, tmp_path_factory, text):
    with Nodes(patina, tmp_path_factory.mktemp("other"), 1) as other:
        other.start_all()
        lone.client(1)("MSET", "k", "own", "second", 2)
        own, wrong = (repr(nodes.address("redis", 1)) for nodes in (lone, other))
        (tmp_path / "file").write_text(text.format(own=own, other=wrong))
        assert "2 keys" in run(patina, "backup", "b", "--config=file", cwd=tmp_path, merged=True).stdout
        assert run(patina, "get", "k", "--config=file", cwd=tmp_path).stdout == "own\n"
        lone.stop(1)
        run(patina, "wait", "--timeout=1", "--config=file", cwd=tmp_path, status=6)


@pytest.mark.parametrize("flag, value", [
    ("--keep-versions", "24h"), ("--keep-versions", "0"), ("--zone", "eu/west"), ("--memory", "1G"),
    ("--replicas", "9"), ("--dead-after", "1"), ("--reads", "any"), ("--slow", "-1"), ("--slow", "9" * 30),
    ("--slow", "{}"), ("--slow", "0x10"), ("--delay", "1=0,,2=0"),
    ("--id", "-1"), ("--id", "one"), ("--join", "perhaps"), ("--leases", "of"), ("--delay", ",")])
def test_an_invalid_value_is_refused_and_its_source_is_named(patina, run, tmp_path, flag, value):
    variable = "PATINA_" + flag[2:].upper().replace("-", "_")
    (tmp_path / "file").write_text(f"# a comment\n{flag[2:]} = '{value}'")
    node = [patina, "node", "--zone=z" if flag == "--dead-after" else "--log-json",
            *(f"{name}={each}" for name, each in NODE.items() if name != flag)]
    for words, env, source in [([f"{flag}={value}"], {}, ""), (["--config=file"], {}, "(from file, line 2)"),
                               ([], {variable: value}, f"(from {variable})")]:
        said = run(*node, *words, env=env, cwd=tmp_path, status=2, timeout=30).stderr
        assert flag in said and source in said


def test_every_empty_setting_is_refused(patina, run, tmp_path):
    def is_refused(*words, env=None):
        said = run(patina, *words, env=env, cwd=tmp_path, status=2, timeout=30).stderr
        return "is empty" in said or "has no value" in said

    count = 0
    for command, variables in commands_and_settings(patina, run).items():
        flags = re.findall(r"^ +(--[a-z-]+)", run(patina, command, "--help").stdout, re.M)
        for flag in set(flags) - {"--help"}:
            (tmp_path / "file").write_text(f"{flag[2:]} = ''")
            assert is_refused(command, flag + "=") and is_refused(command, flag, "")
            assert flag == "--config" or is_refused(command, "--config=file")
            assert flag not in variables or is_refused(command, env={variables[flag]: ""})
            count += 1
    assert count > 100
    for words in (["certify"], ["backup"], ["restore"], ["verify"], ["kv", "--db=d"], ["node", "--peers", "1=a:1"]):
        assert is_refused(*words, "")
    assert [path.name for path in tmp_path.iterdir()] == ["file"]


def test_a_missing_file_or_value_is_refused(patina, run, tmp_path):
    for words, complaint in [("--config=a get k --config=b", "give it once"), ("get k --config=none", "not readable"),
                             ("demo --keep --zones", "value is missing"), ("demo --keep", "value is missing"),
                             ("demo --script .", "is a folder"), ("kv --db=d .", "is a folder")]:
        assert complaint in run(patina, *words.split(), cwd=tmp_path, status=2, timeout=30).stderr


def test_a_number_with_a_leading_zero_is_decimal(patina, run, tmp_path):
    with Nodes(patina, tmp_path, 1) as nodes:
        nodes.launch(1, [patina, "node", "--id=010", "--data=d", "--peers=10=" + nodes.address("peer", 1),
                         "--redis", nodes.address("redis", 1)])
        assert "patina_node:10\r" in nodes.ask(1, "INFO")


def test_a_client_refuses_a_node_of_another_cluster_without_tls_too(patina, run, lone, tmp_path):
    run(patina, "put", "k", "v", "--cluster=patina", lone.servers())
    for words in (["del", "k"], ["backup", tmp_path / "b"], ["wait"]):
        assert "not in the cluster pat" in run(patina, *words, "--cluster=pat", lone.servers(), status=1).stderr
    assert lone.ask(1, "GET k") == "v"


@pytest.mark.parametrize("encoding, table, words", [
    ("utf-8", "", "node --config file"),
    ("utf-16-le", "[node]  # the first", "--config file node"),
    ("utf-16-be", "[top]\nwhy = true\n[node]", "node --config=file"),
])
def test_files_are_read_as_editors_save_them(patina, run, tmp_path, encoding, table, words):
    def save(name, text):
        (tmp_path / name).write_bytes(("\ufeff" + text.replace("\n", "\r\n")).encode(encoding))

    with Nodes(patina, tmp_path, 1) as nodes:
        save("secret", "sé密🔑\n")
        save("file", f"{table}\nid = 1\ndata = 'my #1'\npassword_file = \"s\\u0065cret\"\njoin = false\n"
                     f'redis = "overruled"\npeers = [  # all\n  "1={nodes.address("peer", 1)}",\n]\n')
        nodes.launch(1, [patina, *words.split(), "--redis", nodes.address("redis", 1)])
        assert nodes.ask(1, "GET k").startswith("NOAUTH")
        assert nodes.ask(1, "AUTH sé密🔑") == "OK"
    save("script", "get k\n")
    assert "no command" not in run(patina, "kv", "--db", "my #1/rows.db", "script", cwd=tmp_path, merged=True).stdout


@pytest.mark.parametrize("text, complaint", [
    ("id = 1\npasword-file = 'p'", "line 2: unknown key pasword-file"),
    ("[get]\nsever = 'a'", "line 2: unknown key sever"),
    ("[del]\nwords = ['k']", "unknown key words"),
    ("[node.tls]\ncert = 'c'", "unknown key tls"),
    ("[nodes]", "nodes. is no command"),
    ("[default]\nid = 1", "default. is no command"),
    ("[[node]]\nid = 1", "unknown key node"),
    ("password_file = 'a'\npassword-file = 'b'", "sets --password-file again"),
    ("password-file = []", "takes one value"),
    ("delay = []", "is an empty list"),
    ("delay = [['1=0']]", "takes a string or a whole number"),
    ("data = false", "takes a string or a whole number"),
    ("data = 1.10", "takes a string or a whole number"),
    ("data = 2026-01-02", "takes a string or a whole number"),
    ('data = "a\\u0000b"', "has a zero byte"),
    *((f"id = 1\n{line}", "line 2: .*\nThe file is TOML") for line in [
        "id = 2", "[node] data = 'd'", "data = d", "data: 'd'", "data", "data = # later", 'data = "d', "; a comment",
        'data = "C:\\data"', "data = “d”", "data = 'd'\rslow = 1", "[=]", "peers = [1,}]"]),
    ("peers = [1", "The file is TOML"),
    ("# caf\udce9\n", "utf-8"),
    pytest.param("a." * 8000 + "a = 1", "no command", id="deep"),
    pytest.param("#" * 17_000, "at most 16 KiB", id="long"),
])
def test_a_mistake_in_the_config_is_named(patina, run, tmp_path, text, complaint):
    (tmp_path / "file").write_bytes(text.encode(errors="surrogateescape"))
    said = run(patina, "node", "--config", "file", cwd=tmp_path, status=2).stderr
    assert re.search(complaint, said)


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
        (tmp_path / "file").write_text("delay = '1=0'\njoin = false\ncluster = 'shop'\nmemory = 256\n")
        overruled = ["ID", "PEERS", "DATA", "REDIS", "HTTP", "DELAY", "JOIN", "MEMORY", "PAGES"]
        environment = {**os.environ, **{f"PATINA_{name}": "1" for name in overruled}, "PATINA_ZONE": "north"}
        nodes.launch(1, [*nodes.command(1), "--config=file"], env=environment)
        wait_until(lambda: "patina_zone:north" in nodes.ask(1, "INFO"))
        live = {"PATINA_SERVER": nodes.address("redis", 1)}
        for empty in ("", ","):
            run(patina, "backup", "b", "--server", empty, env=live, cwd=tmp_path, status=2)
