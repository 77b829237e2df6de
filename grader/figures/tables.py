# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Formats the benchmark results as Markdown tables. Every measured row and every peer (another implementation that we
compare with) is included."""

import statistics
from collections.abc import Callable

from measure import Result

GROWTH = {
    "first_set_us": "CPU time of an early SET (the first 200,000), µs",
    "set_growth": "CPU time of a late SET (the last 400,000), divided by an early one's",
    "key_bytes": "bytes that a node writes for a late SET",
    "memory_mib": "a node's peak resident memory, MiB",
}
WAITS = {
    "watch": ("`watch`: from a wrong edit to its verdict", "watch", "wrong_edit_s"),
    "next": ("`watch`: from a fix to the next failure", "watch", "next_failure_s"),
    "typo": ("`watch`: from a typo to the compiler's error", "watch", "typo_s"),
    "test": ("`run`: one test, after an edit", "one_test", "wall_s"),
    "task": ("`run`: the whole task, after an edit", "whole_task", "wall_s"),
    "first": ("`run`: the task's first run", "first_run", "wall_s"),
}
FIRST_BUILDS = {"lab-03": "the tests of lab 03's workshop", "demo": "`./grade demo`", "kv": "`./grade play 04 kv`"}


def number(value: float) -> str:
    """Formats a number with three significant digits, or with two if the number is below 1."""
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
    """Returns the table cells for the counter `name`: first our figure, and then the figure of each of `peers`."""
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


def against_goal(seconds: float, goal: Result | None) -> str:
    figure = f"{seconds:.2f} s" if seconds < 2 else f"{seconds:.1f} s"
    if goal is None:
        return figure
    return f"{figure if goal['met'] else f'**{figure}**'}, goal {goal['goal_s']:g} s"


def measured_with(result: Result) -> str:
    return f"\nMeasured with {result['versions']}, on {result['processors']} cores of an {result['processor']}.\n"


def waits(result: Result) -> str:
    goals = {goal["id"]: goal for goal in result["goals"]}
    rows = []
    for name, (text, part, field) in WAITS.items():
        seconds = [(task[part][field], task["id"]) for task in result["tasks"] if task[part] and task[part][field]]
        slowest, task = max(seconds)
        median = statistics.median_low(wait for wait, _ in seconds)
        rows.append([f"{text} (n={len(seconds)})", against_goal(median, goals.get(f"{name}-median")),
                     f"{task}: {against_goal(slowest, goals.get(f'{name}-max'))}"])
    firsts = []
    for first in result["first"]:
        goal = goals[first["id"]]
        clocks = [first["wait"]["wall_s"], first["wait"]["cpu_s"]]
        firsts.append([FIRST_BUILDS[first["id"]],
                       *(against_goal(clock, goal if clock == goal["seconds"] else None) for clock in clocks)])
    return (table(["Wait", "Median task", "Slowest"], rows) + "\n" + table(["First build", "Wall", "CPU"], firsts)
            + measured_with(result))


def judge(result: Result) -> str:
    row = ["seconds (n=1)", *(f"{seconds:.0f}" for seconds in result["labs"].values())]
    return table(["Lab", *result["labs"]], [row]) + measured_with(result)


def room(result: Result) -> str:
    cells = [f"{result['median']} s", f"{result['p99']} s", f"{result['kib'] / 1024:.1f} MiB"]
    return table(["The board's lag, median", "p99", "Resident memory"], [cells])


def section(part: str, result: Result) -> str:
    writers: dict[str, Callable[[Result], str]] = {
        "05": cluster, "explorer": explorer, "waits": waits, "judge": judge, "room": room}
    return writers.get(part, lab)(result)
