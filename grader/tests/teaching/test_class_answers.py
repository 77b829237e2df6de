# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""answers.html shows every file that was handed in, under the part that it answers, and texts as they were typed."""

import base64
import functools
import hashlib
import random
import re

import pytest
from answers_page import answers_of, text_of
from classroom import BOX, OWN_BOX, QUESTIONS, ROOT, csv_of, participant, write, zip_of

LARGE = random.Random(1).randbytes(300_000)  # more than a source file may have


@pytest.fixture
def page_of(grade, small_course, essay, tmp_path):
    return functools.partial(answers_of, grade, small_course, tmp_path)


def ask(teacher, parts):
    lines = "".join(f"written = {part}, {points}\n" for points, part in enumerate(parts, 1))
    write(teacher, {"assignments.ini": "[one]\n" + lines, **{part: f"Question of {part}?\n" for part in parts}})


def typed(card):
    """The texts on a card, without their pictures."""
    texts = re.findall(r'<div class="typed">(.*?)</div>', card, re.S)
    return [text_of(re.sub("(<figure.*?</figure>)+", "\n", text)) for text in texts]


def test_each_answer_has_its_part_and_column_in_the_assignments_order(page_of, teacher):
    parts = [f"{letter}.md" for letter in "zyxwvutsrq"]
    ask(teacher, parts)
    page = page_of({"a_101_5001_one.zip": zip_of({part: f"About {part}" for part in parts})})
    assert list(page.sections(101)) == [f"Part {part}" for part in parts]
    for points, (part, section) in enumerate(zip(parts, page.sections(101).values()), 1):
        assert f'Column "{part} (of {points})"' in text_of(section) and typed(section) == [f"About {part}\n"]
    assert re.findall(r"Question of (\S+)\?", page.file.read_text()) == parts


def test_a_file_counts_for_the_part_that_it_is_named_after_or_else_for_all(page_of, teacher):
    parts = ["part1.md", "part10.md", "part2.md", "why.md", "why-not.md", "q.md", "q-1.md"]
    ask(teacher, parts)
    named = {"part1 (1).md": "part1.md", "part1-1.md": "part1.md", "PART2.pdf": "part2.md", "part10.txt": "part10.md",
             "Copy of part2.docx": "part2.md", "part1.md.pdf": "part1.md", "scans/part2_3.jpg": "part2.md",
             "why-not (2).pdf": "why-not.md", "why.key": "why.md", "q-1.md": "q-1.md", "q (1).md": "q.md",
             "q-2.md": "q.md"}
    unnamed = ["essay.pdf", "part3.md", "part1 and part2.pdf", "part1+2.pdf", "part1,2.pdf", "why-so.md", "aq.md",
               "part1和2.md", "part1/notes.md"]
    names = [*named, *unnamed]
    page = page_of({f"a_{who}_5{who}_one.zip": zip_of({name: "Mine"}) for who, name in enumerate(names, 101)})
    for who, name in enumerate(names, 101):
        found = [heading for heading, section in page.sections(who).items() if "records/answers" in section]
        shared = "Files that count for several parts: " + ", ".join(parts)
        assert found == [f"Part {named[name]}" if name in named else shared], name
        assert page.cards[who].count("No file is named like") == (0 if name in named else len(parts))


def test_a_part_without_an_answer_and_deleted_questions_are_pointed_out(page_of, teacher):
    ask(teacher, ["why.md", "how.md"])
    write(teacher / "why.md", "Sort.\n\nRed.\n\nBlue.\n")
    texts = ["Sort.\n\nRed.\n\nSo.", "Sort.\n\nBlue.\n\nRed.\n\nSo.", "Sort.\r\nRed.\r\nBlue.", "My own file"]
    page = page_of({f"a_{who}_5{who}_why.md": text for who, text in enumerate(texts, 101)})
    assert all("No written answer" in page.sections(who)["Part how.md"] for who in page.cards)
    assert [who for who, card in page.cards.items() if "lacks or has changed: 1" in card] == [101]
    assert [who for who, card in page.cards.items() if "without writing in it" in card] == [103]
    assert re.findall('"asked">(.*?)<', page.cards[102]) == ["Sort.", "Blue."]


def test_every_file_is_shown_or_listed(page_of, essay):
    write(essay, "[one]\n1a = 30\nwritten = why.md, 10\n")
    course = {name: (ROOT / name).read_bytes() for name in ("grade", "README.md", "docs/refuse.md")}
    page = page_of({
        "a_101_5001_box.hpp": OWN_BOX, "a_101_5002_README.md": "My own words",
        "b_102_5003_one.zip": zip_of({"labs/" + BOX: OWN_BOX, "assignments/one/photo.jpg": LARGE}),
        "c_103_5004_one.zip": zip_of({"box.hpp": OWN_BOX, "why.md": "So", "main.cpp": "int main() {}",
                                      "a.out": b"\0ELF"}),
        "d_104_5005_all.zip": zip_of({**course, "labs/" + BOX: OWN_BOX, "build/essay.pdf": "%PDF"}),
        "e_105_text.html": "<p>Typed: Box&lt;T&gt;</p>"})
    assert typed(page.cards[101]) == ["My own words\n"]
    assert "<img" in page.cards[102] and page.linked(102) == {LARGE}
    assert re.search("not shown here: a.out\n+Handed in, and not used: main.cpp", text_of(page.cards[103]))
    assert text_of(page.cards[104]).endswith("build/essay.pdffiles of the course or of tools: 3\n")
    assert typed(page.cards[105]) == ["<p>Typed: Box&lt;T&gt;</p>"]
    assert [who for who, card in page.cards.items() if "No written answer" in card] == [104]


