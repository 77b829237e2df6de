# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Each program on the slides of lab 01's evening is a program of apps/cats, and does what its slide says."""

import html
import re
import signal
import textwrap

import pytest
from course_files import ROOT

CATS = ROOT / "labs/01-ownership/apps/cats"
SLIDES = (ROOT / "grader/workshop/talks/01/slides.html").read_text()
PROGRAMS = {name: (file, function) for name, file, function in
            re.findall(r'"([\w-]+)", (\w+)::(\w+)', (CATS / "main.cpp").read_text())}


def blocks_of(kind):
    """Returns the HTML attributes and the text of each block of this kind ("listing" or "output") on the slides."""
    return [(attributes, html.unescape(re.sub(r"<.*?>", "", text))) for attributes, text in
            re.findall(rf'<pre class="card {kind}[^"]*"([^>]*)>(.*?)</pre>', SLIDES, re.S)]


def name_in(attributes):
    return re.search(r'data-program="(.*?)"', attributes)[1]


LISTINGS, OUTPUTS = ([block for block in blocks_of(kind) if "data-rust" not in block[0]]
                     for kind in ("listing", "output"))


@pytest.fixture(scope="module")
def play(grade):
    def run_program(name, *words):
        done = grade("play", "01", "cats", name, "--tree", "solutions", *words, status=None)
        done.stderr = re.sub(r"\S*/cats/", "", done.stderr)
        # The slide shows a shell's output, and a shell prints this line after a crash.
        if done.returncode == -signal.SIGSEGV:
            done.stderr += "Segmentation fault\n"
        return done

    return run_program


@pytest.mark.parametrize("attributes, listing", LISTINGS, ids=[name_in(each) for each, _ in LISTINGS])
def test_a_listing_is_the_whole_body_of_its_program(attributes, listing):
    file, function = PROGRAMS[name_in(attributes)]
    source = (CATS / f"{file}.cpp").read_text()
    *types, body = listing.split("\n\n")
    assert f"void {function}() {{\n{textwrap.indent(body, '  ')}\n}}\n" in source
    assert all(each in source for each in types)


def test_each_program_is_on_a_slide():
    assert {name_in(attributes) for attributes, _ in LISTINGS} == set(PROGRAMS)
    assert set(re.findall(r"play 01 cats ([\w-]+)", SLIDES)) <= set(PROGRAMS)
    assert set(PROGRAMS) - {name_in(attributes) for attributes, _ in OUTPUTS} == {"unique", "aliasing"}


@pytest.mark.parametrize("attributes, shown", OUTPUTS, ids=[name_in(each) for each, _ in OUTPUTS])
def test_a_program_prints_what_its_slide_shows(attributes, shown, play):
    if "data-sanitize" in attributes:
        done = play(name_in(attributes), "--sanitize", "asan")
        assert all(f"{stack} by thread T0 here" in done.stderr for stack in ("freed", "previously allocated"))
        error = re.search(r"ERROR: AddressSanitizer: \S+", done.stderr)[0]
    else:
        done = play(name_in(attributes))
        error = done.stderr.splitlines()[-1] if done.returncode != 0 else ""
    assert (done.stdout + error).strip() == shown


def test_the_programs_with_a_picture(play):
    assert play("unique").stdout == "Tom is made\nTom says meow\nTom is destroyed\n"
    assert int(play("aliasing").stdout) not in (3, 5)
    assert "heap-use-after-free" in play("aliasing", "--sanitize", "asan").stderr


@pytest.mark.parametrize("name, named", [
    ("box-moved", ["std::move(mine)"]), ("borrow", ["cat.reset()"]), ("ref-cell", ["borrow_mut()", "ages.borrow()"])])
def test_an_assertion_names_the_lines_that_the_answer_says(name, named, play):
    places = re.findall(r"(\w+\.cpp):(\d+)", play(name).stderr.splitlines()[-1])
    for (file, number), code in zip(places, named, strict=True):
        assert code in (CATS / file).read_text().splitlines()[int(number) - 1]


def test_a_copy_of_a_box_does_not_compile(run, need):
    source = (CATS / "with_box.cpp").read_text().replace("std::move(mine)", "mine")
    folders = (CATS, ROOT / "solutions/01-ownership/src", ROOT / "labs/01-ownership/include")
    refused = run(need("g++"), "-std=c++20", "-fsyntax-only", *(f"-I{each}" for each in folders), "-xc++", "-",
                  input=source, status=1)
    assert "deleted function" in refused.stderr


def test_the_rust_program_is_that_of_the_hosts_page():
    """The stage `rust` compiles the programs of all pages, but not those of slides. So the slide's program must equal
    the page's.
    """
    (program,), (message,) = ([text for attributes, text in blocks_of(kind) if "data-rust" in attributes]
                              for kind in ("listing", "output"))
    assert f"```rust\n{program}\n```\n\n```text\n{message}\n```" in (ROOT / "docs/workshop-ownership.md").read_text()


def test_an_unknown_name_gets_the_list(play):
    done = play("dog")
    assert (done.returncode, re.findall(r"cats ([\w-]+)$", done.stdout, re.M)) == (2, list(PROGRAMS))
