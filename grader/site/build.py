#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Builds the book as a site in build/site/dist, and serves it on loopback. It needs Node.js 26 or newer, with npm."""

import argparse
import functools
import http.server
import json
import os
import shutil
import subprocess
import sys
from pathlib import Path
from urllib.parse import urlsplit

sys.dont_write_bytecode = True

import contents  # noqa: E402
import drawings  # noqa: E402
import game  # noqa: E402
import nodejs  # noqa: E402
import pages  # noqa: E402
import previews  # noqa: E402

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
WORK = ROOT / "build/site"


def add_scheduler(public: Path, base: str) -> None:
    subprocess.run([ROOT / "grade", "step", "--export", public / "scheduler"], check=True)
    (public / "scheduler/setup.json").write_text(json.dumps({"course": base}))


def add_evenings(public: Path, base: str, address: str | None) -> None:
    """Exports each workshop's pages. Call it after Break Raft is built, because the workshop of lab 03 includes a copy
    of that game."""
    for lab in contents.EVENINGS:
        folder = public / "evenings" / lab
        published = ["--address", f"{address}evenings/{lab}"] if address else []
        subprocess.run([ROOT / "grade", "room", lab, "--export", folder, *published], check=True,
                       env={**os.environ, "PATINA_LANG": "en"})
        for setup in folder.glob("*/setup.json"):
            setup.write_text(json.dumps({"course": base}))


def build(base: str, address: str | None) -> None:
    has_game = game.get_emscripten(may_install=False)
    if not has_game:
        print(f"The site will lack Break Raft, which needs emscripten 4. {game.HOW_TO_INSTALL}", flush=True)
    source = WORK / "src"
    shutil.rmtree(source, ignore_errors=True)
    shutil.copytree(HERE / "vitepress", source / ".vitepress")
    for name in ("package.json", "package-lock.json"):
        shutil.copy(HERE / name, WORK)
    subprocess.run(["npm", "ci", "--prefer-offline", "--ignore-scripts", "--no-audit", "--no-fund"], cwd=WORK,
                   check=True)

    drawings.draw(ROOT, WORK / "course", source / "public/runs")
    pages.stage(ROOT, source, base)
    for picture in ("scheduler.png", "game.png"):
        shutil.copy(ROOT / "docs/pictures" / picture, source / "public")
    add_scheduler(source / "public", base)
    if has_game:
        game.add_to_site(source / "public", base)
    add_evenings(source / "public", base, address)
    (source / "index.md").write_text(contents.home(has_game) + drawings.figure(ROOT, "3a", base))
    (source / ".vitepress/theme/colours.css").write_text(pages.colours(ROOT))
    settings = {"base": base, "nav": contents.navigation(has_game), "sidebar": contents.sidebar(ROOT)}
    output = (WORK / "dist").resolve()  # In the dev container, dist is a symbolic link.
    subprocess.run([WORK / "node_modules/.bin/vitepress", "build", source, "--outDir", output],
                   env={**os.environ, "PATINA_SITE": json.dumps(settings)}, cwd=WORK, check=True)
    previews.add(output, ROOT / "docs/pictures", address or base)
    if address:
        game.tell_address(output, address)


def serve(port: int) -> None:
    handler = functools.partial(http.server.SimpleHTTPRequestHandler, directory=WORK / "dist")
    try:
        server = http.server.ThreadingHTTPServer(("127.0.0.1", port), handler)
    except (OSError, OverflowError) as error:
        sys.exit(f"Cannot serve on port {port} ({error}). Choose another with --port.")
    print(f"The book is at http://127.0.0.1:{server.server_port}/ until you press Ctrl-C.", flush=True)
    server.serve_forever()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--port", type=int, default=4173, help="where to serve it (default: %(default)s)")
    place = parser.add_mutually_exclusive_group()
    place.add_argument("--base", metavar="PATH", help="only build, for a web server's path such as / or /patina")
    place.add_argument("--address", metavar="URL", type=previews.site_address,
                       help="only build, for a public address; the previews of links need it")
    options = parser.parse_args()
    base = urlsplit(options.address).path if options.address else options.base
    if missing := nodejs.what_is_missing("npm"):
        sys.exit(f"The site was not built: {missing}. Get it from nodejs.org or conda-forge, and run this again.")
    try:
        build(f"/{(base or '').strip('/')}/".replace("//", "/"), options.address)
        if base is None:
            serve(options.port)
    except subprocess.CalledProcessError as error:
        sys.exit(f"The site was not built: {Path(error.cmd[0]).name} failed, and says why above.")
    except KeyboardInterrupt:
        sys.exit(130)


if __name__ == "__main__":
    main()
