# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The order of the book's pages, and the entry page for each kind of reader."""

import json
from pathlib import Path

Entry = dict[str, object]

# The first page for each kind of reader, and what the home page promises them.
READERS = {
    "Learn": ("docs/book/README", "Five labs, from ownership to a cluster, with one page for each task."),
    "Host": ("docs/workshop", "Three evenings of 90 minutes: guests write a Box, catch a race, or elect a leader."),
    "Teach": ("docs/first-class", "Handouts without solutions, packages for course platforms, and a term's grades."),
    "Operate": ("docs/operations", "Run the finished store, and talk to it with a Redis client."),
    "Reuse": ("docs/library", "Use the types and the schedule explorer in your own C++ code."),
    "Contribute": ("CONTRIBUTING", "How the grader works, how it proves itself, and how to add a test."),
}

# VitePress' router does not intercept a link that has a `target`, so the browser loads these pages itself.
GAME = {"link": "/game/index.html", "target": "_self"}
SCHEDULER = {"link": "/scheduler/index.html", "target": "_self"}
EVENINGS = {"01": "Ownership", "02": "Threads", "03": "Raft"}

START = ["README", "docs/README", "docs/book/README", "docs/install", "docs/containers", "docs/00-before-you-start",
         "docs/book/cpp-for-raft", "docs/student", "docs/book/writing-tests", "docs/scheduler", "docs/game"]
AFTER_THE_TASKS = ["tools", "review"]
AFTER_THE_LABS = {
    "Reference": ["docs/glossary", "docs/coroutines", "docs/reports", "docs/explorer-and-simulator", "docs/drill",
                  "docs/grader", "docs/library", "docs/benchmarks", "docs/measuring", "docs/book/rust-errors"],
    "Hosts and teachers": ["docs/workshop", "docs/workshop-ownership", "docs/workshop-concurrency",
                           "docs/workshop-raft", "docs/first-class", "docs/courses", "docs/handouts", "docs/judging",
                           "docs/grading"],
    "Operators": ["docs/operations", "docs/redis", "docs/transactions", "docs/queries", "docs/zones"],
    "Contributors": ["CONTRIBUTING", "docs/architecture", "docs/course-files", "grader/README",
                     "grader/testkit/README", "docs/database", "labs/05-cluster/server/README", "docs/refuse",
                     "CHANGELOG"],
}


def section(title: str, pages: dict[str, str]) -> Entry:
    items = [{"text": text, "link": f"/{page}"} for page, text in pages.items()]
    return {"text": title, "collapsed": True, "items": items}


def titled(root: Path, pages: list[str]) -> dict[str, str]:
    return {page: (root / f"{page}.md").read_text().splitlines()[0].lstrip("# ").replace("`", "") for page in pages}


def lab_section(root: Path, manifest: Path) -> Entry:
    lab, folder = json.loads(manifest.read_text()), f"docs/book/{manifest.parent.name}"
    pages = {f"{folder}/README": "Introduction"}
    pages |= {task["chapter"].removesuffix(".md"): f"{task['id']} {task['title']}" for task in lab["tasks"]}
    pages |= titled(root, [f"{folder}/{name}" for name in AFTER_THE_TASKS if (root / folder / f"{name}.md").exists()])
    return section(f"{lab['id']} {lab['title']}", pages)


def sidebar(root: Path) -> list[Entry]:
    decisions = [f"docs/decisions/{path.stem}" for path in sorted(root.glob("docs/decisions/*.md"))]
    return [
        section("Start", titled(root, START)),
        *(lab_section(root, manifest) for manifest in sorted(root.glob("labs/*/lab.json"))),
        *(section(title, titled(root, pages)) for title, pages in AFTER_THE_LABS.items()),
        section("Decision records", titled(root, decisions)),
    ]


def navigation(has_game: bool) -> list[Entry]:
    entries: list[Entry] = [{"text": reader, "link": f"/{page}"} for reader, (page, _) in READERS.items()]
    games = [{"text": "You Are the Scheduler", **SCHEDULER}, *([{"text": "Break Raft", **GAME}] if has_game else [])]
    talks = [{"text": title, "link": f"/evenings/{lab}/index.html", "target": "_self"}
             for lab, title in EVENINGS.items()]
    return [{"text": "Play", "items": games}, {"text": "Talks", "items": talks}, *entries]


def home(has_game: bool) -> str:
    actions = [{"theme": "brand", "text": "Play You Are the Scheduler", **SCHEDULER},
               {"theme": "brand", "text": "Get started", "link": "/README"},
               {"theme": "alt", "text": "Read the story", "link": "/docs/book/README"}]
    image = {"src": "/scheduler.png", "alt": "The game You Are the Scheduler: two threads are about to free one photo"}
    if has_game:
        actions.insert(0, {"theme": "brand", "text": "Play Break Raft", **GAME})
        image = {"src": "/game.png", "alt": "The game Break Raft: two candidates ask a forgetful node for its vote"}
    hero = {
        "name": "Patina",
        "text": "Build a small TiKV in C++20",
        "tagline": "A sharded, replicated, transactional key-value store, with a grader that replays every failure. "
                   "You begin with Rust's rules of ownership.",
        "actions": actions,
        "image": image,
    }
    features = [{"title": reader, "details": text, "link": f"/{page}"} for reader, (page, text) in READERS.items()]
    settings = json.dumps({"layout": "home", "search": False, "hero": hero, "features": features})
    return f"---\n{settings}\n---\n\n## Step through a failing Raft\n"
