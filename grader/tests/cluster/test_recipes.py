# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The recipes for BEGIN in docs/transactions.md are safe, and the libraries retry as docs/redis.md says.
HAProxy works as docs/operations.md says, and the links of these pages work in the package too.

The code and the settings come from the pages. PATINA_PROGRAM=FILE tests that program instead of the reference.
"""

import contextlib
import os
import re
import select
import signal
import subprocess
import types

import pytest
from client_libraries import SCRIPTS, conda_forges_python, debians_python, npm_modules
from course_files import ROOT, commands_of
from lost_reply import losing_reply_to
from real_nodes import Nodes, wait_until

PAGE = "docs/transactions.md"
ABSENT, WHOLE = [100, 100], [70, 130]


@pytest.fixture(scope="module")
def nodes(patina, tmp_path_factory):
    with Nodes(patina, tmp_path_factory.mktemp("nodes")) as started:
        started.start_all()
        wait_until(lambda: started.ask(2, "SPLIT m") == "OK")
        yield started


@pytest.fixture(scope="module", params=["redis-py 4", "redis-py 7", "ioredis 6", "node-redis 6"])
def library(request, run, need, tmp_path_factory):
    """A client library. `title` names its row in the table of retries. Node.js looks for packages in `folder`."""
    title, name, folder = request.param, request.param.split()[0], tmp_path_factory.mktemp("recipe")
    if name == "redis-py":
        program = (debians_python if title == "redis-py 4" else conda_forges_python)(run, need)
        recipe, caller = folder / "recipe.py", SCRIPTS / "recipe_caller.py"
    else:
        (folder / "node_modules").symlink_to(npm_modules(run, need))
        program, recipe, caller = "node", folder / "recipe.mjs", SCRIPTS / "recipe_caller.js"
    recipe.write_text(commands_of(PAGE, name))
    return types.SimpleNamespace(title=title, name=name, folder=folder, program=program, recipe=recipe, caller=caller)


@pytest.fixture
def start_caller(library, nodes):
    """Yields a function that starts a client program (see recipe_caller.py). That function returns another one, which
    sends the program a line and returns its answer.
    """
    started = []

    def start(port=nodes.ports["redis", 1], settings=()):
        command = [library.program, library.caller, library.name, library.recipe, str(port), *settings]
        process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True,
                                   env={**os.environ, "NODE_PATH": str(library.folder / "node_modules")})
        started.append(process)

        def tell(line):
            print(line, file=process.stdin, flush=True)
            assert select.select([process.stdout], [], [], 120)[0], f"no answer to {line}"
            return process.stdout.readline().strip() or pytest.fail(f"the program has ended at {line}")

        return tell

    yield start
    for process in started:
        process.kill()
        process.communicate()


def open_accounts(nodes, suffix=""):
    """Opens two accounts in different regions. Returns the commands of a transfer between them, and a function that
    reads both balances.
    """
    source, target = f"alice{suffix}", f"zoe{suffix}"
    wait_until(lambda: nodes.ask(2, f"MSET {source} 100 {target} 100") == "OK")
    return [f"DECRBY {source} 30", f"INCRBY {target} 30"], lambda: [number(nodes, source), number(nodes, target)]


def number(nodes, key):
    return int(nodes.ask(2, f"GET {key}"))


def test_the_pages_transfer_commits(run, nodes, library):
    assert nodes.ask(2, "MSET alice 100 bob 100") == "OK"
    example = library.recipe.with_stem("example")
    transfer = commands_of(PAGE, f"{library.name}-transfer").replace("6381", str(nodes.ports["redis", 1]))
    example.write_text(library.recipe.read_text() + transfer)
    run(library.program, example, timeout=120)
    assert [number(nodes, "alice"), number(nodes, "bob")] == WHOLE


DEFEATING = {
    "redis-py": """
for settings in [{"connection_pool": redis.ConnectionPool(port=PORT)}, {"retry": None},
                 {"redis_connect_func": None}, {"single_connection_client": False}]:
    try:
        with transaction(port=PORT, **settings) as tx:
            tx.decrby("alice", 30)
    except TypeError:
        print("refused")
""",
    "node-redis": """
