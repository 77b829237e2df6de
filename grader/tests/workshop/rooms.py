# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""A room on loopback, and its guests. conftest.py builds the programs that these tests start."""
import contextlib
import http.client
import itertools
import json
import os
import pathlib
import random
import re
import shutil
import socket
import subprocess
import tempfile
import time
import unittest

from course_files import ROOT

WORK = ROOT / "build/workshop-test"
PROGRAM = ROOT / "build/grader/bin/workshop"
addresses = (f"127.0.{1 + n // 250}.{1 + n % 250}" for n in itertools.count())


def until(condition, seconds=30):
    end = time.monotonic() + seconds
    while not (found := condition()):
        assert time.monotonic() < end, "what the test waits for has not come"
        time.sleep(0.02)
    return found


def port_for_restarts():
    """A free port whose successor, for the host's controls, is free too.

    Both lie below the ephemeral range, so no outgoing connection takes one while the room is down.
    """
    for port in random.sample(range(20000, 30000, 2), 100):
        with contextlib.suppress(OSError):
            for each in (port, port + 1):
                socket.create_server(("127.0.0.1", each)).close()
            return port
    raise AssertionError("no two adjacent ports are free")


class Caller:
    """One laptop, with an address of its own."""

    def __init__(self, port, token=""):
        self.port, self.token, self.address = port, token, next(addresses)
        self.connection, self.used = None, 0

    def send(self, path, body, headers=None):
        if time.monotonic() - self.used > 5:  # the room closes idle connections
            self.connection = None
        self.used = time.monotonic()
        self.connection = self.connection or http.client.HTTPConnection(
            "127.0.0.1", self.port, timeout=10, source_address=(self.address, 0))
        own = {"Content-Type": "application/json", "Authorization": "Bearer " + self.token}
        self.connection.request("POST", path, body if isinstance(body, bytes) else json.dumps(body),
                                own | (headers or {}))
        response = self.connection.getresponse()
        return response.status, response.read().decode()

    def ask(self, path, **body):
        status, text = self.send(path, body)
        assert status == 200, text
        return json.loads(text)


class RoomTest(unittest.TestCase):
    def folder(self):
        """A course folder with a .grader of its own."""
        folder = pathlib.Path(tempfile.mkdtemp(dir=WORK))
        self.addCleanup(shutil.rmtree, folder, ignore_errors=True)
        for name in ("grade", "labs", "grader", "build"):
            (folder / name).symlink_to(ROOT / name)
        return folder

    def folder_with_export(self, script="exit 1"):
        """A host's folder whose ./grade is this script, so that lab 02's room compiles no game."""
        folder = self.folder()
        for name in ("grade", "build"):
            (folder / name).unlink()
        (folder / "grade").write_text(script)
        return folder

    def start(self, folder, *words):
        log = tempfile.NamedTemporaryFile("r", dir=WORK)
        with open(log.name, "a") as output:
            process = subprocess.Popen([PROGRAM, *map(str, words)], cwd=folder, stdout=output, stderr=output,
                                       env=os.environ | {"PATINA_ROOT": str(folder)})
        process.printed = lambda: pathlib.Path(log.name).read_text()
        for cleanup in (log.close, process.wait, process.kill):
            self.addCleanup(cleanup)
        return process

    def command(self, folder, *words):
        process = self.start(folder, *words)
        return process.wait(30), process.printed()

    def open_room(self, *words, port=0):
        self.home = getattr(self, "home", None) or self.folder()
        self.room = self.start(self.home, "room", "--listen", "127.0.0.1", "--port", port, *words,
                               *([] if "--tick" in words else ["--tick", 40]))
        found = until(self.room_addresses)
        self.host, self.port, self.code = Caller(int(found[1])), int(found[2]), found[3]

    def room_addresses(self):
        assert self.room.poll() is None, self.room.printed()
        return re.search(r"127.0.0.1:(\d+)\n.*\n.* 127.0.0.1:(\d+) (\w+) ", self.room.printed())

    def reopen_room(self, *words):
        self.room.kill()
        self.room.wait()
        self.open_room(*words)

    def board(self):
        return self.host.ask("/board")

    def guest(self, name):
        caller = Caller(self.port)
        caller.token = caller.ask("/join", code=self.code, name=name)["token"]
        return caller

    def join(self, folder, name):
        code, printed = self.command(folder, "join", f"127.0.0.1:{self.port}", self.code.lower(), "--name", name)
        self.assertEqual(code, 0, printed)
        self.assertIn("never your code", printed)
        self.addCleanup(shutil.rmtree, folder / ".grader/guest", ignore_errors=True)  # ends its delivery
        return folder


class FinaleTest(RoomTest):
    def node(self, name, program):
        return self.start(self.join(self.folder(), name), "join", "--node", "--program", program)

    def deal(self, count):
        until(lambda: self.board()["finale"]["waiting"] == count)
        self.host.ask("/deal")

    def nodes(self):
        return self.board()["finale"]["clusters"][0]["nodes"]

    def leader(self, after_term=0):
        leaders = [node for node in self.nodes() if node["role"] == "leader" and node["term"] > after_term]
        return max(leaders, key=lambda node: node["term"], default=None)

    def is_united(self):
        nodes = [node for node in self.nodes() if node["role"] != "down"]
        return len({node["term"] for node in nodes}) == 1 and [node["role"] for node in nodes].count("leader") == 1


def page(url, *flags):
    """The page's DOM, after its scripts have run for a second."""
    with tempfile.TemporaryDirectory() as profile:
        return subprocess.run(
            ["chromium", "--headless", "--no-sandbox", "--disable-gpu", "--no-proxy-server",
             "--disable-background-networking", "--disable-component-update",
             "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1", "--user-data-dir=" + profile,
             "--virtual-time-budget=1000", "--dump-dom", *flags, url],
            capture_output=True, text=True, timeout=120, check=True).stdout
