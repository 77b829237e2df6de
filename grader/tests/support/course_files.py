# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""What tests read from the course before any fixture exists, and how they edit a copy of it."""

import json
import re
import shutil
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
LABS = {path.parent.name: json.loads(path.read_text()) for path in sorted(ROOT.glob("labs/*/lab.json"))}
TESTS = [test for lab in LABS.values() for test in lab["tests"]]
TASKS = {task["id"]: {**task, "lab": folder} for folder, lab in LABS.items() for task in lab["tasks"]}
BOX = "01-ownership/src/patina/box.hpp"


def results_of(process):
    """The tests in the output of `run --format json`."""
    return [test for lab in json.loads(process.stdout)["labs"] for task in lab["tasks"] for test in task["tests"]]


def commands_of(page, name):
    """The block of a page that follows <!-- commands: NAME -->."""
    block = re.search(rf"^<!-- commands: {name} -->\s*```\w*\n(.+?)^```", (ROOT / page).read_text(), re.M | re.S)
    assert block, f'{page} has no block "{name}"'
    return block[1]


def without_progress(output):
    return re.sub(r".* s so far\)\n", "", output)


def solve(course, task):
    for file in TASKS[task]["files"]:
        shutil.copyfile(ROOT / "solutions" / TASKS[task]["lab"] / file, course / "labs" / TASKS[task]["lab"] / file)


def edit(path, pattern, replacement):
    """Replaces the first match, which has to exist."""
    text, count = re.subn(pattern, replacement, path.read_text(), count=1, flags=re.M)
    assert count, f"{path} no longer has {pattern}"
    path.write_text(text)


def slip(course, task, name, pattern, replacement):
    """Copies the task's solution into the course, and makes one edit in the file `name`. Returns the edit's
    "file:line".
    """
    solve(course, task)
    file = next((course / "labs" / TASKS[task]["lab"]).glob(f"src/**/{name}"))
    line = re.split(pattern, file.read_text())[0].count("\n") + 1
    edit(file, pattern, replacement)
    return f"{name}:{line}"


def append(path, line):
    path.write_text(f"{path.read_text()}{line}\n")


def write_script(path, body):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(f"#!/bin/sh\n{body}\n")
    path.chmod(0o755)


def copy_into(folder, *names):
    """Copies these files and folders of the course to the same paths below `folder`."""
    for name in names:
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        if (ROOT / name).is_dir():
            shutil.copytree(ROOT / name, folder / name)
        elif (ROOT / name).exists():
            shutil.copy2(ROOT / name, folder / name)
