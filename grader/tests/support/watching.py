# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Runs ./grade watch in a pseudo-terminal, and reads its output one screen at a time."""

import fcntl
import os
import pty
import re
import select
import signal
import sqlite3
import struct
import subprocess
import termios
import time
from pathlib import Path

import pytest
from course_files import ROOT

CLEAR = "\033[H\033[2J"
KEYS = "q quit\r\n"
PREVIEW = "This is a preview"
PATIENCE_S = 900
# GCC takes minutes to compile this code.
SLOW_TO_COMPILE = """
constexpr long count_up(long to) { long sum = 0; for (long i = 0; i < to; ++i) sum += i; return sum; }
template <long N> struct Slow { static_assert(count_up(200'000 + N) > 0); };
""" + "".join(f"template struct Slow<{number}>;\n" for number in range(2000))


def compiled_units(course):
    log = course / "build/plain/store/times.log"
    return log.read_text().splitlines() if log.exists() else []


def recorded(course):
    with sqlite3.connect(course / ".grader/progress.sqlite3") as progress:
        return "\n".join(progress.iterdump())


def until(condition):
    deadline = time.monotonic() + PATIENCE_S
    while not (found := condition()):
        assert time.monotonic() < deadline
        time.sleep(0.01)
    return found


class Watching:
    def __init__(self, course, *words):
        self.terminal, inside = pty.openpty()
        fcntl.ioctl(inside, termios.TIOCSWINSZ, struct.pack("4H", 40, 100, 0, 0))
        self.process = subprocess.Popen(
            ["setsid", "--ctty", ROOT / "build/grader/grader", "watch", *words], cwd=course, stdin=inside,
            stdout=inside, stderr=inside,
            env=os.environ | {"TERM": "xterm", "NO_COLOR": "1", "PATINA_ROOT": str(course)})
        os.close(inside)
        self.unread = b""

    def __enter__(self):
        return self

    def __exit__(self, *_):
        if self.process.poll() is None:
            os.killpg(self.process.pid, signal.SIGINT)
        self.process.wait()
        os.close(self.terminal)

    def press(self, keys):
        os.write(self.terminal, keys.encode())

    def await_text(self, text):
        while text.encode() not in self.unread:
            if not select.select([self.terminal], [], [], PATIENCE_S)[0]:
                pytest.fail(f"no {text!r} after:\n{self.unread.decode()}")
            self.unread += os.read(self.terminal, 65536)

    def screen(self):
        """The next complete screen. A screen ends with the line that lists the keys."""
        self.await_text(KEYS)
        printed, self.unread = self.unread.split(KEYS.encode(), 1)
        return printed.decode().split(CLEAR)[-1].replace("\r", "")

    def screen_with(self, pattern):
        while not re.search(pattern, screen := self.screen()):
            pass
        return screen

    def whole_screen(self):
        """The next screen that is not a preview."""
        return self.screen_with(rf"(?s)\A(?!.*{PREVIEW})")

    def processes(self):
        """Maps the id of each process in the session of `watch` to its name."""
        found = {}
        for file in Path("/proc").glob("[0-9]*/stat"):
            try:
                name, rest = file.read_text().split("(", 1)[1].rsplit(")", 1)
            except OSError:
                continue
            state, _, _, session = rest.split()[:4]
            if int(session) == self.process.pid and state != "Z":
                found[int(file.parent.name)] = name
        return found

    def compilers(self):
        return {process for process, name in self.processes().items() if name.startswith(("cc1plus", "clang"))}

    def await_idle(self):
        """Returns once `watch` has had no child process for two seconds."""
        busy_at = time.monotonic()
        while time.monotonic() < busy_at + 2:
            if len(self.processes()) > 1:
                busy_at = time.monotonic()
            time.sleep(0.02)
