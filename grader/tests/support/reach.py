# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Reads what testkit/reach.hpp has measured. As a program, it prints the counts and the faults of one file."""

import sys
from collections import defaultdict
from pathlib import Path

Pairs = set[tuple[str, str]]
Measured = dict[str, dict[str, Pairs]]


def read_reach(file: Path) -> Measured:
    """For each generator, its pairs of operation and kind that are "legal", "illegal" and "reached"."""
    measured: Measured = defaultdict(lambda: defaultdict(set))
    for line in set(file.read_text().splitlines()):
        name, operation, kind, standing = line.split("\t")
        measured[name][standing].add((operation, kind))
    return measured


def counts_of(measured: Measured) -> list[str]:
    return [f"{name}: {len(pairs['legal'] & pairs['reached'])} of {len(pairs['legal'])} legal pairs"
            for name, pairs in sorted(measured.items())]


def faults_of(measured: Measured) -> list[str]:
    faults = []
    for name, pairs in sorted(measured.items()):
        faults += [f"{name} never does '{operation}' in the state '{kind}'"
                   for operation, kind in sorted(pairs["legal"] - pairs["reached"])]
        faults += [f"{name} does '{operation}' in the state '{kind}', which is not among its legal pairs"
                   for operation, kind in sorted(pairs["reached"] - pairs["legal"])]
    return faults


if __name__ == "__main__":
    found = read_reach(Path(sys.argv[1]))
    print(*counts_of(found), *faults_of(found), sep="\n")
