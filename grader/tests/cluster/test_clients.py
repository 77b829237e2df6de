# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""With their default settings, Redis' client libraries can neither lose a transaction nor commit half of one.

The programs come from docs/transactions.md, and the libraries retry as docs/redis.md says. PATINA_PROGRAM=FILE tests
that program instead of the reference.
"""

import re
import shutil
import signal
import subprocess

import pytest
from client_libraries import SCRIPTS, conda_forges_python, debians_python, go_module, npm_modules
from course_files import ROOT, commands_of
from lost_reply import losing_reply_to
from real_nodes import Nodes, packed, wait_until

LIBRARIES = ["redis-py 4", "redis-py 7", "ioredis 6", "node-redis 6",
             pytest.param("go-redis 9", marks=pytest.mark.full)]
ABSENT, WHOLE = [b"100", b"100"], [b"70", b"130"]


class Library:
    """A client library, and a folder for programs that use it. `title` names its row in the table of retries."""

    def __init__(self, title, folder, run, need):
        self.title, self.name, self.folder, self.run = title, title.split()[0], folder, run
        self.example = commands_of("docs/transactions.md", self.name)
        if self.name == "redis-py":
            self.suffix = ".py"
            self.program = (debians_python if title == "redis-py 4" else conda_forges_python)(run, need)
        elif self.name == "go-redis":
            self.suffix, self.program = ".go", go_module(run, need, folder)
        else:
            self.suffix, self.program = ".mjs", "node"
            (folder / "node_modules").symlink_to(npm_modules(run, need))

    def write(self, stem, text):
        file = self.folder / (stem + self.suffix)
        file.write_text(text)
        return file

    def command(self, main, *imported):
        """Returns the command that runs a program. Go compiles it first."""
        if self.suffix != ".go":
            return [self.program, main]
        self.run(self.program, "build", "-o", main.stem, main, *imported, cwd=self.folder)
        return [main.with_suffix("")]

    def run_text(self, text, port, **options):
        return self.run(*self.command(self.write("once", text.replace("6381", str(port)))), timeout=120, **options)

    def transfers(self):
        """Returns the command of transfers.py or its twin, which calls the example's function `transfer`."""
        function = (self.example.replace("func main()", "func example()") if self.suffix == ".go"
                    else re.split(r"^.*6381", self.example, flags=re.M)[0])
        shutil.copy(SCRIPTS / f"transfers{self.suffix}", self.folder)
        return self.command(self.folder / f"transfers{self.suffix}", self.write("example", function))


@pytest.fixture(scope="module", params=LIBRARIES)
def library(request, run, need, tmp_path_factory):
    return Library(request.param, tmp_path_factory.mktemp("library"), run, need)


@pytest.fixture(scope="module")
def nodes(patina, tmp_path_factory):
    """A cluster in which the two keys of each transfer are in different regions."""
    with Nodes(patina, tmp_path_factory.mktemp("nodes")) as started:
        started.start_all()
        wait_until(lambda: started.ask(2, "SPLIT b") == "OK")
        yield started


@pytest.fixture
def balances(nodes):
    wait_until(lambda: nodes.ask(2, "MSET alice 100 bob 100 order none") == "OK")
    return lambda: nodes.client(2)("MGET", "alice", "bob")


def restart(nodes, node, how):
    nodes.running[node].send_signal(how)
    nodes.running[node].wait(60)
    nodes.launch(node, nodes.command(node))
    wait_until(lambda: nodes.ask(node, "SET is-back 1") == "OK")


def test_the_manuals_example_commits(nodes, library, balances):
    library.run_text(library.example, nodes.ports["redis", 1])
    assert balances() == WHOLE


@pytest.mark.parametrize("command, outcome", [("INCRBY", ABSENT), ("COMMIT", WHOLE)])
def test_after_a_lost_reply_the_example_fails_and_repeats_nothing(nodes, library, balances, command, outcome):
    with losing_reply_to(command, nodes.ports["redis", 1]) as port:
        done = library.run_text(library.example, port, status=None)
    assert done.returncode != 0
    assert balances() == outcome
    assert outcome == ABSENT or "NOTXN" not in done.stderr, "a committed transfer was reported as refused"


def outcomes_across_restarts(nodes, command, log):
    """Runs the transfers while nodes restart. Returns the outcome of each transfer by its name."""
    def outcomes():
        return dict(line.split(" ", 1) for line in log.read_text().split("\n")[:-1])

    def wait_for_more():
        before = outcomes()

        def has_each_way_gone_on():
            assert process.poll() is None
            ways = [name.split("/")[1] for name in outcomes() if name not in before]
            return min(ways.count("held"), ways.count("pool")) >= 30

        wait_until(has_each_way_gone_on)

    with log.open("w") as output, subprocess.Popen(command, stdout=output) as process:
        try:
            for node, how in ((1, signal.SIGTERM), (1, signal.SIGKILL), (2, signal.SIGTERM)):
                wait_for_more()
                restart(nodes, node, how)
            wait_for_more()
        finally:
            process.kill()
    return outcomes()


