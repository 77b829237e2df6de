# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""A written answer is identified by its content, and the teacher sees every file that was handed in."""

import html
import random
import re

import pytest

from classroom import BOX, OWN_BOX, QUESTIONS, ROOT, write, zip_of

LARGE = random.Random(1).randbytes(300_000)  # more than a source file may have
FORMATS = {
    "essay.pdf": lambda text: b"%PDF" + text, "scan.pdf": lambda text: LARGE + text,
    "IMG_1.JPG": lambda text: LARGE + text, "photo.heic": lambda text: text, "README.md": lambda text: text,
    "long.txt": lambda text: b"word " * 60_000 + text, "page.html": lambda text: b"<p>" + text,
    "essay.docx": lambda text: zip_of({"word/document.xml": text}), "talk.key": lambda text: b"\0" + text}


def text_of(markup):
    return html.unescape(re.sub("<[^>]*>", "", markup))


@pytest.mark.parametrize("is_packed", [False, True], ids=["loose", "packed"])
@pytest.mark.parametrize("late", ["", "LATE_"], ids=["on time", "late"])
def test_a_replaced_answer_is_held_back_in_any_format(graded, essay, tmp_path, is_packed, late):
    def download(name, text, mark="", upload=5000):
        files = {}
        for who, (file, make) in enumerate(FORMATS.items(), 101):
            if is_packed:
                files[f"a_{mark}{who}_{upload + who}_one.zip"] = zip_of({f"assignments/one/{file}": make(text)})
            else:
                files[f"a_{mark}{who}_{upload + who}_{file}"] = make(text)
        return write(tmp_path / name, files)

    first = download("in", b"a draft")
    results = graded(first, "--for", "canvas")
    for who in results.scores:
        results.decide(who, written="2")
    grades = graded(first).gradebook()
    assert list(grades.values()) == ["2"] * len(FORMATS)

    second = download("in (1)", b"all new", late, 6000)
    assert graded(second, status=1).said.count("written answer has changed") == len(FORMATS)
    assert results.gradebook() == grades and not any(results.column("late").values())
    assert all(len(results.linked(who)) == 2 for who in grades)
    graded(second, "--publish", "--held", "confirm")
    assert all(len(results.linked(who)) == 1 for who in grades)
    assert set(results.column("late").values()) == {"yes" if late else ""}


def test_an_answer_that_is_only_renamed_or_saved_again_is_the_same(graded, essay, tmp_path):
    source = write(tmp_path / "in", {"a_101_5001_one.zip": zip_of({"why.md": "Ça va\n", "a.pdf": LARGE})})
    graded(source).decide("101", written="3")
    write(source, {"a_101_5001_one.zip": zip_of({"why (1).md": "Ça va\r\n".encode("utf-16"), "b.pdf": LARGE})})
    assert graded(source).scores == {"101": "3"}


def test_keep_refuses_a_late_answer(graded, essay, tmp_path):
    results = graded(write(tmp_path / "in", {"a_101_5001_a.pdf": "first"}))
    results.decide("101", written="3", decision="keep")
    graded(write(tmp_path / "in (1)", {"a_LATE_101_5002_a.pdf": "second"}), "--publish")
    assert (results.scores, results.column("late"), results.linked("101")) == ({"101": "3"}, {"101": ""}, {b"first"})


