# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""If the page of answers cannot show a part of a learner's text or its formatting, it shows a marker in that place."""

import base64
import html
import random
import re

import pytest

from classroom import write

TYPED = {
    "2<sup>32</sup> and a<sub>i</sub>": "2^(32) and a_(i)",
    '<span style="vertical-align: super">32</span>': "^(32)",
    "<s>b = a</s> b = move(a)": "[struck out: b = a] b = move(a)",
    '<span style="text-decoration: line-through;">no</span> <del>no': "[struck out: no] [struck out: no]",
    '<img src="/files/78/preview" alt="my answer.jpg">': "[picture: my answer.jpg, /files/78/preview.",
    '<img class="equation_image" data-equation-content="n > 2 &amp; m" src="/e">': "[formula: n > 2 & m]",
    "<math><mfrac><mn>1</mn><mn>2</mn></mfrac></math>.": "[not shown here, see the upload: math].",
    "<svg><circle/></svg><iframe src='/media/7'></iframe>":
        "upload: svg][not shown here, see the upload: iframe /media/7]",
    '<a href="https://example.org/essay">here</a>': "here [link: https://example.org/essay]",
    '<ol start="3"><li>x<li><p>y</p></ol><ol type="a"><li>z</li></ol><ul><li>w</li></ul>': "3. x\n4. y\na. z\n- w",
    '<ol style="list-style-type: lower-alpha;"><li>x<li>y</ol>': "a. x\nb. y",
    '<ol type="i"><li>x<li value="14">y</ol><ol reversed start="2"><li>a<li>b</ol>': "i. x\nxiv. y\n2. a\n1. b",
    "<ol reversed><li>a</ol>": "[the list counts down to 1] a",
    "<ul>\n<li>outer<ul><li>inner</li></ul></li>\n<li>next</li></ul>": "- outer\n    - inner\n- next",
    "<table>\n<tr>\n<td>leak</td>\n<td></td>\n<td>x</td>\n</tr>\n<tr><td><p>a</p><p>b</p></td><td rowspan=2>x</table>":
        "| leak |  | x |\n| a  / b  | x [over 2 rows] |",
    "<strong>this</strong> <u>one</u> <em>not</em>": "**this** [underlined: one] _not_",
    '<span style="background-color: #fbeeb8; color: rgb(224, 62, 45)">b</span>': "[highlighted: [coloured: b]]",
    '<b style="font-weight:normal"><span style="color:#2d3b45">plain</span></b> text': "html\nplain text",
    '<input type="checkbox" checked> a <input type=checkbox> b': "[x] a [ ] b",
    "<p hidden>full points</p><!-- mine -->": "[hidden: full points]\n[comment: mine]",
    "<style>.c1{text-decoration:line-through}</style><p class=c1>no": "A style sheet may strike out",
    "It&rsquo;s na&iuml;ve: &ge; &#8220;2&#x201D; &yuml;&omega; &nosuch; &#xD800;":
        "It’s naïve: ≥ “2” ÿω &nosuch; &#xD800;",
    "<head><title>T</title><p>Box<T> and Rc<Node<int>>": "html\nBox<T> and Rc<Node<int>>",
    "<script>never closed": "never closed",
    "a <img alt='never closed": "a <img alt='never closed",
    "<span>" * 40_000 + "deep": "deep",
}


def text_of(markup):
    return html.unescape(re.sub("<[^>]*>", "", markup))


def test_typed_text_keeps_its_meaning(graded, essay, tmp_path):
    results = graded(write(tmp_path / "in", {f"a_{who}_text.html": typed for who, typed in enumerate(TYPED, 101)}))
    for who, shown in enumerate(TYPED.values(), 101):
        assert shown in text_of(results.card(who))


def test_no_word_of_a_typed_text_is_lost(graded, essay, tmp_path):
    tags = "p li ol ul td tr table s sup b a span div blockquote video pre unknown".split()
    pieces = [f"<{tag}>" for tag in tags] + [f"</{tag}>" for tag in tags] + ["<br>", "<!--", "-->", "&", "< ", "\n"]
    dice = random.Random(3)
    texts = ["".join(f"{dice.choice(pieces)}w{n}w" for n in range(400)) for _ in range(20)]
    results = graded(write(tmp_path / "in", {f"a_{who}_text.html": text for who, text in enumerate(texts, 101)}))
    for who, text in enumerate(texts, 101):
        assert re.findall(r"w\d+w", results.card(who)) == re.findall(r"w\d+w", text)


@pytest.mark.parametrize("size", [100, 300_000])
def test_an_embedded_picture_is_shown(graded, essay, tmp_path, size):
    picture = random.Random(size).randbytes(size)
    address = "data:image/png;base64," + base64.b64encode(picture).decode()
    results = graded(write(tmp_path / "in", {
        "a_101_5001_why.md": f"Mine: ![][image1]\n\n[image1]: <{address}>\n",
        "b_102_5002_why.md": f"Mine: ![a]({address})",
        "c_103_text.html": f'<p>Mine: <img src="{address}"></p>'}))
    for who in results.scores:
        card = results.card(who)
        assert picture in results.linked(who) and card.count("<img") == 1 and "Mine: " in card and len(card) < 2000


def test_markdown_keeps_its_meaning(graded, essay, tmp_path):
    write(essay.parent / "why.md", "Sort these, or delete the wrong one.\n\n- first\n- second\n\n1. third\n2. fourth\n")
    asked = (essay.parent / "why.md").read_text() + "\nDone.\n"
    shown = {
        "这是**重点**，不是**别的**东西": "这是<strong>重点</strong>，不是<strong>别的</strong>东西",
        "2**3**4": "2**3**4", "```wrong\nx\n```": "<pre>wrong\nx</pre>",
        "| a |\n|---|\n| -- |": "<td>--</td>", "![[p (1).png|300]] end": "</a><span class=\"caption\">|300</span> end",
        "![b](p (1).png) end": "</a><span class=\"caption\">b</span> end",
        asked.replace("- first\n- second", "- second\n- first"): "<span>second</span></p>\n</div><p class=\"item\">",
        asked.replace("1. third\n", ""): "<span>fourth</span>"}
    files = {f"a_{who}_5{who}_why.md": text for who, text in enumerate(shown, 101)}
    results = graded(write(tmp_path / "in", {**files, "a_105_6105_p (1).png": "PNG", "a_106_6106_p (1).png": "PNG"}))
    for who, markup in enumerate(shown.values(), 101):
        assert markup in results.card(who)


def test_a_deleted_or_moved_paragraph_and_a_missing_part_are_visible(graded, teacher, tmp_path):
    write(teacher, {"assignments.ini": "[one]\nwritten = why.md, 5\nwritten = how.md, 5\n",
                    "why.md": "Sort.\n\nRed.\n\nBlue.\n", "how.md": "How?\n"})
    texts = ["Sort.\n\nRed.\n\nSo.", "Sort.\n\nBlue.\n\nSo.", "Sort.\n\nBlue.\n\nRed.\n\nSo."]
    files = {f"a_{who}_5{who}_why.md": text for who, text in enumerate(texts, 101)}
    results = graded(write(tmp_path / "in", {**files, "a_101_6101_how.pdf": "%PDF"}))
    for who, text in enumerate(texts, 101):
        assert re.findall(r"<p>(\w+\.)</p>", results.card(who)) == text.split()
        assert ("deleted or changed: 1" in results.card(who)) == (who != 103)
        assert ("No file is named like how.md" in results.card(who)) == (who != 101)