def test_a_texts_copy_is_named_by_the_checksum_that_older_results_have(page_of):
    page = page_of({"a_101_5001_why.md": "Ça va\r\n".encode("utf-16"), "a_102_text.html": "<p>Ça va</p>\n"})
    for who, text in ((101, "Ça va\n"), (102, "<p>Ça va</p>\n")):
        assert f"records/answers/{hashlib.sha256(text.encode()).hexdigest()[:32]}.txt" in page.cards[who]


def test_moodles_online_text_is_an_answer(page_of, tmp_path):
    sheet = csv_of([participant(204, "Dev Dutt", top=100), participant(205, "Zoë Öst", top=100)])
    page = page_of({
        "Dev Dutt_204_assignsubmission_onlinetext/onlinetext.html": "<p>1. Order.</p>",
        "Zoë Öst_205_assignsubmission_file/Antwort.txt": "Größe zählt, und die Box ändert sich.".encode("cp1252")},
        "--encoding", "CP850", "--for", "moodle", "--worksheet", write(tmp_path / "sheet.csv", sheet))
    assert '<div class="html">' in page.cards[204] and "1. Order." in page.cards[204]
    assert "Größe zählt" in page.cards[205]


def test_a_picture_follows_the_line_that_names_it(page_of):
    text = "See ![the order](img/My%20order.png) here\n![[b/1.png|300]]\nnot fig-2.png\n"
    pictures = {name: name for name in ("my order.png", "a/1.png", "b/1.png", "2.png")}
    card = page_of({"a_101_5001_one.zip": zip_of({"why.md": text, **pictures})}).cards[101]
    assert typed(card) == [text] and card.count("<img") == 4
    assert re.findall(r'([^>\n]+)<figure data-name="(.*?)"', card) == [
        (text.splitlines()[0], "my order.png"), (text.splitlines()[1], "b/1.png")]


@pytest.mark.parametrize("size", [100, 300_000])
def test_an_embedded_picture_is_shown_with_its_text(page_of, teacher, size):
    ask(teacher, ["why.md", "how.md"])
    picture = random.Random(size).randbytes(size)
    address = "data:image/png;base64," + base64.b64encode(picture).decode()
    write(teacher / "why.md", "Look: ![](data:image/gif;base64,R0lGODlh)\n")
    page = page_of({"a_101_5001_how.md": f"Mine: ![][image1]\n\n[image1]: <{address}>\n",
                    "b_102_5002_how.md": f"Mine: ![a]({address})",
                    "c_103_5003_how.html": f'<p>Mine: <img src="{address}"></p>'})
    for who, card in page.cards.items():
        assert picture in page.linked(who) and card.count("<img") == 1 and len(card) < 3000
        assert "<img" in page.sections(who)["Part how.md"]
    assert '<img src="data:image/gif;base64,R0lGODlh"' in page.file.read_text()


def test_a_learners_text_stays_as_typed(page_of):
    """Whatever a learner types appears on the page unchanged, and the page has no tags or URLs but the grader's own."""
    pieces = ["<script>", "<img src=x onerror=y>", '"', "&amp;", "```", "**", "|", "||", "#", "\\", "\n", "\n\n", "%",
              "%0A", "    ", "\t", "![a](//host.example/q.png)", '!["><b>](p.svg)', "</div>", QUESTIONS]
    dice = random.Random(7)
    texts = ["".join(dice.choice(pieces) + dice.choice(["", f"w{n}"]) for n in range(300)) + ".\n" for _ in range(30)]
    page = page_of({f"a_{who}_5{who}_one.zip": zip_of({"why.md": text, "p.svg": "<svg/>", '"><b>.html': text})
                    for who, text in enumerate(texts, 100)})
    ours = set("article section header h2 h3 span a div p figure figcaption img".split())
    for who, text in enumerate(texts, 100):
        card = page.cards[who]
        assert typed(card) == [text, text]
        assert set(re.findall(r"</?(\w+)", card)) <= ours
        assert set(re.findall(r" ([\w-]+)=\"", " ".join(re.findall("<[^>]*>", card)))) <= {
            "class", "id", "href", "src", "alt", "loading", "data-name"}
        assert all(re.fullmatch(r"(reports|records/answers)/\w+\.txt", to) for to in re.findall('href="(.*?)"', card))
        assert all(re.fullmatch(r"records/answers/\w+\.svg", to) for to in re.findall('src="(.*?)"', card))
