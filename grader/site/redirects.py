# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Writes redirects from the chapter addresses of version 0.3.0, because syllabuses link to them."""

import json
from pathlib import Path


def write(root: Path, public: Path, base: str) -> None:
    """Writes a redirect page for each old chapter. If the URL's anchor begins with a task's id, the redirect leads to
    that task's page. Otherwise it leads to the lab's introduction."""
    (public / "docs").mkdir(parents=True)
    for manifest in root.glob("labs/*/lab.json"):
        lab = manifest.parent.name
        introduction = f"{base}docs/book/{lab}/README.html"
        tasks = {task["id"]: base + task["chapter"].replace(".md", ".html")
                 for task in json.loads(manifest.read_text())["tasks"]}
        page = f"""<!doctype html>
<html lang="en">
<title>This chapter has moved</title>
<script>location.replace({json.dumps(tasks)}[location.hash.slice(1, 3)] ?? "{introduction}");</script>
<a href="{introduction}">This chapter has moved.</a>
</html>
"""
        for part in ("", "-beyond", "-projects"):
            (public / f"docs/{lab}{part}.html").write_text(page)
