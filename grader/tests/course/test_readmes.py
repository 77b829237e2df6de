# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The READMEs of the grader, the testkit and the server name all their folders, and refer only to files and anchors
that exist.
"""

import re

import pytest
from course_files import ROOT

pytestmark = pytest.mark.parametrize("folder", ["grader", "grader/testkit", "labs/05-cluster/server"])


def anchors_of(page):
    headings = re.findall(r"(?m)^#+ (.*)", page.read_text())
    return {re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings}


def test_it_names_every_folder(folder):
    named = set(re.findall(r"`([\w-]+)/`", (ROOT / folder / "README.md").read_text()))
    present = {path.name for path in (ROOT / folder).glob("[a-z]*") if path.is_dir()}
    assert present - named == set()


def test_its_links_and_sources_exist(folder):
    text = (ROOT / folder / "README.md").read_text()
    sources = re.findall(r"`([\w/]+\.[ch]pp)`", text)
    assert sources and [source for source in sources if not (ROOT / folder / source).is_file()] == []
    for page, anchor in re.findall(r"\]\(([^)#]+)#?([^)]*)\)", text):
        assert anchor in {"", *anchors_of(ROOT / folder / page)}, page
