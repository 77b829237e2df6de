# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Helpers for the tests of the browser games, such as starting the server of a game's page."""

import contextlib
import functools
import http.client
import http.server
import json
import os
import re
import subprocess
import threading

from course_files import ROOT

TARGET = "patina_03_solutions_on_solutions_app_step"
WORK = ROOT / "build/game-test"
BROWSERS = ["chromium", "firefox-esr"]


def reference_attacks():
    """Maps each level of Break Raft to the commands of the reference's attack."""
    text = re.sub(r"//.*", "", (ROOT / "solutions/03-raft/src/attacks.txt").read_text())
    return {level: [command.strip() for command in re.split(r"[;\n]", body) if command.strip()]
            for level, body in re.findall(r"raft_(\d)\(\) \{(.*?)\}", text, re.S)}


class Stepper:
    def __init__(self, port):
        self.port, self.url = port, f"http://127.0.0.1:{port}/"

    def send(self, path, body=None, timeout=20):
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.port, timeout=timeout)) as connection:
            connection.request("POST" if body else "GET", path, body, {"Content-Type": "application/json"})
            return connection.getresponse().read().decode()

    def view(self, request, timeout=20):
        return self.send("/view", json.dumps({"request": request}), timeout)

    def records(self, request, kind):
        return [record for record in json.loads(self.view(request))["records"] if record["t"] == kind]


@contextlib.contextmanager
def stepper(*command, course=ROOT):
    """Runs a command that serves the page, on a free port."""
    with subprocess.Popen([*command, "--port", "0"], cwd=course, env={**os.environ, "PATINA_ROOT": str(course)},
                          stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True) as process:
        try:
            address = next(filter(None, (re.search(r"127.0.0.1:(\d+)", line) for line in process.stdout)), None)
            assert address, "the command has ended without a page"
            yield Stepper(int(address[1]))
        finally:
            process.kill()


@contextlib.contextmanager
def served(folder):
    handler = functools.partial(http.server.SimpleHTTPRequestHandler, directory=folder)
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), handler) as server:
        threading.Thread(target=server.serve_forever).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}/"
        finally:
            server.shutdown()
