# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Reads the faults that are planted to prove that each stage of ./test can fail. CONTRIBUTING.md explains their
fields."""

import configparser
import subprocess
from collections.abc import Mapping
from pathlib import Path


def twin_of(stage: Mapping[str, str]) -> dict[str, str]:
    """Returns the fields of the stage's longer twin: the stage's own, each replaced by its all_ field if it has one."""
    inherited = {field: text for field, text in stage.items() if field != "seconds" and not field.startswith("all_")}
    inherited["command"] = stage["command"].replace("$short ", "$pytest ")
    return inherited | {field.removeprefix("all_"): text for field, text in stage.items() if field.startswith("all_")}


def read_stages(root: Path) -> dict[str, dict[str, str]]:
    """Maps the name of each stage of ./test to its fields. Raises an error if a stage is declared twice."""
    table = configparser.ConfigParser(interpolation=None)
    table.read_string("".join(file.read_text("utf-8") for file in sorted(root.glob("grader/tests/stages/table/*.ini"))))
    stages = {name: dict(table[name]) for name in table.sections() if not name.startswith("twins ")}
    return stages | {f"{name}-all": twin_of(stage) for name, stage in stages.items() if "all_runs" in stage}


def planted(root: Path, fault: Mapping[str, str]) -> dict[Path, str]:
    """The new text of each file that the fault changes."""
    edited = {path: subprocess.check_output(["sed", "-e", fault["fault_edit"], path], encoding="utf-8")
              for path in root.glob(fault["fault_file"])}
    return {path: text for path, text in edited.items() if text != path.read_text(encoding="utf-8")}


def unmatched_faults(root: Path) -> list[str]:
    """Returns the stages whose planted fault no longer matches the code, so that planting it would change no file."""
    return [name for name, stage in read_stages(root).items() if "fault_file" in stage and not planted(root, stage)]
