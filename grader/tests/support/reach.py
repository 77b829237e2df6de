# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Reads which pairs of an operation and a state the random test generators have covered, as recorded by
testkit/reach.hpp. Run as a program on such a file, it prints the counts, the legal pairs that were missed, and the
reached pairs that are not legal.
"""

import sys
from collections import defaultdict
from pathlib import Path

Pairs = set[tuple[str, str]]
Measured = dict[str, dict[str, Pairs]]


def read_reach(file: Path) -> Measured:
    """For each generator, the pairs of an operation and a kind of state, in the sets "legal", "illegal" and "reached".
    """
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
