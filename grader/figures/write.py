#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Measures the figures of docs/benchmarks.md, and rewrites its tables and charts. Run it on an idle machine."""

import argparse
import json
import re
import subprocess
import sys

sys.dont_write_bytecode = True

import chart  # noqa: E402
import measure  # noqa: E402
import tables  # noqa: E402

PAGE = measure.ROOT / "docs/benchmarks.md"
PARTS = [*measure.LABS, "explorer", "waits", "judge", "room"]
PARTS_THAT_NAME_THEIR_MACHINE = {"waits", "judge"}


def with_section(page: str, part: str, text: str) -> str:
    begin, end = f"<!-- figures: {part} -->\n", "<!-- end -->"
    page, count = re.subn(f"(?s){begin}.*?{end}", lambda _: f"{begin}\n{text}\n{end}", page)
    if count != 1:
        raise measure.NotMeasured(f"{PAGE.name} needs one section from {begin.strip()} to {end}.")
    return page


def write(part: str) -> None:
    saved = measure.WORK / f"{part}.json"
    if not saved.exists():
        print(f"Measuring {part} ...", flush=True)
        saved.write_text(json.dumps(measure.part(part)))
    result = json.loads(saved.read_text())
    text = tables.section(part, result)
    if part in chart.PEERS:
        chart.draw(result, PAGE.parent / f"pictures/bench-{part}.png")
        text = f"![Ratios from the table below](pictures/bench-{part}.png)\n\n{text}"
    PAGE.write_text(with_section(PAGE.read_text(), part, text))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--only", nargs="+", choices=PARTS, help="these sections, on the machine of the others")
    parser.add_argument("--resume", action="store_true", help="keep what build/figures has of an interrupted run")
    options = parser.parse_args()
    try:
        names_own_machine = set(options.only or PARTS) <= PARTS_THAT_NAME_THEIR_MACHINE
        machine = "" if names_own_machine else measure.machine()
        if options.only and not names_own_machine and machine not in PAGE.read_text():
            sys.exit("The page is from another machine or version. Leave out --only, to measure all of it here.")
        measure.WORK.mkdir(parents=True, exist_ok=True)
        if not options.resume:
            for part in options.only or PARTS:
                (measure.WORK / f"{part}.json").unlink(missing_ok=True)
        for part in options.only or PARTS:
            write(part)
        if not names_own_machine:
            PAGE.write_text(with_section(PAGE.read_text(), "machine", machine))
    except (measure.NotMeasured, subprocess.CalledProcessError, OSError) as error:
        sys.exit(f"{error}\nOnce that is fixed, --resume goes on from here.")


if __name__ == "__main__":
    main()
