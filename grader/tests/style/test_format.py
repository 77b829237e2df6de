# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""clang-format on the C++ files that are not exempt. The lists of exempt files only shrink."""

import re

from own_files import EXEMPT, EXEMPT_SCRIPTS, FILES, NEW_CPP
from sampling import git_lines

EXEMPT_MAX = 1606
EXEMPT_SCRIPTS_MAX = 16


def new_name(file):
    """Where a file has moved, by git's history; None if it was removed."""
    while file and file not in FILES:
        commit, = git_lines("log", "-1", "--format=%H", "--no-renames", "--diff-filter=D", "--", file)
        changes = "\n".join(git_lines("show", "--format=", "--name-status", "-M30%", "-l0", commit))
        moved = re.search(rf"^R\d+\t{re.escape(file)}\t(.*{re.escape(file[-3:])})$", changes, re.M)
        file = moved and moved[1]
    return file


def test_no_new_file_is_exempt():
    advice = "The lists may only shrink. If one has, lower its maximum in this file."
    assert (len(EXEMPT), len(EXEMPT_SCRIPTS)) == (EXEMPT_MAX, EXEMPT_SCRIPTS_MAX), advice


def test_the_exempt_files_exist(root, pytestconfig):
    for name, files in (("exempt.txt", EXEMPT), ("exempt_scripts.txt", EXEMPT_SCRIPTS)):
        if pytestconfig.getoption("rewrite"):
            files = sorted(filter(None, map(new_name, files)))
            (root / "grader/tests" / name).write_text("".join(f"{file}\n" for file in files))
        assert set(files) - set(FILES) == set(), "commit the move, and run this test with --rewrite"


def test_clang_format(root, run, linter, record_property):
    """To fix a file: clang-format-16 -i FILE. Other versions break lines differently."""
    run(linter("clang-format"), "--dry-run", "-Werror", *NEW_CPP, cwd=root)
    record_property("files", len(NEW_CPP))
