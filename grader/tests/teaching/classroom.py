# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Makes what a class hands in, and reads what `./grade class` writes. The learners are made up."""

import csv
import html
import io
import os
import re
import struct
import zipfile
import zlib
from urllib.parse import unquote

from course_files import ROOT

BOX = "01-ownership/src/patina/box.hpp"

# With the three tests of conftest.py, these four versions of box.hpp get 15, 10, 10 and no points.
GOOD = (ROOT / "solutions" / BOX).read_text()
TAKES_NULL = GOOD.replace("if (raw == nullptr)", "if (false)")
LEAKS = GOOD.replace("delete pointer_;", "")
BROKEN = GOOD + "#error unfinished\n"
# A learner's own box.hpp, which gets 10 points. Unlike the versions above, it does not change with the reference.
OWN_BOX = """#pragma once
#include <memory>
namespace patina {
template <class T> struct Box : std::unique_ptr<T> {
  static Box make(T value) { return {std::make_unique<T>(value)}; }
  static Box from_raw(T* raw) { return {std::unique_ptr<T>(raw)}; }
};
}
"""

TWO_PARTS = {"assignments.ini": "[one]\nwritten = why.md, 10\nwritten = how.md, 10\n", "why.md": "Why?\n",
             "how.md": "How?\n"}
QUESTIONS = "# On Box\n\n## 1. Why is the old value destroyed last?\n\n## 2. Why is there no empty Box?\n"


def as_bytes(data):
    return data.encode() if isinstance(data, str) else data


def write(path, content):
    """Writes a file, or a folder if `content` is a dictionary of files."""
    if isinstance(content, dict):
        for name, data in content.items():
            write(path / os.fsdecode(name), data)
    else:
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(as_bytes(content))
    return path


def replace(path, old, new):
    assert old.encode() in path.read_bytes()
    path.write_bytes(path.read_bytes().replace(old.encode(), new.encode()))


def zip_of(files, code_page=None):
    """Returns a zip archive. Python writes names only in UTF-8, so with `code_page` each name is first written as a
    placeholder of the same length, which is then replaced by the encoded name.
    """
    buffer, names = io.BytesIO(), {}
    with zipfile.ZipFile(buffer, "w", zipfile.ZIP_DEFLATED) as archive:
        for number, (name, data) in enumerate(files.items()):
            if code_page:
                encoded = name.encode(code_page)
                name = f"<{number}>".ljust(len(encoded), "#")
                names[name.encode()] = encoded
            archive.writestr(name, data)
    packed = buffer.getvalue()
    for placeholder, encoded in names.items():
        packed = packed.replace(placeholder, encoded)
    return packed


def rar_of(files, version):
    """Returns an uncompressed RAR archive in format 4 or 5 (https://www.rarlab.com/technote.htm)."""

    def header4(kind, flags, fields=b""):
        rest = struct.pack("<BHH", kind, flags, 7 + len(fields)) + fields
        return struct.pack("<H", zlib.crc32(rest) & 0xFFFF) + rest

    def header5(numbers, tail=b""):
        fields = b"".join(bytes([n & 127 | 128, n >> 7 & 127 | 128, n >> 14]) for n in numbers) + tail
        rest = bytes([len(fields)]) + fields
        return zlib.crc32(rest).to_bytes(4, "little") + rest

    parts = [b"Rar!\x1a\x07", b"\0" + header4(0x73, 0, bytes(6)) if version == 4 else b"\1\0" + header5([1, 0, 0])]
    for name, data in files.items():
        name, data, mode = name.encode(), as_bytes(data), 0o100644
        size = len(data)
        if version == 4:
            fields = struct.pack("<IIBIIBBHI", size, size, 3, zlib.crc32(data), 0x210000, 20, 0x30, len(name), mode)
            parts += [header4(0x74, 0x8000, fields + name), data]
        else:
            parts += [header5([2, 2, size, 0, size, mode, 0, 1, len(name)], name), data]
    return b"".join(parts) + (header4(0x7B, 0) if version == 4 else header5([5, 0, 0]))


def csv_of(rows, encoding="utf-8-sig", delimiter=","):
    text = io.StringIO()
    writer = csv.DictWriter(text, rows[0], delimiter=delimiter)
    writer.writeheader()
    writer.writerows(rows)
    return text.getvalue().encode(encoding, "replace")


def attempt(user, name, day, files, word="attempt"):
    """The entries of one attempt in Blackboard's export."""
    prefix = f"Lab_1 Box_{user}_{word}_2026-10-{day:02}-09-30-00"
    return {prefix + ".txt": f"Name: {name} ({user})\n", **{f"{prefix}_{file}": text for file, text in files.items()}}


def participant(number, name, status="Submitted for grading", grade="", comment="", top=15, **group):
    """A row of Moodle's grading worksheet."""
    return {"Identifier": f"Participant {number}", "Full name": name, "Status": status, **group, "Grade": grade,
            "Maximum grade": f"{top}.00", "Last modified (grade)": "-", "Feedback comments": comment}


def stamp_in(row):
    return next(cell for heading, cell in row.items() if heading.startswith("upload ("))


