# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""A laptop with a real container engine, on which tests type commands. mac.sh makes the one that the stages use."""

import contextlib
import fcntl
import os
import pty
import re
import select
import shutil
import signal
import struct
import subprocess
import termios
import time
from pathlib import Path

import pytest
from course_files import ROOT, edit
from sampling import CHECKED_COMMIT
from watching import PATIENCE_S

MAC = ROOT / "grader/tests/podman/mac.sh"
ENDING_S = 90
CLONE = "My Courses/patina"
TEACHERS_CLONE = "Teaching/patina"  # a clone with assignments refuses to make the folder for an evening
CONTAINER_FILES = ["grade", "Containerfile", "grader/cmake/container*", "grader/cmake/environment.yml",
                   "grader/cmake/examine.sh", "grader/tests/podman"]
COURSE_FOLDERS = (".ci", ".devcontainer", ".github", ".vscode", "docs", "grader", "labs", "solutions")


def has_changed():
    compare = ["git", "diff", "--quiet", CHECKED_COMMIT, "--", *CONTAINER_FILES]
    return not shutil.which("git") or subprocess.run(compare, cwd=ROOT, capture_output=True).returncode != 0


# CI runs a test with this mark only while the container's files differ from CHECKED_COMMIT.
in_ci_after_a_change = [] if has_changed() else [pytest.mark.full]


class Terminal:
    def __init__(self, words):
        self.screen, inside = pty.openpty()
        fcntl.ioctl(inside, termios.TIOCSWINSZ, struct.pack("4H", 50, 200, 0, 0))
        self.process = subprocess.Popen(["setsid", "--ctty", *words], stdin=inside, stdout=inside, stderr=inside)
        os.close(inside)
        self.unread = b""

    def press(self, keys):
        os.write(self.screen, keys.encode())

    def expect(self, pattern):
        """Reads until the pattern appears, and returns its match."""
        deadline = time.monotonic() + PATIENCE_S
        while not (found := re.search(pattern, text := self.unread.decode(errors="ignore"))):
            assert select.select([self.screen], [], [], max(0, deadline - time.monotonic()))[0], text
            try:
                self.unread += os.read(self.screen, 65536)
            except OSError:
                pytest.fail(f"the command has ended without {pattern}:\n{text}")
        self.unread = text[found.end():].encode()
        return found

    def kill_client(self):
        """Kills the engine's client, and the script that has started it. A hangup may end both before the client has
        forwarded the signal, but only if it wins a race.
        """
        def words(process):
            return Path(f"/proc/{process}/cmdline").read_text().split("\0")

        chain = [self.process.pid]
        while "--tty" not in words(chain[-1]):
            chain.append(int(Path(f"/proc/{chain[-1]}/task/{chain[-1]}/children").read_text().split()[-1]))
        for process in [one for one in chain if one == chain[-1] or "container.sh" in " ".join(words(one))]:
            with contextlib.suppress(ProcessLookupError):
                os.kill(process, signal.SIGKILL)

    def close(self):
        """Closes the window."""
        os.close(self.screen)
        self.process.wait(timeout=ENDING_S)


class RealLaptop:
    """`home` is the user's home as the tests see it. `online` and `offline` begin a command of the user."""

    def __init__(self, run, home, online, offline):
        self.run, self.home, self.online, self.offline = run, home, online, offline

    def words(self, line, folder, network=False):
        return [*(self.online if network else self.offline), "bash", "-ec", f'cd ~/"{folder}"\n{line}']

    def type(self, line, folder=CLONE, network=False, **options):
        __tracebackhide__ = True
        return self.run(*self.words(line, folder, network), **options)

    @contextlib.contextmanager
    def terminal(self, line, folder=CLONE):
        """Types the line in a window. Afterwards closes the window, and checks that its container ends."""
        before = self.containers()
        terminal = Terminal(self.words(line, folder))
        try:
            yield terminal
        finally:
            terminal.close()
        deadline = time.monotonic() + ENDING_S
        while left := self.containers() - before:
            assert time.monotonic() < deadline, f"a container has outlived its terminal: {left}"
            time.sleep(0.2)

    def containers(self):
        """The containers of commands. A guest's verdicts are delivered by one that has no such name."""
        return set(self.type("$PATINA_ENGINE ps --all --filter name=patina- --format '{{.Names}}'", "").stdout.split())

    def get(self, address):
        fetch = "import sys, urllib.request; print(urllib.request.urlopen(sys.argv[1], timeout=60).read().decode())"
        return self.type(f"python3 -c '{fetch}' '{address}'", "").stdout

    def compilations(self):
        """How often a compiler has run because the shared cache, and the image, lacked its output."""
        counters = self.type("$PATINA_ENGINE run --rm --volume=patina-cache:/cache patina ccache -d /cache "
                             "--print-stats", "").stdout
        return int(re.search(r"(?m)^cache_miss\s+(\d+)", counters)[1])

    def clone_course(self, says_linux=False):
        """Commits the course's files as they are now to a new repository, and clones that."""
        source = self.home / "upstream"
        source.mkdir()
        for entry in ROOT.iterdir():
            if entry.name in COURSE_FOLDERS:
                shutil.copytree(entry, source / entry.name)
            elif entry.is_file() and entry.name != ".git":
                shutil.copy(entry, source)
        if says_linux:  # then ./grade has to take the branch of a Mac anyway
            edit(source / "grade", r"^  Linux \| ", "  ")
        self.run("chown", "-R", f"--reference={self.home}", source)
        self.type("git config --global user.name 'Ada Learner'; git config --global user.email ada@example.org\n"
                  "git init --quiet --initial-branch=main; git add --all; git commit --quiet --message=Course\n"
                  f"git clone --quiet ~/upstream ~/'{CLONE}'", "upstream")

    def forget_folders(self):
        """Removes all but the images and the shared cache, which make a later run faster."""
        self.type("podman rm --all --force --time=0; podman untag patina || :\n"
                  "podman volume ls --quiet | grep -vx patina-cache | xargs -r podman volume rm\n"
                  "rm -rf ./* .gitconfig", "")


@contextlib.contextmanager
def booted_mac(run, folder):
    """The laptop that keeps its files in `folder`. Skips the test if this machine cannot make it."""
    if os.geteuid() != 0:
        pytest.skip("only root can make the laptop's namespaces and its user")
    if not shutil.which("podman"):
        pytest.skip("there is no podman here")
    folder.mkdir(parents=True, exist_ok=True)
    with (folder / "lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)  # stages run side by side
        with subprocess.Popen(["sh", MAC, folder, "boot"], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, text=True) as machine:
            if (said := machine.stdout.readline().strip()) != "ready":
                pytest.skip(f"the laptop's namespaces cannot be made here: {said}")
            laptop = RealLaptop(run, folder / "learner", *(["sh", MAC, folder, way] for way in ("online", "offline")))
            require_podman(laptop, "podman info")
            yield laptop


def require_podman(laptop, line):
    if (tried := laptop.type(line, "", status=None)).returncode != 0:
        pytest.skip(f"a rootless Podman cannot run here: {tried.stderr.strip().splitlines()[-1]}")
