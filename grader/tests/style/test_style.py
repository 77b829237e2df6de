# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Style rules for every file of the course, in addition to those that course-check enforces."""

import re

import pytest
from course_files import ROOT
from own_files import new_scripts, sources

FORBIDDEN = {
    "blanks at the end of a line": (r"\.[ch]pp$", r"[ \r]$"),
    "a tab": (r"\.[ch]pp$", r"\t"),
    "an EXPECT outside ASCII, although patterns match bytes": (r"/compile/.*\.cpp$", r"^// EXPECT: .*[^\n -~]"),
    "no newline at the end": (r"\.json$", r"[^\n]\Z"),
    "WARN or SUCCEED in place of skip": (r"_test\.cpp$", r"(WARN|SUCCEED)\("),
    "a test that returns early without skip": (r"_test\.cpp$", r"^TEST_CASE.*\n(?:(?!}).*\n)*?  (if .* )?return;"),
}


def read(file):
    return (ROOT / file).read_bytes().decode(errors="replace")


@pytest.mark.parametrize("what", FORBIDDEN)
def test_no_file_has(what):
    files, pattern = FORBIDDEN[what]
    assert sources(files)
    places = [(file, found.string.count("\n", 0, found.end()) + 1)
              for file in sources(files) for found in re.finditer(pattern, read(file), re.M)]
    assert places == []


def test_no_two_types_of_the_grader_share_a_name():
    """The linker would treat two types of one name as the same, merge their inline functions and corrupt memory."""
    seen = {}
    for file in sources(r"^grader/(cli|course|engine|gradebook|report)/.*(?<!doctor_programs)\.hpp$"):
        for name in re.findall(r"^(?:struct|class|enum class) ([A-Z][A-Za-z]*) [:{]", read(file), re.M):
            assert seen.setdefault(name, file) == file, name


def test_a_given_source_first_includes_a_header_of_its_own_room():
    """The grader uses the first #include of a given .cpp file to decide where to link that file: into every test
    program that includes the same header. If that header belonged to another module, the file and all that it needs
    would be linked into unrelated programs.
    """
    files = sources(r"^(labs/[^/]+/(given|server)/(?!tests/)[^/]+|grader/testkit/(mvcc|cluster))/[^/]+\.cpp$")
    assert files
    for file in files:
        header = re.search(r'^#include [<"](.*)[>"]', read(file), re.M)[1]
        assert (ROOT / header).parent.name == (ROOT / file).parent.name, file


def test_shellcheck(run, linter, record_property):
    """The parts of bootstrap.sh share variables, so they are checked through the scripts that source them."""
    scripts = ["grade", "test", ".ci/run", *sources(r"\.sh$")]
    whole = [file for file in scripts if not file.startswith("grader/cmake/") or read(file).startswith("#!")]
    run(linter("shellcheck"), "-s", "sh", "--external-sources", "--check-sourced", "-f", "gcc", *whole, cwd=ROOT)
    record_property("files", len(scripts))


def test_flake8(run, linter, record_property):
    """Exempt files only have to parse."""
    flake8 = linter("flake8")
    run(flake8, "--max-line-length=120", *new_scripts(r"\.py$"), cwd=ROOT)
    for file in sources(r"\.py$"):
        compile(read(file), file, "exec")
    record_property("files", len(new_scripts(r"\.py$")))


def test_javascript_parses(run, need, record_property):
    for file in sources(r"\.m?js$"):
        run(need("node"), "--check", file, cwd=ROOT)
    record_property("files", len(sources(r"\.m?js$")))
