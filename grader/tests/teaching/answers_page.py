# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Runs `class` once on an assignment with written parts, and reads answers.html."""

import html
import re

from classroom import write


def text_of(markup):
    return html.unescape(re.sub("<[^>]*>", "", markup))


class AnswersPage:
    def __init__(self, folder):
        self.file = folder / "answers.html"
        cards = re.findall(r"<article.*?</article>", self.file.read_text(), re.S)
        self.cards = {int(re.search(r"\((\d+)\)</h2>", card)[1]): card for card in cards}

    def sections(self, who):
        """The markup of each section of a learner's card, by its heading."""
        return dict(re.findall(r"<h3>(.*?)</h3>(.*?)</section>", self.cards[who], re.S))

    def linked(self, who):
        """The bytes of each file that a learner's card shows or links to."""
        return {(self.file.parent / path).read_bytes() for path in re.findall(r'"(records/.*?)"', self.cards[who])}


def answers_of(grade, course, folder, files, *words):
    done = grade("class", write(folder / "in", files), "--assignment", "one", "--out", folder / "out", *words,
                 course=course, status=None)
    assert done.returncode in (0, 1), done.stderr
    return AnswersPage(folder / "out")