def test_transfers_are_whole_or_refused_while_nodes_restart(nodes, library):
    prefix = library.title.replace(" ", "-")
    command = [*library.transfers(), str(nodes.ports["redis", 1]), prefix]
    outcomes = outcomes_across_restarts(nodes, command, library.folder / "outcomes")

    client = nodes.client(3)
    snapshot = client.begin()
    debited, credited, notes = (
        {key.decode().split("/", 1)[1]: int(value) for key, value in zip(rows[::2], rows[1::2], strict=True)}
        for rows in (snapshot("RANGE", f"{kind}/{prefix}/", f"{kind}/{prefix}0", 10**6) for kind in ("a", "z", "note")))
    assert (debited, credited) == (dict.fromkeys(credited, -30), dict.fromkeys(debited, 30))
    committed = {name for name, outcome in outcomes.items() if outcome == "OK"}
    refused = {name for name, outcome in outcomes.items() if outcome.startswith(("NOTXN", "CONFLICT", "UNREACHABLE"))}
    assert committed <= credited.keys()
    assert not refused & credited.keys()
    assert outcomes.keys() <= notes.keys(), "an acknowledged plain SET is missing"
    held, pool = ({name for name in outcomes if f"/{way}/" in name} for way in ("held", "pool"))
    print(f"committed: {len(held & committed)} of {len(held)} held, {len(pool & committed)} of {len(pool)} by the pool")
    assert len(held & committed) > 0.75 * len(held)


@pytest.mark.parametrize("form", ["BEGIN", "TXN"])
@pytest.mark.parametrize("way", ["restart", "exception", "shared", "busy"])
def test_a_careless_program_loses_nothing_through_a_pool(run, need, nodes, balances, way, form):
    command = [debians_python(run, need), SCRIPTS / "pooled.py", str(nodes.ports["redis", 1]), way, form]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as program:
        said = program.stdout.readline()
        if said == "restart the node\n":
            restart(nodes, 1, signal.SIGTERM)
            said = program.communicate("\n", timeout=120)[0]
    assert program.returncode == 0
    pays = form == "TXN" and way in ("exception", "shared")
    assert said.startswith("paid" if pays else "refused: NOTXN" if form == "TXN" else "refused: ")
    assert (balances(), nodes.ask(2, "GET order")) == (ABSENT, "paid" if pays else "none")


def test_of_two_multis_at_least_one_sees_the_others_write(nodes):
    clients = {"a": nodes.client(1), "z": nodes.client(2)}
    for number in range(50):
        for mine, other in ("az", "za"):
            clients[mine].link.sendall(packed("MULTI") + packed("SET", f"{mine}{number}", 1)
                                       + packed("GET", f"{other}{number}") + packed("EXEC"))
        replies = [[client.read() for _ in range(4)][-1] for client in clients.values()]
        assert ["OK", b"1"] in replies


INCREMENTS = {
    "redis-py": """import redis
from redis.backoff import NoBackoff
from redis.retry import Retry
redis.Redis(host="127.0.0.1", port=6381, SETTINGS).incrby("alice", 1)""",
    "ioredis": """import Redis from "ioredis";
const client = new Redis(6381, "127.0.0.1", { SETTINGS }).on("error", () => {});
client.incrby("alice", 1).catch(() => {});
client.on("reconnecting", () => client.once("ready", () => client.ping().then(() => process.exit())));""",
    "node-redis": """import { createClient } from "redis";
const client = await createClient({ url: "redis://127.0.0.1:6381", SETTINGS }).on("error", () => {}).connect();
await client.incrBy("alice", 1).finally(() => client.close());""",
    "go-redis": """package main
import ("context"; "github.com/redis/go-redis/v9")
func main() {
    redis.NewClient(&redis.Options{Addr: "127.0.0.1:6381", SETTINGS}).IncrBy(context.Background(), "alice", 1)
}""",
}


def test_a_lost_reply_repeats_a_plain_write_as_the_manual_says(run, nodes, library):
    is_debians = library.title == "redis-py 4"
    if is_debians and run(library.program, "-c", "import redis; print(redis.VERSION[0])").stdout != "4\n":
        pytest.skip("this system's redis-py is not version 4")
    default, advice = re.search(rf"^\| {library.title} \| (.*) \| (.*) \|$", (ROOT / "docs/redis.md").read_text(),
                                re.M).groups()
    for settings, is_resent in (("", default.startswith("resends")), ("".join(re.findall("`(.*)`", advice)), False)):
        assert nodes.ask(2, "SET alice 0") == "OK"
        with losing_reply_to("INCRBY", nodes.ports["redis", 1]) as port:
            library.run_text(INCREMENTS[library.name].replace("SETTINGS", settings), port, status=None)
        assert nodes.ask(2, "GET alice") == ("2" if is_resent else "1")


# Each line of a script for the demo's prompt, and how its reply ends. A line with "!" has to fail.
PROMPT = [
    ("! commit", "type begin to start one"),
    ("! begin pesimistic", ""),
    ("! put k mistyped", "or rollback to go on without it"),
    ("begin", "OK"),
    ("put k first", "OK"),
    ("! begin", "a transaction is open already"),
    ("! query select count(*) from orders", "end this one first"),
    ("get k", "first"),
    ("! get k for update", ""),
    ("begin", "OK"),
    ("put k second", "OK"),
    ("b: get k", "(no such key)"),
    ("commit", "OK"),
    ("b: get k", "second"),
    ("begin", "OK"),
    *((f"put n{number:03} 1", "OK") for number in range(101)),
    ("scan n", "(more keys follow: scan from n100)"),
    ("scan n001", "n100 = 1"),
    *((f"kill {node}", "brings it back") for node in (1, 2, 3)),
    ("! commit", "or rollback to go on without it"),
    ("rollback", "OK"),
]


def test_the_demos_prompt_writes_nothing_outside_the_users_transaction(run, patina, tmp_path):
    (tmp_path / "script").write_text("".join(f"{line}\n" for line, _ in PROMPT))
    exchanges = run(patina, "demo", "--script", tmp_path / "script", timeout=120).stdout.split("patina> ")[1:]
    for exchange, (line, ending) in zip(exchanges, PROMPT, strict=True):
        assert exchange.startswith(f"{line}\n") and exchange.endswith(f"{ending}\n")
