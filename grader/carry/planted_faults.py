# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Reads the faults that are planted to prove that each stage of ./test can fail. CONTRIBUTING.md explains their
fields."""

import configparser
import subprocess
from collections.abc import Mapping
from pathlib import Path


def read_stages(root: Path) -> dict[str, dict[str, str]]:
    """Maps the name of each stage of ./test to its fields. Raises an error if a stage is declared twice."""
    table = configparser.ConfigParser(interpolation=None)
    table.read_string("".join(file.read_text("utf-8") for file in sorted(root.glob("grader/tests/stages/table/*.ini"))))
    return {name: dict(table[name]) for name in table.sections()}


def planted(root: Path, fault: Mapping[str, str]) -> dict[Path, str]:
    """The new text of each file that the fault changes."""
    edited = {path: subprocess.check_output(["sed", "-e", fault["fault_edit"], path], encoding="utf-8")
              for path in root.glob(fault["fault_file"])}
    return {path: text for path, text in edited.items() if text != path.read_text(encoding="utf-8")}


def unmatched_faults(root: Path) -> list[str]:
    """Returns the stages whose planted fault no longer matches the code, so that planting it would change no file."""
    return [name for name, stage in read_stages(root).items() if "fault_file" in stage and not planted(root, stage)]
