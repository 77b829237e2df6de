# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Copies the Markdown pages into the site generator's source folder, keeping their paths. Each source file or folder
that a page links to gets a page of its own."""

import os
import re
import shutil
from pathlib import Path

import drawings

LINK = re.compile(r"(?<=\]\()([\w./-]+)(#[\w-]*)?(?=\))")
LANGUAGES = {".hpp": "cpp", ".cpp": "cpp", ".json": "json", ".sh": "sh", ".yml": "yaml"}
NOT_SEARCHED = "---\nsearch: false\nprev: false\nnext: false\n---\n"


def listing(path: Path, name: Path) -> str:
    if path.is_dir():
        entries = (f"[{entry.name}]({path.name}/{entry.name})" if entry.suffix == ".md" else f"`{entry.name}`"
                   for entry in sorted(path.iterdir()))
        body = "".join(f"- {entry}\n" for entry in entries)
    else:
        body = f"````{LANGUAGES.get(path.suffix, 'text')}\n{path.read_text()}````\n"
    return f"{NOT_SEARCHED}# {path.name}\n\n`{name}`\n\n{body}"


def with_figure(text: str, figure: str) -> str:
    """The figure goes before the page's last section, which leads on to the next task."""
    steps, heading, last = text.rpartition("\n## ")
    return f"{steps}\n## Step through a failing run\n{figure}{heading}{last}"


def stage_link(root: Path, source: Path, page: Path, link: re.Match[str]) -> str:
    """Copies the link's target into the site, or makes a page for it, and returns the rewritten link."""
    name = Path(os.path.normpath(page.parent / link[1]))
    if name.suffix == ".md" or not (root / name).exists():  # code such as f[i](x) only looks like a link
        return link[0]
    (source / name).parent.mkdir(parents=True, exist_ok=True)
    if name.suffix in (".png", ".svg"):
        shutil.copy(root / name, source / name)
        return f"./{link[0]}"
    staged = name.with_name(f"{name.name.replace('.', '-')}.md")
    (source / staged).write_text(listing(root / name, name))
    return f"/{staged}"


def stage(root: Path, source: Path, base: str) -> None:
    for pattern in ("*.md", "docs/**/*.md", "labs/*/*.md", "labs/*/server/README.md", "solutions/*/README.md",
                    "grader/README.md", "grader/testkit/README.md"):
        for page in (path.relative_to(root) for path in root.glob(pattern)):
            text = LINK.sub(lambda link: stage_link(root, source, page, link), (root / page).read_text())
            task = page.name.split("-")[0]
            if task in drawings.RUNS:
                text = with_figure(text, drawings.figure(root, task, base))
            # Keep hints and solutions out of the search, so that it shows no spoilers.
            if page.name == "hints.md" or page.parts[0] == "solutions":
                text = NOT_SEARCHED + text
            (source / page).parent.mkdir(parents=True, exist_ok=True)
            (source / page).write_text(text)


def colours(root: Path) -> str:
    """Returns the colour variables of base.css for the site. base.css picks dark mode by the system's setting, but the
    site has its own switch, which sets the class `dark`."""
    light, dark = re.findall(r":root \{(.*?)\}", (root / "grader/report/pages/base.css").read_text(), re.S)[:2]
    return f":root {{{light}}}\n:root.dark {{{dark}}}\n"