def test_every_file_is_shown_or_listed(graded, essay, tmp_path):
    write(essay, "[one]\n1a = 30\nwritten = why.md, 10\n")
    course = {name: (ROOT / name).read_bytes() for name in ("grade", "README.md", "docs/refuse.md")}
    results = graded(write(tmp_path / "in", {
        "a_101_5001_box.hpp": OWN_BOX, "a_101_5002_README.md": "My own words",
        "b_102_5003_one.zip": zip_of({"labs/" + BOX: OWN_BOX, "assignments/one/photo.jpg": LARGE}),
        "c_103_5004_one.zip": zip_of({"box.hpp": OWN_BOX, "why.md": "See ![the order](img/my%20order.png) here",
                                      "img/my order.png": "PNG", "main.cpp": "int main() {}", "a.out": b"\0ELF"}),
        "d_104_5005_all.zip": zip_of({**course, "labs/" + BOX: OWN_BOX, "build/essay.pdf": "%PDF"}),
        "e_105_text.html": "<head><title>T</title></head><p>Typed: Box&lt;T&gt;</p>"}))
    assert "My own words" in results.card("101")
    assert "<img" in results.card("102") and results.linked("102") == {LARGE}
    shown, unused = results.card("103").split("not used")
    assert re.search('See <a [^>]*><img [^>]*></a><span[^>]*>the order<', shown) and shown.count("<img") == 1
    assert re.findall("<li>(.*?)</li>", re.sub("</?a.*?>", "", unused)) == ["a.out", "main.cpp"]
    assert text_of(results.card("104")).endswith("build/essay.pdffiles of the course or of tools: 3\n")
    assert "Typed: Box<T>" in text_of(results.card("105"))
    assert [who for who in sorted(results.scores) if "No written answer" in results.card(who)] == ["104"]


def test_moodles_online_text_is_an_answer(graded, essay, tmp_path):
    results = graded(write(tmp_path / "in", {
        "Dev Dutt_204_assignsubmission_onlinetext/onlinetext.html": "<p>1. Order.</p><p>2. No null.</p>",
        "Zoë Öst_205_assignsubmission_file/Antwort.txt": "Größe zählt, und die Box ändert sich.".encode("cp1252")}),
        "--encoding", "CP850")
    assert "1. Order.\n2. No null." in results.card("204") and "Größe zählt" in results.card("205")


def test_the_questions_are_dimmed_and_markdown_is_rendered(graded, essay, tmp_path):
    answer = QUESTIONS.replace("last?\n", "last?\n\nIt may **look** at `*this`, a T* or a_b_c.\n") + (
        "\n- one\n\n```cpp\nif (a < b) *p = *q;\n```\n\n| x | `a|b` |\n|---|---|\n| 1 | 2 |\n")
    results = graded(write(tmp_path / "in", {"a_101_5001_why.md": answer, "b_102_5002_why.md": answer}))
    assert results.card("101").count('<div class="asked">') == 3
    for part in ("last?</h3>\n</div><p>It may <strong>look</strong> at <code>*this</code>, a T* or a_b_c.</p>",
                 "<pre>if (a &lt; b) *p = *q;</pre>", "<th><code>a|b</code></th></tr><tr><td>1</td>"):
        assert part in results.card("101")


def test_a_learners_text_stays_text(graded, essay, tmp_path):
    """Whatever a learner types, every word appears on the page, and the page has no tags or URLs but the grader's own.
    """
    pieces = ["<script>", "<img src=x onerror=y>", '"', "&amp;", "`", "```", "*", "**", "_", "![", "](", ")", "|", "#",
              "\\", "> ", "- ", "1. ", "\n", "\n\n", "    ", " ", "![a](//host.example/p.png)", '!["><b>](p.svg)']
    dice = random.Random(7)
    texts = ["".join(dice.choice(pieces) + dice.choice(["", "", f"w{n}w"]) for n in range(300)) for _ in range(30)]
    files = {f"a_{who}_5{who}_one.zip": zip_of({"why.md": text, "p.svg": "<svg/>", '"><b>.html': text, "x.js": "f()"})
             for who, text in enumerate(texts, 100)}
    results = graded(write(tmp_path / "in", files))
    ours = set("article header h2 h3 span a div p pre code em strong blockquote table tr th td hr img ul li".split())
    for who, text in enumerate(texts, 100):
        card = results.card(who)
        assert set(re.findall(r"</?(\w+)", card)) <= ours
        assert set(re.findall(r" ([\w-]+)=\"", " ".join(re.findall("<[^>]*>", card)))) <= {
            "class", "id", "href", "src", "alt", "loading", "tabindex"}
        assert all(re.fullmatch(r"(reports|records/answers)/\w+\.txt", to) for to in re.findall('href="(.*?)"', card))
        assert all(re.fullmatch(r"records/answers/\w+\.svg", to) for to in re.findall('src="(.*?)"', card))
        markdown = card.split('<div class="answer">')[1]
        assert "why.md" in markdown and set(re.findall(r"w\d+w", text)) == set(re.findall(r"w\d+w", markdown))
