# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""In Chromium, answers.html shows an HTML answer whole, on the screen and on paper, and runs and loads none of it."""

import base64
import json
import random
import re
import shutil
from types import SimpleNamespace

import pytest
from answers_page import answers_of
from classroom import ROOT, write, zip_of

pytestmark = pytest.mark.full

DRAWING = '<svg xmlns="http://www.w3.org/2000/svg" width="200" height="40"><text y="20">{}</text></svg>'
GOOGLE_DOCS = """<style>@import url(sheet.css);ol{margin:0;padding:0}.c1{text-decoration:line-through}
  span{text-decoration:none}.c2{vertical-align:super}ol.lst-0{list-style-type:none}ol.start{counter-reset:n 2}
  .lst-0>li{counter-increment:n}.lst-0>li:before{content:"" counter(n,lower-latin) ". "}</style>
  <body class="c9"><ol class="lst-0 start"><li><span class="c1">no</span><span class="c2">32</span></li></ol>"""
WORD = """<html xmlns:o="urn:x"><head><!--[if gte mso 9]><xml><o:Author>A</o:Author></xml><![endif]-->
  <style><!-- @font-face {font-family:F} span.msoDel {mso-style-name:""; text-decoration:line-through;} --></style>
  </head><body><p class=MsoNormal><![if !supportLists]>1. <![endif]><span class=msoDel>old</span><o:p></o:p></p>"""

# What the browser shows for each source. answers.mjs writes a style that it finds on a text as {style:text}.
SHOWN = {
    "2<sup>32</sup> and a<sub>i</sub>": "2{super:32} and a{sub:i}",
    '<span style="vertical-align: super">32</span>': "{super:32}",
    '<s>a</s><strike>b</strike><del>c</del><span style="text-decoration: line-through;"><b>d':
        "{line-through:a}{line-through:b}{line-through:c}{line-through:{bold:d}}",
    '<b style="font-weight:normal">plain <u>one</u></b>': "plain {underline:one}",
    GOOGLE_DOCS: "{line-through:no}{super:32}",
    WORD: "1. {line-through:old}",
    '<img src="/files/78/preview" alt="mine.jpg">':
        "[picture that is not shown here, see the upload: mine.jpg, /files/78/preview]",
    '<img class="equation_image" data-equation-content="n > 2 &amp; $&" src="/e">': "[formula: n > 2 & $&]",
    '<math alttext="1/2"><mn>1</mn></math><iframe src="/media/7"></iframe>':
        "[not shown here, see the upload: math 1/2] 1 [not shown here, see the upload: iframe /media/7]",
    '<a href="https://example.org/essay">here</a>': "here [link: https://example.org/essay]",
    '<input type="checkbox" checked> a <input type=checkbox> b <input value=c>': "[x] a [ ] b [c]",
    '<p hidden>a</p><!-- b --><p style="display:none;font-size:0">c</p><template>d</template><details>e':
        "a [comment: b] cde",
    "<form>a<input name=firstChild><input name=hasAttribute>b</form>c": "a[][]bc",
    "It&rsquo;s Box<T> and map<int, char>": "It’s Box<t> and map<int, char>",
    "<span>" * 2000 + "deep": "deep",
}
UNFINISHED = ["<script>never closed", "a <img alt='never > closed", "if a <b then"]


@pytest.fixture(scope="module")
def browser_folder(run, need):
    folder = shutil.copytree(ROOT / "grader/tests/workshop/browser", ROOT / "build/answers-test", dirs_exist_ok=True)
    shutil.copy(ROOT / "grader/tests/teaching/answers.mjs", folder)
    run(need("npm"), "install", "--ignore-scripts", "--no-audit", "--prefer-offline", cwd=folder)
    return folder


@pytest.fixture
def browse(grade, run, need, small_course, essay, browser_folder, tmp_path):
    """Grades these files, opens answers.html at its last card, and prints it. A screenshot stays in browser_folder."""

    def open_page(files):
        page = answers_of(grade, small_course, tmp_path, files)
        pdf = browser_folder / "answers.pdf"
        anchor = re.search('id="(.*?)"', list(page.cards.values())[-1])[1]
        done = run("node", "answers.mjs", need("chromium"), f"{page.file.as_uri()}#{anchor}", pdf, cwd=browser_folder)
        seen = SimpleNamespace(**json.loads(done.stdout), paper=run(need("pdftotext"), "-raw", pdf, "-").stdout)
        seen.answers = [seen.answers[who] for who in sorted(seen.answers)]
        assert seen.troubles == [] and seen.isTargetInView
        ours = r".*/out/(answers\.html(#.*)?|records/answers/\w+\.svg)"
        assert [url for url in seen.requests if not re.fullmatch(ours, url)] == []
        return seen

    return open_page


