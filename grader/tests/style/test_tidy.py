# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""clang-tidy on the C++ files that are not exempt. PATINA_TIDY=FOLDER checks just what lies below that folder.

CI checks the folders whose code differs from CHECKED_COMMIT, uncommitted edits included. Without git's history, and in
./test --release, all folders are checked.

The files of a folder are joined into one translation unit, since nearly all the time is spent on headers. A unit is
skipped if the tool, its options and every file that it read are the same as when it last passed, in any clone.
"""

import functools
import hashlib
import json
import os
import re
import shlex
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from course_files import ROOT, edit
from own_files import NEW_CPP
from sampling import CHECKED_COMMIT, git_lines

WORK = ROOT / "build/tidy"
RECORDS = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "patina/tidy"
PINS = "grader/tests/linters.txt"
INCLUDES = ["grader/testkit/include", "solutions/*/src", "labs/*/include", "labs/*/apps",
            "labs/05-cluster", "labs/05-cluster/apps/patina"]
DEFINES = ['ROOT="."', 'VERSION="0"', 'PROGRAM=""', 'PRELOAD=""', "HAS_OPENSSL", "HAS_LIBEDIT"]
DEFINES_BY_FOLDER = {"explore": ["EXPLORE"], "compile": ["TWIN"]}
EXEMPT_LIST = "grader/tests/exempt.txt"
STRING_OR_COMMENT = r"""(R"(\w*)\((?s:.*?)\)\2"|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])')|//.*"""


@functools.cache
def digest_of(file):
    return hashlib.sha256((ROOT / file).read_bytes()).hexdigest() if (ROOT / file).exists() else None


def in_any_clone(words):
    return [str(word).replace(f"{ROOT}/", "") for word in words]


def flags_for(folder):
    includes = [".", folder, folder.parent, folder.parent.parent]
    includes += [path for pattern in INCLUDES for path in sorted(ROOT.glob(pattern))]
    if not Path("/usr/include/catch2/catch.hpp").exists():
        includes.append("grader/testkit/catch2_v3")
    defines = DEFINES + DEFINES_BY_FOLDER.get("explore" if folder.match("explore/tests") else folder.name, [])
    is_of_course = folder.parts[0] != "grader" or folder.parts[1] in ("testkit", "hidden", "drills", "peers")
    standard = "-std=c++20" if is_of_course else "-std=c++2b"  # clang 16's name for C++23
    return [standard, "-w", *(f"-I{path}" for path in includes), *(f"-DPATINA_{name}" for name in defines)]


class Tidy:
    def __init__(self, run, tool, uses_cache):
        self.run, self.tool, self.uses_cache = run, tool, uses_cache
        self.version = re.search(r"version \S+", run(tool, "--version").stdout)[0]
        self.unchanged = []

    def check_unit(self, unit, files):
        """Returns the findings, and the files that were read."""
        folder, reads = files[0].parent, unit.with_suffix(".d")
        self.run("sh", ROOT / "grader/cmake/join.sh", unit, *(ROOT / file for file in files))
        own = "|".join(rf"(^|/)({folder.name}|\.\.?)/{file.name}$" for file in files)
        done = self.run(self.tool, "--quiet", "--config-file=.clang-tidy", "--warnings-as-errors=*",
                        f"--header-filter={own}", unit, "--", *flags_for(folder), f"-Wp,-MD,{reads}",
                        cwd=ROOT, status=None, merged=True)
        if done.returncode != 0:
            return f"{folder}: exit code {done.returncode}\n{done.stdout[:6000]}", []
        return "", shlex.split(reads.read_text().replace("\\\n", ""))[2:]

    def check_folder(self, files):
        unit = WORK / ("_".join(files[0].parent.parts) + ".cpp")
        record = RECORDS / f"{unit.stem}.json"
        options = in_any_clone([self.version, *flags_for(files[0].parent), *files])
        if self.uses_cache and record.exists():
            passed = json.loads(record.read_text())
            if passed["options"] == options and all(digest_of(file) == was for file, was in passed["read"].items()):
                self.unchanged += files
                return ""
        results = [self.check_unit(unit, files)]
        if re.search("error: (redefinition|.* is ambiguous)", results[0][0]):  # not every folder can be joined
            results = [self.check_unit(unit, [file]) for file in files]
        findings = "".join(found for found, _ in results)
        if not findings:
            read = in_any_clone([".clang-tidy", __file__, *(file for _, reads in results for file in reads)])
            draft = record.with_suffix(f".{os.getpid()}")
            draft.write_text(json.dumps({"options": options, "read": {file: digest_of(file) for file in read}}))
            draft.replace(record)
        return findings


