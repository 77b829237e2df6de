# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Correct code keeps its points when the grader, or the whole machine, is paused for longer than a test's time limit.
"""

import contextlib
import json
import os
import random
import shutil
import signal
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

PAUSE_S = 12
RUNS = 50
# Plain tests, and those that use real threads, deadlines and epoll.
SELECTIONS = [["1a.01", "1a.02", "1a.03", "1a.08"], ["2d.04", "2d.09", "2d.14", "2d.27"], ["2i.14"],
              ["2l.07", "2l.09", "2l.15"], ["2h.14", "2h.22", "2g.08"]]


def descendants(pid):
    found = []
    with contextlib.suppress(OSError):
        for file in Path(f"/proc/{pid}/task").glob("*/children"):
            for child in map(int, file.read_text().split()):
                found += [child, *descendants(child)]
    return found


def is_test_program(pid):
    with contextlib.suppress(OSError):
        return b"--channel=" in Path(f"/proc/{pid}/cmdline").read_bytes()
    return False


def send(pids, number):
    for pid in pids:
        with contextlib.suppress(ProcessLookupError):
            os.kill(pid, number)


def run_with_pause(words, folder, is_whole_machine, delay_s=0):
    """Pauses the command while a test runs. Returns the command's exit code, or None if it ended before the pause."""
    with subprocess.Popen(words, cwd=folder, start_new_session=True, stdin=subprocess.DEVNULL,
                          stdout=subprocess.DEVNULL) as grader:
        while not any(map(is_test_program, descendants(grader.pid))):
            if grader.poll() is not None:
                assert grader.returncode == 0
                return None
            time.sleep(0.003)
        time.sleep(delay_s)
        # Ctrl-Z stops only the grader's process group. The tests are not in that group, so they keep running.
        stopped = [-grader.pid] + (descendants(grader.pid) if is_whole_machine else [])
        send(stopped, signal.SIGSTOP)
        time.sleep(PAUSE_S)
        send(stopped, signal.SIGCONT)
        return grader.wait()


def test_paused_runs_lose_no_point(root, run, tmp_path, record_property):
    command = [root / "build/grader/grader", "run", "--tree", "solutions", "--format", "json"]
    for tests in SELECTIONS:
        run(*command, *tests, cwd=root)

    def failures_of_run(number):
        report = tmp_path / f"{number}.json"
        words = [*command, *SELECTIONS[number % len(SELECTIONS)], "--out", report]
        delay_s = random.Random(number).uniform(0, 0.005)
        assert any(run_with_pause(words, root, number % 2 == 0, delay_s) is not None for _ in range(20))
        tasks = [task for lab in json.loads(report.read_text())["labs"] for task in lab["tasks"]]
        return [(test["id"], test["verdict"]) for task in tasks for test in task["tests"] if test["verdict"] != "PASS"]

    with ThreadPoolExecutor(10) as pool:
        assert sum(pool.map(failures_of_run, range(RUNS)), []) == []
    record_property("runs", RUNS)


def test_a_paused_judge_gives_full_points(root, run, tmp_path):
    if run("sh", "-c", "bwrap --unshare-user --ro-bind / / true", status=None).returncode != 0:
        pytest.skip("this machine can't make a sandbox")
    shutil.copytree(root / "solutions/01-ownership", tmp_path / "labs/01-ownership")
    words = [root / "build/grader/grader", "run", "1a", "--mode", "judge", "--submission", tmp_path]
    for is_whole_machine in (False, True):
        assert run_with_pause(words, root, is_whole_machine) == 0
