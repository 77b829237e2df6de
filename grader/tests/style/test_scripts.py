# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Runs ESLint on all JavaScript that is not exempt, and tsc and mypy on the scripts that are neither exempt nor tests.

Each tool first has to refuse a faulty sample, so that a wrong setting cannot pass everything.
"""

import shutil

import pytest
from course_files import ROOT
from own_files import new_scripts

HERE = ROOT / "grader/tests/style"
WORK = ROOT / "build/linters"


@pytest.fixture(scope="module")
def node_tools(run, need):
    """Installs ESLint and tsc from npm, because Debian's ESLint cannot parse `a?.b`."""
    WORK.mkdir(parents=True, exist_ok=True)
    for name in ("package.json", "eslint.config.mjs"):
        shutil.copy(HERE / name, WORK)
    done = run(need("npm"), "install", "--ignore-scripts", "--no-audit", "--prefer-offline", cwd=WORK, status=None)
    if done.returncode != 0:
        pytest.skip(f"npm cannot install the linters: {done.stderr.splitlines()[0]}")
    return WORK / "node_modules/.bin"


@pytest.fixture
def check(run, record_property):
    def check_files(command, files, sample, text, finding):
        WORK.mkdir(parents=True, exist_ok=True)
        (WORK / sample).write_text(text)
        refused = run(*command, WORK / sample, cwd=ROOT, status=None, merged=True)
        assert refused.returncode != 0 and finding in refused.stdout, refused.stdout
        if files:
            run(*command, *files, cwd=ROOT)
        record_property("files", len(files))

    return check_files


def outside_tests(files):
    return [file for file in files if "/tests/" not in file]


def test_eslint(node_tools, check):
    command = [node_tools / "eslint", "--config", WORK / "eslint.config.mjs", "--max-warnings", 0]
    check(command, new_scripts(r"\.m?js$"), "undefined.js", "document.body?.append(nowhere);\n", "no-undef")


def test_tsc(node_tools, check):
    command = [node_tools / "tsc", "--allowJs", "--checkJs", "--noEmit", "--strict", "--skipLibCheck",
               "--target", "es2022", "--module", "preserve"]
    check(command, outside_tests(new_scripts(r"\.m?js$")), "untyped.js", "export const f = (x) => x;\n", "TS7006")


def test_mypy(linter, check):
    command = [linter("mypy"), "--strict", "--cache-dir", WORK / "mypy"]
    check(command, outside_tests(new_scripts(r"\.py$")), "untyped.py", "def f(x):\n    return x\n", "type annotation")
