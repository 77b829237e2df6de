# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Every program of the labs compiles on the reference, where warnings are errors."""

import json

import pytest


def test_every_program_compiles(root, build, record_property):
    targets = [f"patina_{app.parts[-3][:2]}_solutions_on_solutions_app_{app.name}"
               for app in sorted(root.glob("labs/*/apps/*"))]
    folder = build(*targets)
    record_property("programs", len(targets))
    commands = [unit["command"] for unit in json.loads((folder / "compile_commands.json").read_text())]
    if not any(" -Werror " in command for command in commands):
        pytest.skip("all programs compile, but warnings are errors only with GCC 16 and clang 16")
    for target in targets:
        own = [command for command in commands if f"/{target}.dir/" in command]
        assert own and all(" -Wall " in command and " -Werror " in command for command in own), target
