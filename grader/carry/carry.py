#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Carries the mutants and alternates over an edit of the reference or of the given code.

Each patch is applied to the files as they were in the commit BASE, and the result is merged with the files as they are
now. A patch keeps its note. One that conflicts is listed and left as it is. A second run changes nothing.

Exit code: 0 if all is carried over, 1 if something is left for you to fix, 2 for a wrong argument.
"""

import argparse
import functools
import re
import shutil
import subprocess
import sys
from pathlib import Path

sys.dont_write_bytecode = True

from merging import code_tokens, merge, with_renames  # noqa: E402
from patches import Texts, applied, files_of, note_of, patch_between  # noqa: E402
from planted_faults import unmatched_faults  # noqa: E402

ROOT = Path(__file__).resolve().parents[2]
PATCHES = ("grader/mutants/**/*.diff", "grader/alternates/*/*/patch.diff", "grader/abuse/*/*/patch.diff",
           "labs/*/server/tests/mutants/*.diff")
WHOLE_FILES = "grader/alternates/*/*/src/**/*.[ch]pp"
REGION = re.compile(r"(?m)^ *// BEGIN SOLUTION.*\n(?:.*\n)*? *// END SOLUTION\n")


class Conflict(Exception):
    """Says why a file cannot be carried over."""


@functools.cache
def text_in(commit: str, name: str) -> str | None:
    done = subprocess.run(["git", "show", f"{commit}:./{name}"], cwd=ROOT, capture_output=True, encoding="utf-8",
                          check=False)
    return done.stdout if done.returncode == 0 else None


def versions_of(names: list[str], base: str) -> tuple[Texts, Texts]:
    """Returns the files' texts in the base commit, and their texts now. For a file that the base commit lacks, the
    current text is returned both times."""
    if gone := [name for name in names if not (ROOT / name).is_file()]:
        raise Conflict(f"{gone[0]} no longer exists")
    now = {name: (ROOT / name).read_text(encoding="utf-8") for name in names}
    return {name: text_in(base, name) or now[name] for name in names}, now


def carried_patch(patch: str, base: str) -> str:
    before, now = versions_of(files_of(patch), base)
    if before == now:
        return patch
    variant_before, variant_now = applied(patch, before), applied(patch, now)
    if variant_before is None:
        if variant_now is None:
            raise Conflict(f"it fits neither {base} nor today's files")
        return patch  # The patch already fits today's files: it was written or carried over after the edit.
    merged = {}
    for name in now:
        text = merge(before[name], now[name], variant_before[name])
        if text is None:
            raise Conflict(f"it changes lines of {name} that you have edited")
        merged[name] = text
    if merged == now:
        raise Conflict("your edit makes the same change")
    return patch if merged == variant_now else note_of(patch) + patch_between(now, merged)


def carried_file(path: Path, text: str, base: str) -> str:
    """Carries over an alternate that replaces a whole file. Such a file has its own solution, so only the changes to
    the given code, outside the SOLUTION markers, are merged into it."""
    lab, _, *inside = path.relative_to(ROOT / "grader/alternates").parts
    name = Path("solutions", lab, *inside).as_posix()
    if text_in(base, name) is None:
        return text
    before, now = (REGION.sub("", texts[name]) for texts in versions_of([name], base))
    before, text = with_renames(before, now, text)
    if code_tokens(before) == code_tokens(now):
        return text
    merged = merge(before, now, text)
    if merged is None:
        raise Conflict(f"it has its own version of given lines of {name} that you have edited; compare the two")
    return merged


def base_from_arguments() -> str:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("base", metavar="BASE", help="the last commit that the patches fit: HEAD, if your edit is "
                                                     "not committed yet")
    base: str = parser.parse_args().base
    if shutil.which("git") is None:
        parser.error("this needs git. Install it, and try again")
    found = subprocess.run(["git", "rev-parse", "--verify", "--end-of-options", f"{base}^{{commit}}"], cwd=ROOT,
                           capture_output=True, check=False)
    if found.returncode != 0:
        parser.error(f'this clone has no commit "{base}". `git log` lists its commits')
    return base


def main() -> int:
    base = base_from_arguments()
    paths = [path for pattern in (*PATCHES, WHOLE_FILES) for path in sorted(ROOT.glob(pattern))]
    carried, conflicts = 0, 0
    for path in paths:
        try:
            text = path.read_text(encoding="utf-8")
            new_text = carried_patch(text, base) if path.suffix == ".diff" else carried_file(path, text, base)
        except (Conflict, UnicodeDecodeError) as reason:
            print(f"conflict  {path.relative_to(ROOT)}: {reason}")
            conflicts += 1
            continue
        if new_text != text:
            path.write_text(new_text, encoding="utf-8")
            print(f"carried   {path.relative_to(ROOT)}")
            carried += 1
    faults = unmatched_faults(ROOT)
    for name in faults:
        print(f"no match  the planted fault [{name}] in grader/tests/stages/table")
    print(f"Carried over: {carried}. Conflicts: {conflicts}. Planted faults that no longer match: {len(faults)}.")
    if carried > 0:
        print("Now check that the mutants still die and the alternates still pass: ./grade prove TASK")
    return 1 if conflicts > 0 or faults else 0


if __name__ == "__main__":
    sys.exit(main())
