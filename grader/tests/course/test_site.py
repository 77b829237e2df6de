# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Tests the book's site. The site is built to be served under /book/, and not at the root of its web server."""

import html.parser
import re
from urllib.parse import unquote, urljoin, urlsplit

import pytest
from course_files import TASKS
from stepper import served


class Page(html.parser.HTMLParser):
    def __init__(self, text):
        super().__init__()
        self.ids, self.links, self.loaded = {""}, set(), set()
        self.feed(text)

    def handle_starttag(self, tag, attributes):
        for name, value in attributes:
            if name == "id":
                self.ids.add(value)
            elif name in ("href", "src") and not value.startswith("data:"):
                (self.links if tag == "a" else self.loaded).add(value)


@pytest.fixture(scope="module")
def site(built_site):
    """Maps the URL path of each file of the site to its parsed page."""
    files = {f"/book/{path.relative_to(built_site)}": Page(path.read_text() if path.suffix == ".html" else "")
             for path in built_site.rglob("*") if path.is_file()}
    return {**files, "/book/": files["/book/index.html"]}


def test_every_link_has_its_page_and_anchor(site):
    broken = []
    for address, page in site.items():
        for link in page.links | page.loaded:
            target = urlsplit(urljoin(address, link))
            if not target.scheme and unquote(target.fragment) not in getattr(site.get(target.path), "ids", ()):
                broken.append((address, link))
    assert broken == []


def test_nothing_is_loaded_from_another_host(site):
    assert [link for page in site.values() for link in page.loaded if urlsplit(link).netloc] == []


def test_the_sidebar_leads_to_every_page(root, site):
    pages = {f"/book/{path.relative_to(root).with_suffix('.html')}" for path in root.glob("docs/**/*.md")}
    assert pages - site["/book/docs/refuse.html"].links == set()


def test_each_failing_run_is_embedded_in_the_page_of_its_task(site):
    for task in ("1a", "2b", "3a", "3b"):
        page = TASKS[task]["chapter"].replace(".md", ".html")
        assert f"/book/runs/{task}.html" in site[f"/book/{page}"].loaded
    assert "broken" in site["/book/runs/3a.html"].ids


def test_every_page_has_a_preview_with_a_picture_of_the_site(built_site, site):
    for file in built_site.rglob("*.html"):
        [picture] = re.findall(r'<meta property="og:image" content="https://example.org([^"]*)"', file.read_text())
        assert picture in site, file


def test_the_three_evenings_are_linked_from_the_home_page(site):
    for lab in ("01", "02", "03"):
        assert f"/book/evenings/{lab}/index.html" in site["/book/"].links
        assert f"/book/evenings/{lab}/slides.zh.html" in site


QUERIES = {"Arc<T>": "2a-", "Box<T>": "1a-", "Rc<T>": "1b-", "事务": "README.zh-CN", "分片": "README.zh-CN",
           "ABA": "docs/book/", "NOT_IMPLEMENTED": "docs/"}


@pytest.fixture(scope="module")
def reading(built_site, browse, tmp_path_factory):
    top = tmp_path_factory.mktemp("site")
    (top / "book").symlink_to(built_site)
    pages = ["index.html", "README.html", *(TASKS[task]["chapter"].replace(".md", ".html") for task in ("1a", "3a"))]
    with served(top) as url:
        return browse("site_use.mjs", url + "book/", pages=pages, queries=list(QUERIES))


def test_axe_finds_no_serious_violation_and_the_diagrams_fit_a_phone(reading):
    assert reading["violations"] == []
    assert reading["wideDiagrams"] == []


@pytest.mark.parametrize("query", QUERIES, ids=range(len(QUERIES)))
def test_the_search_finds_a_page_for_learners_first(reading, query):
    first_three = reading["results"][query]
    assert any(QUERIES[query] in address for address in first_three)
    assert not re.search("decisions|architecture|CONTRIBUTING", first_three[0])
