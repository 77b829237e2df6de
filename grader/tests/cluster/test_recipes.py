# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""HAProxy works as docs/operations.md says, and the links of the store's manuals work in the package too.

The settings come from the page. PATINA_PROGRAM=FILE tests that program instead of the reference.
"""

import contextlib
import os
import re
import subprocess

import pytest
from course_files import ROOT, commands_of
from real_nodes import Nodes, wait_until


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
