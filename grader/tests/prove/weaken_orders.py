# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Weakens each memory order of lab 02's reference in turn, and runs the explorer's tests of its task.

    python3 grader/tests/prove/weaken_orders.py [TASK...]

It fails unless the survivors are exactly those of surviving_orders.txt. A task is built once, and a variable of the
environment selects the order. Results stay in build/orders until a source changes, so a stopped run goes on.
"""

import argparse
import hashlib
import os
import re
import subprocess
import sys
from collections import Counter
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
REFERENCE = ROOT / "solutions/02-concurrency/src/patina"
WORK = ROOT / "build/orders"
SURVIVORS = Path(__file__).with_name("surviving_orders.txt")
INCLUDES = ["grader/testkit/include", "labs/01-ownership/include", "labs/02-concurrency/include",
            "solutions/01-ownership/src"]

ORDER = re.compile(r"rt::memory_order_(acquire|release|acq_rel|seq_cst)|rt::(?:acquire|asymmetric_thread)_fence.*?\)")
FUNCTION = re.compile(r"^ {0,4}(?![ /}]|.*\]\(|(?:if|for|while|return)\b)[^(=.\n]*?(~?\w+)\(.*\{", re.M)
SELECTOR = '#include <cstdlib>\ninline const int weakened = std::atoi(std::getenv("PATINA_WEAKENED"));\n'


@dataclass
class Weakening:
    name: str  # For example, "ring.hpp len seq_cst>acquire 2" is the second such weakening in the function len.
    task: str
    file: Path
    span: tuple[int, int]
    code: str


def weaker_orders(order: str, text_before: str) -> list[str]:
    """Returns the memory orders that are one step weaker than `order`. Still weaker orders need not be tried: a test
    that fails after one step would fail with them too.
    """
    if order == "seq_cst":
        operation = re.findall(r"(load|store|exchange|fetch|fence)\w*\(", text_before)[-1]
        return [{"load": "acquire", "store": "release"}.get(operation, "acq_rel")]
    return {"acq_rel": ["acquire", "release"], "fence": ["none"]}.get(order, ["relaxed"])


def weakenings() -> list[Weakening]:
    found = []
    counts: Counter[str] = Counter()
    for file in sorted(REFERENCE.glob("*.hpp")):
        text = file.read_text()
        task = re.findall(r"[Tt]ask (2[a-z])", text)[0]
        for match in ORDER.finditer(text):
            order, before = match[1] or "fence", text[:match.start()]
            for weaker in weaker_orders(order, before):
                kind = f"{file.name} {FUNCTION.findall(before)[-1]} {order}>{weaker}"
                counts[kind] += 1
                code = "void()" if weaker == "none" else f"rt::memory_order_{weaker}"
                found.append(Weakening(f"{kind} {counts[kind]}", task, file, match.span(), code))
    return found


def listed_survivors() -> dict[str, str]:
    """Maps each name in surviving_orders.txt to its reason. In each paragraph, the indented reason follows the names.
    """
    reasons = {}
    for paragraph in SURVIVORS.read_text().split("\n\n"):
        names = re.findall(r"^\w.*", paragraph, re.M)
        reasons.update(dict.fromkeys(names, " ".join(re.findall(r"^ +(.*)", paragraph, re.M))))
    return reasons


def with_switches(file: Path, of_task: list[Weakening]) -> str:
    text = file.read_text()
    for start, end in sorted({one.span for one in of_task if one.file == file}, reverse=True):
        branches = [f"::weakened == {number} ? {one.code} : " for number, one in enumerate(of_task, 1)
                    if one.file == file and one.span == (start, end)]
        text = f"{text[:start]}({''.join(branches)}{text[start:end]}){text[end:]}"
    return text


def joined_tests(task: str) -> str:
    """Joins the task's explorer tests into one source text, with a namespace for each file. It takes only public tests,
    because a learner must be able to see each failure.
    """
    unit = SELECTOR
    for file in sorted(ROOT.glob(f"labs/02-concurrency/tests/{task}/explore/*.cpp")):
        text = file.read_text()
        end = text.index("\n", text.rindex("#include"))
        unit += f"{text[:end]}\nnamespace testkit::of_{file.stem} {{{text[end:]}}}\n"
    return unit


def build(task: str, of_task: list[Weakening]) -> Path:
    sources = {f"patina/{file.name}": with_switches(file, of_task) for file in sorted(REFERENCE.glob("*.hpp"))}
    sources["tests.cpp"] = joined_tests(task)
    recipe = (ROOT / "build/plain/recipes/patina_02_solutions_explore").read_text()
    link = re.findall(r"^(?:fast-)?link (.*)", recipe, re.M)
    digest = hashlib.sha256("".join(sources.values()).encode())
    for inputs in [*INCLUDES, "grader/testkit/explore"]:
        for file in sorted((ROOT / inputs).rglob("*pp")):
            digest.update(file.read_bytes())
    folder = WORK / f"{task}-{digest.hexdigest()[:12]}"
    if not (folder / "tests").exists():
        (folder / "patina").mkdir(parents=True, exist_ok=True)
        for name, text in sources.items():
            (folder / name).write_text(text)
        cache = (ROOT / "build/plain/CMakeCache.txt").read_text()
        compiler = re.findall(r"^CMAKE_CXX_COMPILER:\w+=(.*)", cache, re.M)[0]
        flags = [f"-I{ROOT / path}" for path in INCLUDES] + re.findall(r"^compile (.*)", recipe, re.M)
        if any("runner_catch2_v3" in word for word in link):
            flags.append(f"-I{ROOT}/grader/testkit/catch2_v3")
        flags.append("-D_GLIBCXX_NO_ASSERTIONS")  # as when a learner's code is judged (decision 0065)
        command = [compiler, "-std=c++20", "-DPATINA_EXPLORE", "-I.", *flags, "tests.cpp", *link, "-o", "linked"]
        subprocess.run(command, cwd=folder, check=True)
        (folder / "linked").rename(folder / "tests")
    return folder


def passes(folder: Path, number: int) -> bool:
    """Do the tests pass with the weakening of this number? Number 0 weakens nothing."""
    passed, failed = folder / f"{number}.passed", folder / f"{number}.failed"
    if not passed.exists() and not failed.exists():
        done = subprocess.run([folder / "tests"], env={**os.environ, "PATINA_WEAKENED": str(number)},
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
        if done.returncode < 0:
            sys.exit(f"Signal {-done.returncode} ended PATINA_WEAKENED={number} {folder}/tests. Run this again.")
        (passed if done.returncode == 0 else failed).write_bytes(done.stdout)
    return passed.exists()


def count_surprises(task: str, of_task: list[Weakening]) -> int:
    folder = build(task, of_task)
    if not passes(folder, 0):
        sys.exit(f"The reference of {task} fails as it is. See {folder}/0.failed.")
    listed = listed_survivors()
    surprises = 0
    for number, one in enumerate(of_task, 1):
        survives = passes(folder, number)
        advice = ""
        if survives != (one.name in listed):
            surprises += 1
            advice = "  <- add a test, or list it with a reason" if survives else "  <- remove it from the list"
        print(f"{'survives' if survives else 'killed  '} {one.name}{advice}", flush=True)
    return surprises


def main() -> int:
    by_task: dict[str, list[Weakening]] = {}
    for one in weakenings():
        by_task.setdefault(one.task, []).append(one)
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("tasks", nargs="*", default=sorted(by_task))
    tasks = parser.parse_args().tasks
    if not set(tasks) <= set(by_task):
        parser.error(f"the tasks with memory orders are {' '.join(sorted(by_task))}")
    grader = ROOT / "build/grader/grader"
    if not grader.exists():
        parser.error("build the grader first: ./grade run 2a.01")
    # This run builds the libraries that build() links.
    subprocess.run([grader, "run", "2a.01", "--tree", "solutions"], cwd=ROOT, check=True)
    surprises = sum(count_surprises(task, by_task[task]) for task in tasks)
    print(f"Differences from {SURVIVORS.name}: {surprises}")
    return 1 if surprises else 0


if __name__ == "__main__":
    sys.exit(main())
