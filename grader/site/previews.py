# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Gives every page of the built site the Open Graph and Twitter tags from which chat programs draw a link's preview.

A page's title and description are its own. The pages of a top-level folder, such as a game, show the picture of that
name in docs/pictures if there is one: game/ shows game.png. All others show the site's picture.
"""

import argparse
import html
import re
import shutil
from pathlib import Path
from urllib.parse import quote, urlsplit

SITE_PICTURE = "cut.png"


def site_address(text: str) -> str:
    """Checks the option --address, and returns it with a slash at its end."""
    parts = urlsplit(text)
    if parts.scheme not in ("http", "https") or not parts.hostname or re.search(r"[\s?#@]", text):
        raise argparse.ArgumentTypeError("give the address of the site's home page, such as https://example.org/patina")
    return f"{text.rstrip('/')}/"


def with_preview(page: str, path: str, picture: str, site: str) -> str:
    """Adds the preview tags to a page. `site` is the site's URL, or only its path if the host is unknown."""
    title = re.search(r"<title>(.*?)</title>", page, re.S)
    if title is None:
        return page
    description = re.search(r'<meta name="description" content="([^"]*)"', page)
    texts = {"title": html.unescape(title[1]), "image": site + picture}
    if description:
        texts["description"] = html.unescape(description[1])
    graph = {"type": "website", "site_name": "Patina", **texts}
    if urlsplit(site).scheme:
        graph["url"] = site + quote(re.sub(r"(^|/)index\.html$", r"\1", path))
    tags = [f'<meta property="og:{name}" content="{html.escape(text)}">' for name, text in graph.items()]
    tags += [f'<meta name="twitter:{name}" content="{html.escape(text)}">'
             for name, text in {"card": "summary_large_image", **texts}.items()]
    return "\n".join([page[:title.end()], *tags]) + page[title.end():]


def add(built: Path, pictures: Path, site: str) -> None:
    for file in sorted(built.rglob("*.html")):
        path = file.relative_to(built)
        own = f"{path.parts[0]}.png"
        picture = own if (pictures / own).is_file() else SITE_PICTURE
        if not (built / picture).exists():
            shutil.copy(pictures / picture, built)
        file.write_text(with_preview(file.read_text("utf-8"), path.as_posix(), picture, site), "utf-8")
