# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Every program of the labs compiles on the reference, where warnings are errors."""

import importlib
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


def test_the_game_lists_all_its_sources(root, run, tmp_path, monkeypatch):
    """Links them for this machine, since only the stage `site` has emscripten."""
    monkeypatch.syspath_prepend(root / "grader/site")
    game = importlib.import_module("game")
    source = "".join(f'#include "{file}"\n' for file in game.SOURCES) + 'int main() { return *view(""); }\n'
    run("c++", "-std=c++20", "-ffunction-sections", "-fdata-sections", "-Wl,--gc-sections", "-o", tmp_path / "game",
        *(f"-I{folder}" for folder in game.INCLUDES), "-xc++", "-", input=source, cwd=root)
    assert (tmp_path / "game").exists()
