# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Produces the pictures of failing runs that the site embeds. For each picture it applies a mutant to a copy of the
course, runs a test that then fails, and saves the page that `./grade show` draws."""

import html
import os
import shutil
import subprocess
import sys
from pathlib import Path

# Maps each task whose page shows a run to a mutant, and to a test that fails with that mutant.
RUNS = {
    "1a": ("1a-assign-leaks", "1a.09"),
    "2b": ("2b-unlock-is-relaxed", "2b.01"),
    "3a": ("3a-votes-whenever-asked", "3a.50"),
    "3b": ("3b-commits-old-term", "3b.48"),
}

# Limits the height of the run's table, so that the slider below the table also fits into the embedded page.
STYLE = ".scroll:has(.run) { max-height: 26rem; }"


def patch_of(root: Path, mutant: str) -> Path:
    return next(root.glob(f"grader/mutants/*/{mutant}.diff"))


def draw(root: Path, course: Path, into: Path) -> None:
    for folder in ("grader", "labs", "solutions"):
        shutil.rmtree(course / folder, ignore_errors=True)
        shutil.copytree(root / folder, course / folder)
    for file in ("CMakeLists.txt", "CMakePresets.json", "grade"):
        shutil.copy2(root / file, course)
    shutil.rmtree(course / ".grader", ignore_errors=True)
    into.mkdir(parents=True)
    environment = {**os.environ, "PATINA_LANG": "en", "GIT_CEILING_DIRECTORIES": str(course.parent)}

    def run(*words: str | Path, check: bool = True) -> int:
        return subprocess.run(words, cwd=course, env=environment, stdout=subprocess.DEVNULL, check=check).returncode

    for task, (mutant, test) in RUNS.items():
        print(f"Drawing {test} with the mutant {mutant}", flush=True)
        run("git", "apply", patch_of(root, mutant))
        # Install the mutated solution as if it were a learner's work.
        shutil.copytree(course / "solutions", course / "labs", dirs_exist_ok=True)
        if run("./grade", "run", test, "--base", "labs", check=False) != 1:
            sys.exit(f"{test} does not fail with {mutant}. Choose another test in {__file__}.")
        run("./grade", "show", test, "--base", "labs")
        run("git", "apply", "--reverse", patch_of(root, mutant))
        page = (course / f".grader/show/{test}.html").read_text()
        (into / f"{task}.html").write_text(page.replace(f"{course}/", "").replace("</style>", f"{STYLE}</style>"))


def figure(root: Path, task: str, base: str) -> str:
    mutant, test = RUNS[task]
    mistake = patch_of(root, mutant).read_text().split("\nwhat: ")[1].splitlines()[0]
    address = f"{base}runs/{task}.html"
    return f"""
<figure class="run">
<figcaption><b>The bug:</b> {html.escape(mistake)} This is what <code>./grade show {test}</code> draws for it
(<a href="{address}" target="_blank">full size</a>). Click a row, and step with the up and down keys.</figcaption>
<iframe src="{address}" title="The failing run of test {test}" loading="lazy"></iframe>
</figure>

"""