const { createClient } = await import("redis-4");
const client = createClient({ url: "redis://127.0.0.1:PORT" });
await transaction(client, (tx) => tx.decrBy("alice", 30)).catch((error) => console.log("refused", error.message));
""",
}


@pytest.mark.parametrize("library", ["redis-py 4", "redis-py 7", "node-redis 6"], indirect=True)
def test_a_recipe_refuses_what_would_defeat_it(run, nodes, library):
    assert nodes.ask(2, "SET alice 100") == "OK"
    example = library.recipe.with_stem("defeating")
    attempts = DEFEATING[library.name].replace("PORT", str(nodes.ports["redis", 1]))
    example.write_text(library.recipe.read_text() + attempts)
    assert "refused" in run(library.program, example, timeout=120).stdout
    assert number(nodes, "alice") == 100


@pytest.mark.parametrize("stop", [signal.SIGTERM, pytest.param(signal.SIGKILL, marks=pytest.mark.full)],
                         ids=lambda stop: stop.name)
def test_a_restart_at_any_step_leaves_nothing_of_a_transfer(nodes, start_caller, stop):
    """When the node restarts, three client programs are inside a transaction. They have done zero, one and two of the
    two steps of a transfer. A fourth program does not use the recipe, and shows the danger: only half of its transfer
    is applied.
    """
    programs = [(done, start_caller(), *open_accounts(nodes, done)) for done in range(3)]
    for done, tell, steps, _ in programs:
        assert tell("enter") == "OK"
        assert [tell(f"tx {step}") for step in steps[:done]] == ["70", "130"][:done]
    careless, (first, second), careless_balances = start_caller(), *open_accounts(nodes)
    assert [careless("shared BEGIN"), careless(f"shared {first}")] == ["OK", "70"]

    nodes.running[1].send_signal(stop)
    nodes.running[1].wait(60)
    nodes.launch(1, nodes.command(1))
    wait_until(lambda: nodes.ask(1, "SET is-back 1") == "OK")

    for done, tell, steps, balances in programs:
        for step in steps[done:] * 2:  # By the second attempt, the library knows of the lost connection.
            assert tell(f"tx {step}").startswith("error:")
        assert tell("leave").startswith("error:")
        assert balances() == ABSENT
        assert [tell("enter"), *(tell(f"tx {step}") for step in steps), tell("leave")] == ["OK", "70", "130", "OK"]
        assert balances() == WHOLE
    assert careless(f"shared {second}") == "130"
    assert careless_balances() == [100, 130]


def test_a_transfer_whose_commit_gets_no_reply_is_whole_and_not_repeated(nodes, start_caller):
    steps, balances = open_accounts(nodes)
    with losing_reply_to("COMMIT", nodes.ports["redis", 1]) as port:
        tell = start_caller(port)
        assert [tell("enter"), *(tell(f"tx {step}") for step in steps)] == ["OK", "70", "130"]
        assert tell("leave").startswith("error:")
    assert balances() == WHOLE


@pytest.mark.parametrize("mode", ["", " PESSIMISTIC"], ids=["plain", "pessimistic"])
def test_an_exception_undoes_the_transaction_and_no_other_write(nodes, start_caller, mode):
    (first, _), balances = open_accounts(nodes)
    assert nodes.ask(2, "MSET meanwhile 0 later 0") == "OK"
    tell = start_caller()
    assert [tell(f"enter{mode}"), tell(f"tx {first}")] == ["OK", "70"]
    assert tell("tx GET alice FOR UPDATE").startswith("error:") == (mode != " PESSIMISTIC")
    assert tell("shared SET meanwhile 1") == "OK"
    assert tell("throw") == "error: thrown"
    assert [tell("shared INCRBY later 1") for _ in range(3)] == ["1", "2", "3"]
    assert (balances(), number(nodes, "meanwhile"), number(nodes, "later")) == (ABSENT, 1, 3)
    assert tell(f"shared {first}") == "70", "the transaction still holds its lock"


def test_a_conflict_reaches_the_caller(nodes, start_caller):
    steps, balances = open_accounts(nodes)
    tell = start_caller()
    assert [tell("enter"), *(tell(f"tx {step}") for step in steps)] == ["OK", "70", "130"]
    assert tell("shared SET zoe 5") == "OK"
    assert tell("leave").startswith("error: CONFLICT")
    assert balances() == [100, 5]


def test_a_lost_reply_repeats_a_write_as_the_manual_says(run, nodes, library, start_caller):
    is_debians = library.title == "redis-py 4"
    if is_debians and run(library.program, "-c", "import redis; print(redis.VERSION[0])").stdout != "4\n":
        pytest.skip("this system's redis-py is not version 4")
    default, advice = re.search(rf"^\| {library.title} \| (.*) \| (.*) \|$", (ROOT / "docs/redis.md").read_text(),
                                re.M).groups()
    for settings, is_resent in (([], default.startswith("resends")), (re.findall("`(.*)`", advice), False)):
        assert nodes.ask(2, "SET counter 0") == "OK"
        with losing_reply_to("INCRBY", nodes.ports["redis", 1]) as port:
            answer = start_caller(port, settings)("shared INCRBY counter 1")
        assert (answer.startswith("error:"), number(nodes, "counter")) == ((False, 2) if is_resent else (True, 1))


@contextlib.contextmanager
def haproxy(program, nodes, backend):
    """Runs HAProxy with this backend for node 1, and gives a function that returns the result of its last check."""
    backend = backend.replace("6381", str(nodes.ports["redis", 1])).replace("8181", str(nodes.ports["http", 1]))
    (nodes.folder / "haproxy.cfg").write_text(
        "defaults\n  timeout connect 5s\n  timeout server 5s\n  option log-health-checks\n  log stdout local0\n"
        f"  default-server inter 200ms\n{backend}frontend unused\n  bind unix@{nodes.folder}/socket\n")
    log = nodes.folder / "haproxy.log"
    with log.open("w") as output:
        process = subprocess.Popen([program, "-db", "-f", "haproxy.cfg"], cwd=nodes.folder, stdout=output,
                                   stderr=output, env={**os.environ, "PASSWORD": "secret"})

    def last_check():
        assert process.poll() is None, log.read_text()
        return "".join(re.findall(r"Health check for server patina/node1 (\w+)", log.read_text())[-1:])

    try:
        yield last_check
    finally:
        process.kill()
        process.wait()


@pytest.mark.parametrize("blocks", ["http", "http host", "tls"])
def test_haproxy_keeps_a_node_only_while_it_has_a_quorum(patina, run, need, tmp_path, blocks):
    program = need("haproxy", "/usr/sbin/haproxy")
    backend = "".join(commands_of("docs/operations.md", f"haproxy-{name}") for name in blocks.split())
    if blocks == "tls":
        if "OpenSSL" in run(patina, "certify", tmp_path, status=None).stderr:
            pytest.skip("the program was built without OpenSSL")
        (tmp_path / "password").write_text("secret\n")
        run("sh", "-c", "cat client.pem client.key >both.pem", cwd=tmp_path)
    with Nodes(patina, tmp_path, 2) as pair:
        for node in pair.ids:
            guards = f"--cert node{node}.pem --key node{node}.key --authority authority.pem --password-file password"
            command = [*pair.command(node), *guards.split() * (blocks == "tls")]
            pair.running[node] = subprocess.Popen(command, cwd=tmp_path)
        with haproxy(program, pair, backend) as last_check:
            wait_until(lambda: last_check() == "succeeded")
            pair.running[2].kill()
            wait_until(lambda: last_check() == "failed")


def test_the_packages_manual_links_only_to_its_own_pages(run, tmp_path):
    run("cmake", f"-DFOLDER={tmp_path}", "-P", ROOT / "grader/cmake/packages_manual.cmake")
    text = "".join(page.read_text() for page in tmp_path.iterdir())
    linked = set(re.findall(r"\]\((?!https:)([^)#]+)", text))
    assert linked == {page.name for page in tmp_path.iterdir()} >= {"operations.md", "redis.md", "transactions.md"}
    elsewhere = re.findall(r"\(`([^`#]+)[^`]*` in the course\)", text)
    assert elsewhere and all((ROOT / path).exists() for path in elsewhere)