def code_of(text):
    """The lines of the text without comments. NOLINT comments are kept, because they change what clang-tidy reports."""
    code = re.sub(STRING_OR_COMMENT, lambda found: found[0] if found[1] or "NOLINT" in found[0] else "", text)
    return [line.strip() for line in code.splitlines() if line.strip()]


def pinned_version(pins):
    return re.findall(r"(?m)^clang-tidy +(\S+)", pins)


def folders_changed_since(commit, course=ROOT):
    """Returns None if all folders need a check: the commit is not in the history, or the checks themselves have
    changed.
    """
    if not git_lines("cat-file", "-t", commit, course=course):
        return None
    listed = git_lines("diff", "--name-only", "--no-renames", "--relative", commit, course=course)
    listed += git_lines("ls-files", "--others", "--exclude-standard", course=course)

    def as_it_was(file):
        return "\n".join(git_lines("show", f"{commit}:./{file}", course=course))

    if ".clang-tidy" in listed:
        return None
    if PINS in listed and pinned_version(as_it_was(PINS)) != pinned_version((course / PINS).read_text()):
        return None
    sources = [file for file in listed if re.search(r"\.[ch]pp$", file) and (course / file).exists()]
    changed = {file for file in sources if code_of(as_it_was(file)) != code_of((course / file).read_text())}
    if EXEMPT_LIST in listed:
        changed |= set(as_it_was(EXEMPT_LIST).split()) - set((course / EXEMPT_LIST).read_text().split())
    return {Path(file).parent for file in changed}


def test_a_folder_counts_as_changed_if_its_code_is(git, tmp_path):
    for folder in ("same", "comment", "committed", "edited", "silenced", "string", "exempt"):
        (tmp_path / folder).mkdir()
        (tmp_path / folder / "a.cpp").write_text('int a;  // NOLINT\nconst char* b = "//b";  // Why.\n')
    (tmp_path / EXEMPT_LIST).parent.mkdir(parents=True)
    (tmp_path / EXEMPT_LIST).write_text("same/a.cpp\nexempt/a.cpp\n")
    (tmp_path / PINS).write_text("clang-tidy 16\nmypy 1.0\n")
    for words in (["init"], ["add", "."], ["commit", "-m", "Release"], ["tag", "release"]):
        git(tmp_path, *words)
    edit(tmp_path / "committed/a.cpp", "int a", "long a")
    git(tmp_path, "commit", "-am", "Later")
    edit(tmp_path / "comment/a.cpp", "Why", "Because")
    edit(tmp_path / "edited/a.cpp", "int a", "long a")
    edit(tmp_path / "silenced/a.cpp", "// NOLINT", "")
    edit(tmp_path / "string/a.cpp", "//b", "//c")
    edit(tmp_path / EXEMPT_LIST, "exempt/a.cpp", "")
    edit(tmp_path / PINS, "1.0", "2.0")
    (tmp_path / "untracked").mkdir()
    (tmp_path / "untracked/a.hpp").write_text("int a;\n")
    changed = {"committed", "edited", "silenced", "string", "exempt", "untracked"}
    assert folders_changed_since("release", tmp_path) == set(map(Path, changed))
    assert folders_changed_since("unknown", tmp_path) is None
    edit(tmp_path / PINS, "16", "19")
    assert folders_changed_since("release", tmp_path) is None
    edit(tmp_path / PINS, "19", "16")
    (tmp_path / ".clang-tidy").write_text("Checks: '*'\n")
    assert folders_changed_since("release", tmp_path) is None


@pytest.mark.parametrize("extent", ["changed", pytest.param("all_with_cache", marks=pytest.mark.full),
                                    pytest.param("all_without_cache", marks=pytest.mark.full)])
def test_clang_tidy(run, linter, record_property, pytestconfig, extent):
    tidy = Tidy(run, linter("clang-tidy"), uses_cache=extent != "all_without_cache")
    WORK.mkdir(parents=True, exist_ok=True)
    RECORDS.mkdir(parents=True, exist_ok=True)
    folders = {}
    for file in map(Path, NEW_CPP):
        if file.is_relative_to(os.environ.get("PATINA_TIDY", ".")):
            folders.setdefault(file.parent, []).append(file)
    assert folders
    if extent == "changed" and "PATINA_TIDY" not in os.environ:
        changed = folders_changed_since(CHECKED_COMMIT)
        folders = {folder: files for folder, files in folders.items() if changed is None or folder in changed}
    findings = ""
    with ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        for found in pool.map(tidy.check_folder, folders.values()):
            findings += found
            if findings and pytestconfig.getoption("maxfail"):
                pool.shutdown(cancel_futures=True)
                break
    if findings:
        pytest.fail(findings, pytrace=False)
    record_property("files", sum(map(len, folders.values())))
    record_property("unchanged since they passed", len(tidy.unchanged))
