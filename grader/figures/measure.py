# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Runs the benchmarks for docs/benchmarks.md. part(name) measures one section of that page, and returns a result that
can be stored as JSON."""

import json
import os
import platform
import re
import shutil
import subprocess
import textwrap
import time
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
WORK = ROOT / "build/figures"
LABS = sorted(rows.parts[-3][:2] for rows in ROOT.glob("labs/*/bench/rows.json"))
TOOLS = ["libbenchmark-dev", "gnuplot-nox", "bubblewrap", "libarchive-tools", "python3-pytest"]

Result = dict[str, Any]


class NotMeasured(Exception):
    pass


def output(*command: str | Path, may_fail: bool = False) -> str:
    """Runs a command and returns its output. With `may_fail`, exit code 1 is accepted, because a benchmark exits with 1
    if it misses a goal."""
    done = subprocess.run(command, cwd=ROOT, stdout=subprocess.PIPE, text=True, env={**os.environ, "LC_ALL": "C.UTF-8"})
    if done.returncode not in ((0, 1) if may_fail else (0,)):
        raise NotMeasured(f"{done.stdout[-2000:]}{' '.join(map(str, command))} has failed.")
    return done.stdout


def peer_versions() -> list[str]:
    peers = json.loads((ROOT / "grader/peers/peers.json").read_text())["peers"]
    packages = {peer["side"]: peer["packages"]["apt-get"].split() for peer in peers if "packages" in peer}
    packages |= {"SQLite": ["libsqlite3-dev"], "relacy": ["relacy-dev"]}
    listed = output("dpkg-query", "-Wf", r"${db:Status-Status} ${Package} ${source:Upstream-Version}\n")
    installed = dict(re.findall(r"(?m)^installed (\S+) ([^+~\s]+)", listed))
    if missing := sorted(set(TOOLS).union(*packages.values()) - installed.keys()):
        raise NotMeasured(f"Packages are missing. Type: sudo apt-get install --no-remove {' '.join(missing)}")
    versions = {side: installed[names[0]] for side, names in packages.items()}
    for peer in peers:
        if "program" in peer:  # Ask the program in PATH, which may be newer than the installed package.
            versions[peer["side"]] = re.findall(r"\d[\d.]+", output(peer["program"], "--version"))[0]
    return [f"{side} {version}" for side, version in versions.items()]


def processor() -> str:
    return str(re.findall(r"Model name: +(.*)", output("lscpu"))[0])


def machine() -> str:
    tools = {"Patina": "./grade --version", "GCC": "g++ -dumpfullversion", "Rust": "rustc -V", "Go": "go version"}
    versions = [name + " " + re.findall(r"\d[\d.]+", output(*command.split()))[0] for name, command in tools.items()]
    text = (f"The machine has {len(os.sched_getaffinity(0))} cores of an {processor()}, and runs "
            f"{platform.freedesktop_os_release()['PRETTY_NAME']}. Versions: {', '.join(versions + peer_versions())}.")
    return textwrap.fill(text, 120) + "\n"


def bench(*words: str) -> Result:
    result: Result = json.loads(output("./grade", "bench", *words, "--format", "json", may_fail=True))
    problems = [f"{side['side']}: {side['detail']}" for side in result.get("absent", [])]
    problems += [f"{row['id']} was not measured." for row in result.get("rows", [])
                 if not all(side["measured"] for side in (row, *row["peers"]))]
    problems += [wait["error"] for wait in result.get("tasks", []) + result.get("first", []) if wait["error"]]
    if problems:
        raise NotMeasured("\n".join(problems))
    return result


def waits() -> Result:
    tasks = [task for lab in sorted(ROOT.glob("labs/*/lab.json")) for task in json.loads(lab.read_text())["tasks"]]
    edits = bench("waits", *(task["id"] for task in tasks if task["kind"] == "core"))
    firsts = bench("waits", "--first")
    return edits | {"first": firsts["first"], "goals": edits["goals"] + firsts["goals"], "versions": versions()}


def versions() -> str:
    return f"{output('./grade', '--version').strip()} and GCC {output('g++', '-dumpfullversion').strip()}"


def explorer() -> Result:
    """Compares our explorer with relacy. For each test and each of the two programs, it measures the speed of the
    random search five times (in millions of runs a second), and counts the runs of an exhaustive search."""
    programs = ("explorer_bench", "relacy_bench")
    output("cmake", "--preset", "grader")  # looks for relacy again
    output("cmake", "--build", "build/grader", "--target", *programs)
    line = re.compile(r"(?m)^(.*?) +(random|depth first) +weak +(\d+) executions +([\d.]+) M/s")
    tests: Result = {}
    for program in programs * 5:
        for test, search, runs, speed in line.findall(output(f"build/grader/{program}")):
            side = tests.setdefault(test, {}).setdefault(program, {"speeds": []})
            if search == "random":
                side["speeds"].append(float(speed))
            else:
                side["runs"] = int(runs)
    return tests


def judge(lab: str) -> float:
    """Returns the seconds that judging the reference takes. A unique line is added to each header first, so that no
    build cache can help."""
    submission = WORK / "submission"
    shutil.rmtree(submission, ignore_errors=True)
    shutil.copytree(next(ROOT.glob(f"solutions/{lab}-*/src")), submission)
    command = ("./grade", "run", lab, "--mode", "judge", "--submission", submission)
    output(*command)  # a first, untimed run builds the code that the course provides
    for file in submission.rglob("*.hpp"):
        file.write_text(f"{file.read_text()}static_assert({time.time_ns()} > 0);\n")
    began = time.monotonic()
    output(*command, "--jobs", "1")
    return time.monotonic() - began


def room() -> Result:
    printed = output("env", "PATINA_MINUTES=2", "sh", "grader/tests/pytest.sh", "-s", "workshop/load.py")
    median, p99 = re.findall(r"([\d.]+) s \((?:median|p99)\)", printed)
    return {"median": median, "p99": p99, "kib": int(re.findall(r"each minute:.* (\d+)", printed)[0])}


def part(name: str) -> Result:
    if name in LABS:
        return bench(name, "--peers")
    if name == "waits":
        return waits()
    if name == "judge":
        return {"labs": {lab: judge(lab) for lab in LABS}, "versions": versions(),
                "processors": len(os.sched_getaffinity(0)), "processor": processor()}
    return explorer() if name == "explorer" else room()
