# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Checks that the workshop's slides and pages agree with the real code: the recorded runs, the listings, the API card
and the game's narration.
"""

import html
import json
import os
import re

import pytest
from rooms import ROOT, WORK

HERE = ROOT / "grader/tests/workshop"
PAGES = ROOT / "grader/workshop/pages"
TALKS = ROOT / "grader/workshop/talks"

# For each listing on the slides, a C++ condition that must hold after the listing has run.
CLAIMS = {
    "box": '*capital == "Oslo"',
    "record": "!won && record == 70 && seen == 70",
    "arc": "one.joinable() && two.joinable()",
    "mutex": "visits->with([](int& count) { return count; }) == 2",
    "channel": "sum == 6",
    "par": "sum == 332833500",
    "futures": "time.now() - start == 100ms",
}
PRELUDE = """
using namespace patina;
using namespace std::chrono_literals;
void together(auto first, auto second) { const std::jthread one(first), two(second); }
int main() {
  VirtualTime time;
  Executor executor(time);
  const auto start = time.now();
"""


def record(name, printed):
    """Parses the explorer's report on one bug. Returns the function's code, the steps at its lines, and the verdict."""
    source = (HERE / "five_bugs/main.cpp").read_text().splitlines()
    first = source.index(f"void {name}() {{") + 1
    code = [line[2:] for line in source[first:source.index("}", first)]]
    found = list(re.finditer(r"^(>>)? +\d+\. thread (\d)  (.*?)(?:  \S+:(\d+))?$", printed, re.M))
    steps = [dict(thread=int(step[2]), line=line, event=re.sub(r" \(seq_cst.*|.* : ", "", step[3]),
                  is_marked=bool(step[1])) for step in found
             if 0 <= (line := int(step[4] or 0) - 1 - first) < len(code) and (step[1] or step[2] != "0")]
    verdict = printed[found[-1].end():].strip().splitlines()[0]
    return dict(code=code, steps=steps, verdict=re.sub(r"/.*main.cpp:\d+: ", "", verdict))


@pytest.mark.full
def test_the_five_bugs_are_real_runs(run, pytestconfig):
    if os.uname().machine != "x86_64":
        pytest.skip("the explorer runs std::thread only on x86-64")
    folder = WORK / "five-bugs"
    run("cmake", "-S", HERE / "five_bugs", "-B", folder)
    run("cmake", "--build", folder)
    names = re.findall(r'data-run="(\w+)"', (TALKS / "03/slides.html").read_text())
    runs = {name: record(name, run(folder / "five_bugs", name, status=1, merged=True).stdout) for name in names}
    kinds = [each["verdict"].partition(":")[0] for each in runs.values()]
    assert kinds == ["data race", "failed assertion", "deadlock", "use after free", "double free"]
    if pytestconfig.getoption("rewrite"):
        (PAGES / "runs.json").write_text(json.dumps(runs) + "\n")
    assert runs == json.loads((PAGES / "runs.json").read_text()), "run this test with --rewrite"


@pytest.mark.full
def test_the_listings_do_what_the_slides_say(run, need, tmp_path):
    listings = dict(re.findall(r'data-example="(\w+)"><code>([^<]*)', (TALKS / "02/slides.html").read_text()))
    assert set(listings) == set(CLAIMS)
    headers = [f"patina/{name}.hpp" for name in ("arc", "box", "channel", "executor", "mutex", "par", "task")]
    start = "".join(f"#include <{name}>\n" for name in ("cassert", "iostream", "thread", *headers)) + PRELUDE
    blocks = {name: f"{{\n{html.unescape(code)}\nassert({CLAIMS[name]});\n}}\n" for name, code in listings.items()}
    folders = [*ROOT.glob("solutions/*/src"), *ROOT.glob("labs/*/include")]
    compiler = [need("g++"), "-std=c++20", "-pthread", *(f"-I{path}" for path in folders), "-x", "c++", "-"]
    run(*compiler, "-o", tmp_path / "listings", input=start + "".join(blocks.values()) + "}")
    assert run(tmp_path / "listings", timeout=60).stdout == "Oslo" * 3
    capturing = blocks["par"].replace("[](std::size_t n) {", "[&](std::size_t n) { total += n;")
    refused = run(*compiler, "-fsyntax-only", input=f"{start}std::size_t total = 0;{capturing}}}", status=1)
    assert "Sync" in refused.stderr


@pytest.mark.parametrize("lab", ["02-concurrency", "03-raft"])
def test_the_card_names_only_what_the_headers_have(lab):
    folders = ("labs/01-ownership/include/patina/base", f"labs/{lab}/include", f"solutions/{lab}/src")
    code = "".join(file.read_text() for folder in folders for file in (ROOT / folder).rglob("*.hpp"))
    terms = " ".join(re.findall(r"<dt>(.*?)<dd>", (TALKS / lab[:2] / "card.html").read_text()))
    assert terms and set(re.findall(r"\w\w+", terms)) <= set(re.findall(r"\w+", re.sub("//.*", "", code)))


def test_the_narration(run, need):
    run(need("node"), HERE / "story.test.mjs")
