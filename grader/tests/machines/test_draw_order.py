# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The same seed gives the same run with every compiler and processor.

C++ does not order the arguments of a call, nor the operands of most operators. GCC evaluates arguments from right to
left on x86-64, and from left to right on arm64, so two random draws in one such expression would swap their values.
"""

import re
from collections import defaultdict

import pytest

from draw_order import Source

FOLDERS = ["labs", "solutions", "grader/testkit", "grader/hidden", "grader/alternates"]


@pytest.mark.parametrize("code", [
    "meet(random_.below(3), random_.chance(1, 3));",
    "std::string text(1 + random.below(5'000), static_cast<char>('a' + random.below(26)));",
    "return std::max<int>(1, random.below(5)) - random.below(2);",
    "if (random.next() < random.next()) stop();",
    "encode(draw(random, 12), Timestamp{random.next()});",
    "Random dice(1); put(dice.next(), dice.next());",
    "put(world.dice().below(2), world.dice().below(3));",
    "auto key = [&] { return random.next(); }; Range range(key(), key());",
    "int byte() { return random_.below(256); } int key() { return byte(); } int sum() { return key() + byte(); }",
    "simulate([&] { put(random.next(), random.next()); });",
])
def test_unordered_draws_are_flagged(code):
    assert Source("// a comment\n" + code).unordered_lines() == [2]


@pytest.mark.parametrize("code", [
    "const int from = random.below(8), to = random.below(7);",
    "waits.push_back({random.below(12), random.below(12)});",
    "return random.chance(1, 2) ? 1 + random.below(3) : random.next();",
    "if (random.chance(1, 2) && random.chance(1, 3)) *out = random.next();",
    "bytes[random.below(9)] = random.next() >> random.below(64);",
    "script(random, 1 + random.below(random.below(5)));",
    "after(random.below(9), [&] { return random.next(); });",
    'step("put(random.next(), random.next())");',
])
def test_ordered_draws_pass(code):
    assert Source(code).unordered_lines() == []


def test_judged_code_orders_its_draws(root, record_property):
    modules = defaultdict(dict)  # a header and its source file share their helpers
    for folder in FOLDERS:
        for path in (root / folder).rglob("*.[ch]pp"):
            modules[path.parent.name, path.stem][path.relative_to(root)] = path.read_text(encoding="utf-8")
    found, scanned = [], 0
    for texts in modules.values():
        if not any(re.search(r"[Rr]andom|mt19937|\.(below|between|chance)\(", text) for text in texts.values()):
            continue
        sources = {path: Source(text) for path, text in texts.items()}
        helpers = set().union(*(source.helpers for source in sources.values()))
        for path, source in sources.items():
            source.learn(helpers)
            found += [f"{path}:{line}" for line in source.unordered_lines()]
        scanned += len(sources)
    record_property("files", scanned)
    assert scanned > 0
    assert not found, "Draw into named variables first, one after the other:\n" + "\n".join(sorted(found))