def fill(row, **cells):
    """Types into a row of a sheet. A column is named by its first word: `why` stands for "why.md (of 10)"."""
    headings = {re.split(r"[. ]", heading)[0]: heading for heading in row}
    row.update({headings[word]: text for word, text in cells.items()})
    return row


class Results:
    """A folder of results, and the output of the run that wrote it."""

    def __init__(self, folder, said=""):
        self.folder, self.said = folder, said

    def table(self, name):
        with open(self.folder / name, encoding="utf-8-sig", newline="") as file:
            return list(csv.DictReader(file))

    def sheets(self):
        """The bytes of each sheet, by its name."""
        return {file.name: file.read_bytes() for file in sorted(self.folder.glob("decisions*.csv"))}

    def column(self, heading):
        return {row["id"] or row["submission"]: row[heading] for row in self.table("results.csv")}

    @property
    def scores(self):
        return self.column("score")

    @property
    def waiting(self):
        """Why each learner without a grade has none."""
        return {who: reason for who, reason in self.column("review").items() if reason}

    @property
    def judged(self):
        return re.findall(r"^\d+/\d+  (.*?): ", self.said, re.M)

    def page(self):
        return (self.folder / "index.html").read_text()

    def report(self, who):
        return (self.folder / self.column("report")[who]).read_text()

    def card(self, who):
        """The part of answers.html that is about this learner."""
        cards = re.findall(r"<article.*?</article>", (self.folder / "answers.html").read_text(), re.S)
        return next(card for card in cards if f"({who})</h2>" in card)

    def linked(self, who):
        """The bytes of each file that this learner's part of answers.html shows or links to."""
        return {(self.folder / path).read_bytes() for path in re.findall(r'"(records/.*?)"', self.card(who))}

    def decide(self, who, sheet=None, upload=None, **cells):
        """Types into the row of an upload, by default the one that results.csv shows. Without `sheet`, it takes the
        numbered sheet with the highest number that has such a row. Returns the upload's stamp.
        """
        upload = upload or self.column("upload")[who]
        numbered = sorted(self.folder.glob("decisions-[0-9]*.csv"), key=lambda file: int(file.stem.split("-")[1]))
        name = sheet or [file.name for file in numbered if upload in file.read_text()][-1]
        rows = self.table(name)
        fill(next(row for row in rows if stamp_in(row) == upload), **cells)
        write(self.folder / name, csv_of(rows))
        return upload

    def gradebook(self):
        """The grades that the platform would import, by id; None without such a file."""
        for name, key in (("canvas.csv", "ID"), ("moodle.csv", "Identifier"), ("blackboard.csv", "Username")):
            if (self.folder / name).exists():
                return {row.get(key, "").removeprefix("Participant "): row.get("Grade", list(row.values())[-1])
                        for row in self.table(name) if row.get(key)}

    def feedback(self):
        """The reports in feedback.zip, by learner. Like Canvas and Moodle, this takes the first number between
        underscores in a file's name as the learner's id.
        """
        found = {}
        with zipfile.ZipFile(self.folder / "feedback.zip") as archive:
            for name in archive.namelist():
                data = archive.read(name)
                if name.endswith(".zip"):
                    data = zipfile.ZipFile(io.BytesIO(data)).read("report.txt")
                found[next(part for part in name.split("_") if part.isdigit())] = data.decode()
        return found

    def check_agreement(self, has_all_grades):
        """Every output gives each learner the same grade and remark, or no grade."""
        table_rows = re.findall(r'<th scope="row"><a href="(reports/.*?)">.*?</th>(.*)', self.page())
        on_page = {unquote(link): cells for link, cells in table_rows}
        reports = {f"reports/{file.name}" for file in (self.folder / "reports").iterdir()}
        assert reports == set(on_page) == set(self.column("report").values())
        for row in self.table("results.csv"):
            report, cells = (self.folder / row["report"]).read_text(), on_page[row["report"]]
            grade = [row["score"]] if row["score"] else []
            assert report.startswith("Report for " + row["submission"].removeprefix("'"))
            assert re.findall(r"^Grade: (\S+) of", report, re.M) == grade
            assert re.findall(r'^(?:<td class="word">[^<]*</td>)?<td(?: class="whole")?>([\d.]+)', cells) == grade
            assert bool(row["review"]) != bool(grade)
            if [heading for heading in row if heading[0].isdigit()] == ["1a"] and row["tested"]:
                assert any(f"Ownership  {row['tested']}{of}" in report for of in (" of", "/"))
            assert row["remark"] in report.replace("\n", " ") and row["remark"] in html.unescape(cells)
            assert bool(row["late"]) == ("handed in late" in report) == ("<b>Late." in cells)
            assert bool(row["missing"]) == ("<b>Missing from the download." in cells)
        if has_all_grades:
            missing = self.column("missing")
            assert self.gradebook() in (None, {who: score for who, score in self.scores.items()
                                               if score and not missing[who]})
        if (self.folder / "feedback.zip").exists():
            assert all(self.scores[who] and text == self.report(who) for who, text in self.feedback().items())
