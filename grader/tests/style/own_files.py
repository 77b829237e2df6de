# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Lists the course's own files, and those that are exempt from the style checks because they predate these checks."""

import re

from course_files import ROOT

EXEMPT = (ROOT / "grader/tests/exempt.txt").read_text().split()
EXEMPT_SCRIPTS = (ROOT / "grader/tests/exempt_scripts.txt").read_text().split()
FILES = sorted(str(path.relative_to(ROOT)) for folder in (".ci", "docs", "grader", "labs", "solutions")
               for path in (ROOT / folder).rglob("*") if path.is_file() and "node_modules" not in path.parts)


def sources(pattern):
    """The files that match the pattern, except the test data in grader/tests/data."""
    return [file for file in FILES if re.search(pattern, file) and not file.startswith("grader/tests/data/")]


def new_scripts(pattern):
    return [file for file in sources(pattern) if file not in EXEMPT_SCRIPTS]


# Starters are left out because they are generated, and practice exercises because they are faulty on purpose.
CPP = [file for file in sources(r"\.[ch]pp$") if not re.match(r"labs/[^/]*/src/|grader/course/practice/", file)]
NEW_CPP = sorted(set(CPP) - set(EXEMPT))
