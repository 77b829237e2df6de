# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Nodes of the program `patina` as processes on loopback."""

import contextlib
import functools
import socket
import subprocess
import time


def wait_until(condition, timeout_s=60):
    deadline = time.monotonic() + timeout_s
    while not condition():
        assert time.monotonic() < deadline, "waited in vain"
        time.sleep(0.1)


class ReplyError(Exception):
    pass


def packed(*words):
    words = [word if isinstance(word, bytes) else str(word).encode() for word in words]
    return b"*%d\r\n" % len(words) + b"".join(b"$%d\r\n%b\r\n" % (len(word), word) for word in words)


class Client:
    """One connection. An error reply raises ReplyError, and the connection's end raises ConnectionError."""

    def __init__(self, link):
        self.link, self.replies = link, link.makefile("rb")

    def __call__(self, *words):
        self.link.sendall(packed(*words))
        return self.read()

    def read(self):
        line = self.replies.readline()
        if not line:
            raise ConnectionError("the node has closed the connection")
        kind, text = line[:1], line[1:-2].decode(errors="replace")
        if kind == b"-":
            raise ReplyError(text)
        if kind in b"+:":
            return text if kind == b"+" else int(text)
        if text == "-1":
            return None
        return self.replies.read(int(text) + 2)[:-2] if kind == b"$" else [self.read() for _ in range(int(text))]

    def begin(self, *mode):
        """Begins a transaction, and returns a function that sends a command in it."""
        return functools.partial(self, "TXN", self("TXN", "BEGIN", *mode))

    def fill(self, rows):
        items = list(rows.items())
        for first in range(0, len(items), 2000):
            self("MSET", *(word for item in items[first:first + 2000] for word in item))

    def everything(self):
        rows, begin = {}, b""
        while page := self("RANGE", begin, "", 2000):
            rows.update(zip(page[::2], page[1::2], strict=True))
            begin = page[-2] + b"\0"
        return rows


class Nodes:
    def __init__(self, program, folder, count=3):
        self.program, self.folder, self.ids, self.running = program, folder, range(1, count + 1), {}
        with contextlib.ExitStack() as held:
            self.ports = {(kind, node): held.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1]
                          for kind in ("peer", "redis", "http") for node in self.ids}

    def __enter__(self):
        return self

    def __exit__(self, *_):
        for process in self.running.values():
            process.kill()
            process.wait()

    def address(self, kind, node):
        return f"127.0.0.1:{self.ports[kind, node]}"

    def command(self, node):
        return [self.program, "node", "--id", str(node), "--data", self.folder / f"d{node}",
                "--redis", self.address("redis", node), "--http", self.address("http", node),
                "--peers", ",".join(f"{each}={self.address('peer', each)}" for each in self.ids)]

    def launch(self, node, command, **options):
        self.running[node] = subprocess.Popen(command, cwd=self.folder, **options)
        wait_until(lambda: self.running[node].poll() is not None or self.ask(node, "PING"))
        assert self.running[node].poll() is None

    def start_all(self, *flags):
        for node in self.ids:
            self.launch(node, [*self.command(node), *flags])

    def stop(self, node):
        self.running[node].terminate()
        assert self.running[node].wait(60) == 0

    def connect(self, node, kind="redis"):
        return socket.create_connection(("127.0.0.1", self.ports[kind, node]), 120)

    def client(self, node):
        return Client(self.connect(node))

    def servers(self):
        return "--server=" + ",".join(self.address("redis", node) for node in self.ids)

    def page(self, node, path):
        with self.connect(node, "http") as link:
            link.sendall(f"GET {path} HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n".encode())
            head, body = link.makefile("rb").read().decode().split("\r\n\r\n", 1)
        assert head.startswith("HTTP/1.1 200")
        return body

    def metric(self, node, name):
        return sum(int(line.split()[-1]) for line in self.page(node, "/metrics").splitlines() if line.startswith(name))

    def health_status(self, node):
        with self.connect(node, "http") as link:
            link.sendall(b"GET /health HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n")
            return int(link.makefile().readline().split()[1])

    def ask(self, node, line):
        """Sends a command whose reply is not a list. Returns the reply's text, or None if the node is down."""
        with contextlib.suppress(ConnectionError), \
                socket.create_connection(("127.0.0.1", self.ports["redis", node]), 60) as link:
            link.sendall(line.encode() + b"\r\n")
            replies = link.makefile("rb")
            head = replies.readline().decode().strip()
            return replies.read(max(0, int(head[1:]))).decode() if head.startswith("$") else head[1:]