def typed_in(texts):
    return {f"a_{who}_text.html": text for who, text in enumerate(texts, 101)}


def test_html_keeps_its_meaning(browse):
    lists = ('<ol type="i" start="3"><li>x<li value="14">y</ol>'
             '<ol reversed style="list-style: upper-alpha"><li>v<li>w</ol>')
    spans = "<table><tr><td rowspan=2>tall<td colspan=2>wide<tr><td>left<td>right</table>"
    seen = browse(typed_in([*SHOWN, *UNFINISHED, lists, spans]))
    assert seen.answers[:len(SHOWN)] == list(SHOWN.values())
    for source, shown in zip(UNFINISHED, seen.answers[len(SHOWN):]):
        assert shown.endswith(f"Its source follows.] {source}")
    assert seen.answers[-1] == "{2 rows:tall}{2 columns:wide}leftright"
    assert re.search(r"iii\. ?x\sxiv\. ?y\sB\. ?v\sA\. ?w", seen.paper) and re.search(r"c\. ?no", seen.paper)


def test_nothing_of_an_answer_runs_loads_or_restyles_the_page(browse):
    """All addresses name files in the test's own folder, from which the page may load pictures."""
    run = "console.error('ran')"
    seen = browse(typed_in([
        f'<script>{run}</script><script src="a.js"></script><img src="a.png" onerror="{run}" srcset="b.png 2x">',
        f'<svg onload="{run}"><image href="a.png"/></svg><details open ontoggle="{run}">a</details>'
        '<video poster=a.png>',
        '<link rel=stylesheet href=a.css><meta http-equiv=refresh content="0;url=a.html"><iframe src=a.html></iframe>'
        '<object data=a.html></object><embed src=a.html><input type=image src=a.png><base href="a/">',
        '<body background=a.png><p style="background:url(a.png);list-style:url(a.png);content:url(a.png)">a</p>',
        '<style>@import "a.css"; @font-face{font-family:F;src:url(a.woff)} *, :host{font-family:F;display:none;'
        'position:fixed;color:white;opacity:0;margin-left:-999em} @media all{p::before{content:image-set("a.png" 1x)}}'
        'p{--a:url(a.png);content:var(--a); & b{background:url(a.png)}}</style><p>still<b>here</b></p>']))
    assert len(seen.requests) == 1 and "stillhere" in seen.paper.replace(" ", "")
    assert seen.answers[-1] == "still{bold:here}"


def test_no_word_is_lost(browse):
    tags = "p li ol ul td tr table s sup b a span div blockquote video pre unknown select option svg math".split()
    pieces = [f"<{tag}>" for tag in tags] + [f"</{tag}>" for tag in tags] + ["<br>", "<!-- c -->", "&", "< ", "\n"]
    dice = random.Random(3)
    texts = ["".join(f"{dice.choice(pieces)}w{n}w " for n in range(200)) for _ in range(10)]
    seen = browse(typed_in(texts))
    for text, shown in zip(texts, seen.answers, strict=True):
        assert sorted(re.findall(r"w\d+w", shown)) == sorted(re.findall(r"w\d+w", text))


def test_long_and_wide_answers_print_whole_with_their_pictures(browse, teacher):
    write(teacher / "why.md", "Why?\n" * 150 + "Last question\n")
    row = "<tr>" + '<td nowrap style="width:9em;white-space:nowrap">§§§§§§' * 40
    embedded = base64.b64encode(DRAWING.format("Embedded").encode()).decode()
    seen = browse({
        "a_101_5001_why.html": "<p>A paragraph.</p>" * 120 + f'<table width="4000">{row * 3}</table><pre>{"¶" * 500}',
        "a_102_5002_one.zip": zip_of({"why.md": "|" + "¤" * 500 + "\n![](a.svg)\n", "a.svg": DRAWING.format("Named")}),
        "a_103_5003_one.zip": zip_of({
            "why.html": f'Before<img src="x/b%20c.svg">between<img src="data:image/svg+xml;base64,{embedded}">after',
            "b c.svg": DRAWING.format("Beside")}),
        **{f"a_{who}_5{who}_why.md": "Line\n" * 60 for who in range(104, 120)}})
    assert [seen.paper.count(text) for text in ("A paragraph.", "§", "¶", "¤", "Last question", "Named")] == [
        120, 6 * 40 * 3, 500, 500, 1, 1]
    assert sum(url.endswith(".svg") for url in seen.requests) == 3
    assert re.search("Before.*Beside.*between.*Embedded.*after", seen.paper, re.S)
