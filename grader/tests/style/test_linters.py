# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Each linter of linters.txt works on this machine: it accepts a sample, and finds the fault in another."""

import re

import pytest
from course_files import ROOT

PINS = dict(re.findall(r"(?m)^([a-z]\S+) +(\S+)", (ROOT / "grader/tests/linters.txt").read_text()))
HEADERS = "#include <sqlite3.h>\n\n#include <coroutine>\n#include <string>\n\n"

# A row holds the options, the file, a right text, a wrong text and the finding.
SAMPLES = {
    "clang-format": ("--dry-run -Werror {}", "a.cpp", "int x;\n", "int   x ;\n", "clang-format-violations"),
    "clang-tidy": ("--quiet --warnings-as-errors=* {} -- -std=c++20", "a.cpp",
                   HEADERS + "std::string* none() { return nullptr; }\n",
                   HEADERS + "std::string* none() { return 0; }\n", "modernize-use-nullptr"),
    "flake8": ("{}", "a.py", 'print(f"{1:>{2}};")\n', "print(nowhere)\n", "F821"),
    "mypy": ("--strict {}", "a.py", "x: int = 1\n", "x: int = None\n", "Incompatible types"),
    "shellcheck": ("-s sh {}", "a.sh", "[ -e a ]\n", "[[ -e a ]]\n", "SC3010"),
}


@pytest.mark.parametrize("name", PINS)
def test_it_tells_right_from_wrong(name, linter, run, scratch, record_property):
    options, file, right, wrong, finding = SAMPLES[name]
    command = [linter(name), *options.format(file).split()]
    folder = scratch("linter-samples")  # inside the course, so the course's linter settings apply
    (folder / file).write_text(right)
    run(*command, cwd=folder)
    (folder / file).write_text(wrong)
    assert finding in run(*command, cwd=folder, status=1, merged=True).stdout
    version = re.search(r"\d+\.\d+\.\d+", run(command[0], "--version").stdout)[0]
    assert version.startswith(f"{PINS[name]}.")
    record_property("version", version)
