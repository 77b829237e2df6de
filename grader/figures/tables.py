# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Writes results as Markdown. It leaves out no row and no peer."""

import statistics
from collections.abc import Callable

from measure import Result

GROWTH = {
    "first_set_us": "CPU time of an early SET (the first 200,000), µs",
    "set_growth": "CPU time of a late SET (the last 400,000), divided by an early one's",
    "key_bytes": "bytes that a node writes for a late SET",
    "memory_mib": "a node's peak resident memory, MiB",
}
FIRST_BUILDS = {"lab-03": "the tests of lab 03's workshop", "demo": "`./grade demo`", "kv": "`./grade play 04 kv`"}


def number(value: float) -> str:
    """Three significant digits, or two below 1."""
    if 0.1 <= value < 1:
        return f"{value:.2f}"
    text = f"{value:#.{3 if value >= 1 else 2}g}"
    return f"{float(text):,.0f}" if float(text) >= 100 else text


def duration(ns: float) -> str:
    for unit, size in (("ms", 1e6), ("µs", 1e3)):
        if ns >= size:
            return f"{number(ns / size)} {unit}"
    return f"{number(ns)} ns"


def spread(quartiles: list[float]) -> str:
    low, median, high = map(number, quartiles)
    return median if low == high else f"{median} ({low}–{high})"


def table(heads: list[str], rows: list[list[str]]) -> str:
    head, *body = (f"| {' | '.join(cells)} |\n" for cells in (heads, *rows))
    return head + "|---" * len(heads) + "|\n" + "".join(body)


def ratio(peer: Result) -> str:
    text = f"{peer['side']}: {spread(peer['ratio'])}"
    return f"**{text}**" if round(peer["ratio"][1], 2) > 1 else text


def counts(row: Result, name: str, peers: list[str]) -> list[str]:
    """A cell for our figure, and one for each of these peers."""
    theirs = {peer["side"]: peer["counts"].get(name) for peer in row["peers"]}
    return ["" if value is None else number(value) for value in (row["counts"][name], *map(theirs.get, peers))]


def lab(result: Result) -> str:
    rows = []
    for row in result["rows"]:
        rounds = "" if row["rounds"] == result["pairs"] else f" (n={row['rounds']})"
        ours = duration(row["ns"][1]) + (" wall" if row["time"] == "wall" else "")
        rows.append([row["title"] + rounds, ours, ", ".join(map(ratio, row["peers"]))])
    return table([f"Operation (n={result['pairs']})", "Our time", "Ratio to"], rows)


def cluster(result: Result) -> str:
    peers = ["etcd", "redis"]
    loads = [[row["title"], *counts(row, "a_second", peers), *counts(row, "p99_ms", peers)]
             for row in result["rows"] if "a_second" in row["counts"]]
    failed = sum(row["counts"].get("failed", 0) for row in result["rows"])
    growth = next(row for row in result["rows"] if row["id"] == "growth")
    return "\n".join([
        lab(result),
        f"These are the throughput and latency of the same runs. {failed:.0f} of our commands failed.\n",
        table(["Operation", "Our ops/s", "etcd's", "Redis'", "Our p99, ms", "etcd's", "Redis'"], loads),
        table(["During 2 million SETs", "Ours"],
              [[text, *counts(growth, name, [])] for name, text in GROWTH.items()]),
    ])


def explorer(tests: Result) -> str:
    rows = []
    for test, sides in tests.items():
        speeds = [spread(statistics.quantiles(side["speeds"], method="inclusive")) for side in sides.values()]
        rows.append([test, *speeds, *(f"{side['runs']:,}" for side in sides.values())])
    heads = ["Test (n=5)", "Our random runs, million/s", "relacy's", "Runs in our complete search", "In relacy's"]
    return table(heads, rows)


def waits(result: Result) -> str:
    kinds = {"first_run": "first run", "one_test": "one test, after an edit", "whole_task": "whole task, after an edit"}
    rows = []
    for kind, text in kinds.items():
        seconds = [(task[kind]["wall_s"], task["id"]) for task in result["tasks"]]
        median = statistics.median_low(wait for wait, _ in seconds)
        slowest, task = max(seconds)
        rows.append([text, f"{median:.1f} s", f"{slowest:.1f} s ({task})"])
    firsts = [[FIRST_BUILDS[first["id"]], *(f"{first['wait'][clock]:.0f} s" for clock in ("wall_s", "cpu_s"))]
              for first in result["first"]]
    return table(["Wait", "Median task", "Slowest"], rows) + "\n" + table(["First build", "Wall", "CPU"], firsts)


def judge(labs: Result) -> str:
    return table(["Lab", *labs], [["seconds (n=1)", *(f"{seconds:.0f}" for seconds in labs.values())]])


def room(result: Result) -> str:
    cells = [f"{result['median']} s", f"{result['p99']} s", f"{result['kib'] / 1024:.1f} MiB"]
    return table(["The board's lag, median", "p99", "Resident memory"], [cells])


def section(part: str, result: Result) -> str:
    writers: dict[str, Callable[[Result], str]] = {
        "05": cluster, "explorer": explorer, "waits": waits, "judge": judge, "room": room}
    return writers.get(part, lab)(result)
