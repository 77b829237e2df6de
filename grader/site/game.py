#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Builds the game Break Raft as static files in build/game. It needs emscripten, and offers to install it."""

import argparse
import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

sys.dont_write_bytecode = True

import previews  # noqa: E402

ROOT = Path(__file__).resolve().parents[2]
OUTPUT = ROOT / "build/game"
ENVIRONMENT = ROOT / "build/.emscripten"
PACKAGE = "emscripten=4.0.9"
HOW_TO_INSTALL = "With micromamba, mamba or conda (docs/install.md), `grader/site/game.py --install` gets it."

ATTACK = ["attack_file", "faulty_raft", "filmed_run", "harm", "script_text", "script_view", "search_rules",
          "watched_run"]
RAFT = ["digests", "drive", "ensemble", "node_picture", "node_traffic", "noted_node", "print", "promises", "script",
        "solo"]
SOURCES = [*(f"grader/testkit/attack/{name}.cpp" for name in ATTACK),
           *(f"grader/testkit/raft/{name}.cpp" for name in RAFT),
           "grader/testkit/channel.cpp", "grader/testkit/notes.cpp", "grader/testkit/transcript.cpp",
           "labs/03-raft/tests/subject.cpp", "grader/site/wasm/entry.cpp"]
INCLUDES = [".", "grader/site/wasm", "grader/testkit/include", "labs/01-ownership/include", "labs/03-raft/include",
            "solutions/01-ownership/src", "solutions/03-raft/src"]
SHARED_FILES = ["grader/report/pages/base.css", "grader/workshop/pages/dom.js"]


def search_path() -> str:
    return f"{ENVIRONMENT}/bin{os.pathsep}{os.environ['PATH']}"


def has_emscripten() -> bool:
    """Looks for version 4 or newer. Debian 12's version 3.1.6 lacks some C++20 headers."""
    if not shutil.which("em++", path=search_path()):
        return False
    printed = subprocess.run(["em++", "--version"], env={**os.environ, "PATH": search_path()},
                             capture_output=True, text=True).stdout
    version = re.search(r"(\d+)\.\d+\.\d+", printed)
    return version is not None and int(version[1]) >= 4


def user_agrees() -> bool:
    if not sys.stdin.isatty():
        return False
    print("The game needs emscripten. Get it from conda-forge, into build/.emscripten (2 GB)? [Y/n] ", end="",
          flush=True)
    return sys.stdin.readline().lower().startswith(("y", "\n"))


def get_emscripten(may_install: bool) -> bool:
    """Installs emscripten if it is missing and the user allows it. Returns whether it is available."""
    if has_emscripten():
        return True
    names = [os.environ.get("MAMBA_EXE", ""), "micromamba", "mamba", os.environ.get("CONDA_EXE", ""), "conda"]
    manager = next((name for name in names if shutil.which(name)), None)
    if manager is None or not (may_install or user_agrees()):
        return False
    shutil.rmtree(ENVIRONMENT, ignore_errors=True)
    subprocess.run([manager, "create", "--yes", "--prefix", str(ENVIRONMENT), "--override-channels",
                    "--channel", "conda-forge", PACKAGE], check=True)
    return has_emscripten()


def compile_raft(into: Path) -> None:
    def run(*words: str, source: str = "") -> None:
        subprocess.run(["em++", *words], input=source, text=True, cwd=ROOT, check=True,
                       env={**os.environ, "PATH": search_path()})

    # The narrowing diagnostic is turned off: size_t has only 32 bits in WebAssembly, and the Raft log converts a 64-bit
    # count of entries to size_t.
    run("-std=c++20", "-Oz", "-Wno-c++11-narrowing", *(f"-I{folder}" for folder in INCLUDES), "-c", "-xc++", "-",
        "-o", f"{into}/raft.o", source="".join(f'#include "{file}"\n' for file in SOURCES))
    # The link step has no -O option, because that needs a newer binaryen (the WebAssembly optimiser) than conda-forge's
    # package provides.
    run(f"{into}/raft.o", "--no-entry", "-sMODULARIZE", "-sEXPORT_ES6", "-sEXPORTED_FUNCTIONS=_view",
        "-sEXPORTED_RUNTIME_METHODS=ccall", "-sFILESYSTEM=0", "-sDYNAMIC_EXECUTION=0", "-sALLOW_MEMORY_GROWTH",
        "-sSTACK_SIZE=1MB", "-o", f"{into}/raft.js")
    (into / "raft.o").unlink()


def copy_page(game: Path, into: Path) -> None:
    """Copies a game's files and the files that all games share (see grader/workshop/shell/shell.js) into one flat
    folder."""
    shutil.rmtree(into, ignore_errors=True)
    shutil.copytree(game, into)
    shutil.copytree(ROOT / "grader/workshop/shell", into, dirs_exist_ok=True)
    for file in SHARED_FILES:
        shutil.copy(ROOT / file, into)
    (into / "setup.json").write_text("{}\n")


def build() -> None:
    draft = OUTPUT.with_name("game-draft")
    copy_page(ROOT / "grader/workshop/game", draft)
    compile_raft(draft)
    target = OUTPUT.resolve()  # In the dev container, OUTPUT is a symbolic link to another file system.
    shutil.rmtree(target, ignore_errors=True)
    shutil.move(draft, target)


def add_to_site(public: Path, base: str) -> None:
    build()
    shutil.copytree(OUTPUT, public / "game")
    (public / "game/setup.json").write_text(json.dumps({"course": base}))


def write_address(game: Path, site: str) -> None:
    file = game / "setup.json"
    file.write_text(json.dumps({**json.loads(file.read_text()), "address": f"{site}{game.name}/"}))


def tell_address(built: Path, site: str) -> None:
    """Writes each game's public address into its setup.json. If a workshop's server later serves a copy of the game,
    the links that players share then lead to the public site and not to the host's laptop."""
    for file in built.glob("*/setup.json"):
        write_address(file.parent, site)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--install", action="store_true", help="install emscripten without asking")
    parser.add_argument("--address", metavar="URL", type=previews.site_address,
                        help="the published site of the course, to which shared links then lead")
    options = parser.parse_args()
    try:
        if not get_emscripten(options.install):
            sys.exit(f"The game needs emscripten 4. {HOW_TO_INSTALL}")
        build()
        if options.address:
            write_address(OUTPUT, options.address)
    except subprocess.CalledProcessError as error:
        sys.exit(f"The game was not built: {Path(error.cmd[0]).name} failed, and says why above.")
    except KeyboardInterrupt:
        sys.exit(130)
    print("The game is in build/game. To play it: python3 -m http.server -b 127.0.0.1 -d build/game")


if __name__ == "__main__":
    main()
