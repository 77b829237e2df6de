# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Finds the transcripts on the pages, and compares one with what a command prints.

A line of three dots stands for any lines. Times may differ, and so may all that a new test changes: counts of tests,
partial points, the widths of columns, line numbers in tests, and further lines in a list of tests.
"""

import re

BLOCK = re.compile(r"^<!-- transcript: (.*) -->\s*```.*\n((?:.*\n)*?)```", re.M)
LISTED_TEST = r"  \w+ +\d[a-z]\.h?\d+ .*"
TABLE_ROW = r" +task +tests .*|(  \w+ +|[ >] )\d[a-z] .*\d/\d.*| {10}[a-z]+\.[a-z-]+.* \d+/\d.*"
NUMBER = r"(\d+(?:\.\d+)?)"


def transcripts_under(root):
    """Yields the location ("page:line"), the setup and the text of each transcript."""
    for pattern in ("*.md", "docs/**/*.md", "labs/**/*.md", "solutions/**/*.md"):
        for page in sorted(root.glob(pattern)):
            text = page.read_text()
            for block in BLOCK.finditer(text):
                line = text.count("\n", 0, block.start(2))
                yield f"{page.relative_to(root)}:{line}", block[1], block[2]


def share(ratio):
    part, whole = float(ratio[1]), float(ratio[2])
    return "all" if part == whole else "some" if part else "none"


def without_counts(line):
    if re.fullmatch(TABLE_ROW, line):
        line = re.sub(rf"{NUMBER}/{NUMBER}", share, " ".join(line.split()))
    elif re.match(r"0\d [A-Z]", line):  # a lab's points
        line = re.sub(rf"{NUMBER}/{NUMBER}", lambda ratio: f"{share(ratio)}/{ratio[2]}", line)
    line = re.sub(rf"{NUMBER} of (?:the )?{NUMBER}(?= tests)", share, line)
    line = re.sub(rf"{NUMBER}(?= (more )?tests| points, of tests| in all$)", "N", line)
    line = re.sub(r"(\(of |Other failing tests \(|/tests/\S+:)\d+", r"\1N", line)
    return re.sub(r"\| +\d+ \|", "| N |", line)  # the margin of a compiler's excerpt


def normal(text):
    """The text's lines without times and counts, and with plain quotes, since a compiler's quotes depend on the locale.
    """
    text = re.sub(r"\d+(\.\d*)? (ms|s)\b", r"N \2", re.sub("[‘’]", "'", text))
    return [without_counts(line.rstrip()) for line in text.rstrip().splitlines()]


def pattern_of(line):
    if line == "...":
        return r"(?:.*\n)*?"
    further_tests = rf"(?:{LISTED_TEST}\n)*" if re.fullmatch(LISTED_TEST, line) else ""
    return further_tests + re.escape(line + "\n") + further_tests


def agrees(shown, printed):
    pattern = "".join(map(pattern_of, normal(shown)))
    return bool(re.fullmatch(pattern, "".join(line + "\n" for line in normal(printed))))
