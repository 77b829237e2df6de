# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Fixtures of the end-to-end tests, and hooks that print their results in the format that ./test reads."""

import fcntl
import os
import runpy
import shlex
import shutil
import subprocess
from pathlib import Path

import pytest
from course_files import LABS, ROOT, without_progress

# stage.sh passes the names of three files. They are removed from the environment, so that a stage that one of these
# tests starts does not write to the same files.
PROGRESS = Path(os.environ.pop("PATINA_PROGRESS", os.devnull))
PASSED_TESTS = Path(os.environ.pop("PATINA_PASSED", os.devnull))
FAILURES = Path(os.environ.pop("PATINA_FAILURES", os.devnull))
OUTCOMES = {}  # for each test's id, the outcomes of its setup, call and teardown


def excerpt(output):
    """A long output's start and end, without the tests that passed."""
    text = "".join(line for line in output.splitlines(True) if not line.startswith("  ok    "))
    return text if len(text) < 16000 else f"{text[:8000]}\n...\n{text[-8000:]}"


def pytest_addoption(parser):
    parser.addoption("--rewrite", action="store_true", help="write the expected outputs and pictures anew")


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(config, items):
    """Deselects the tests that have already passed on the same source files. If that would leave no test, one is kept,
    because a stage passes only if it reports a check.
    """
    passed = {line.split("; ")[0] for line in PASSED_TESTS.read_text().splitlines()}
    left = [item for item in items if item.nodeid not in passed] or items[:1]
    config.hook.pytest_deselected(items=[item for item in items if item not in left])
    items[:] = left


def pytest_runtest_setup(item):
    items = item.session.items
    failed = sum("failed" in outcomes for outcomes in OUTCOMES.values())
    remark = f", {failed} failed" if failed else ""
    with PROGRESS.open("a") as progress:
        progress.write(f"test {items.index(item) + 1} of {len(items)}{remark}\n")


def pytest_runtest_logreport(report):
    """Records each passed test at once, so that an interrupted stage can resume. Also saves the report of each failed
    test to a file.
    """
    outcomes = OUTCOMES.setdefault(report.nodeid, [])
    outcomes.append(report.outcome)
    if outcomes == ["passed", "passed", "passed"]:
        with PASSED_TESTS.open("a") as passed:
            passed.write(f"{report.nodeid}\n")
    if report.failed:
        with FAILURES.open("a", errors="replace") as failures:
            print(f"FAILED {report.nodeid}", report.longreprtext, report.capstdout, report.capstderr, sep="\n",
                  file=failures)


@pytest.fixture(scope="session")
def root():
    """The course's folder."""
    return ROOT


@pytest.fixture(scope="session")
def run():
    """Runs a command, checks its exit code unless `status` is None, and returns the finished process.

    `env` changes the environment; None removes a variable. With `merged`, stdout holds stderr too.
    """

    def run_command(*words, status=0, env=None, merged=False, **options):
        __tracebackhide__ = True
        if "input" not in options:
            options.setdefault("stdin", subprocess.DEVNULL)
        options.setdefault("errors", "replace")
        environment = {name: str(value) for name, value in {**os.environ, **(env or {})}.items() if value is not None}
        options.setdefault("stderr", subprocess.STDOUT if merged else subprocess.PIPE)
        done = subprocess.run([str(word) for word in words], env=environment, text=True, stdout=subprocess.PIPE,
                              **options)
        if status is not None and done.returncode != status:
            pytest.fail(f"exit code {done.returncode}, not {status}: {shlex.join(done.args)[:300]}\n"
                        + excerpt(done.stdout) + excerpt(done.stderr or ""))
        return done

    return run_command


@pytest.fixture(scope="session")
def copy_course(root):
    """Copies the course's sources into a folder. Earlier builds in that folder are kept, so a second run is faster.

    Stages run side by side, so the folder is locked until this run of pytest ends.
    """
    locks = {}

    def copy_to(folder):
        folder.mkdir(parents=True, exist_ok=True)
        if folder not in locks:
            locks[folder] = os.open(folder, os.O_RDONLY)
            fcntl.flock(locks[folder], fcntl.LOCK_EX)
        for entry in root.iterdir():
            if entry.name in (".ci", ".devcontainer", ".github", ".vscode", "docs", "grader", "labs", "solutions"):
                shutil.rmtree(folder / entry.name, ignore_errors=True)
                shutil.copytree(entry, folder / entry.name)
            elif entry.is_file() and entry.name != ".git":
                shutil.copy2(entry, folder)
        return folder

    return copy_to


@pytest.fixture(scope="session")
def need():
    """Returns the path of the first of these commands that is installed, or skips the test. The commands node and npm
    count only if Node.js is new enough.
    """

    def find(*commands):
        if commands[0] in ("node", "npm"):
            if missing := runpy.run_path(str(ROOT / "grader/site/nodejs.py"))["what_is_missing"](commands[0]):
                pytest.skip(missing)
        return next(filter(None, map(shutil.which, commands)), None) or pytest.skip(f"there is no {commands[0]} here")

    return find


@pytest.fixture(scope="session")
def linter(run):
    """Returns the path of a linter in the version that linters.txt pins, or skips the test."""

    def find(name):
        found = run("sh", ROOT / "grader/tests/linters.sh", "path", name, status=None)
        if found.returncode == 1:
            pytest.skip(found.stderr.strip())
        assert found.returncode == 0, found.stderr
        return found.stdout.strip()

    return find


@pytest.fixture(scope="session")
def grade(root, run):
    """Runs the built grader, with the options of the fixture `run`, on this course or on the copy named by `course`."""

    def run_grader(*words, course=root, env=None, **options):
        options.setdefault("cwd", course)
        return run(root / "build/grader/grader", *words, env={"PATINA_ROOT": course, **(env or {})}, **options)

    return run_grader


@pytest.fixture(scope="session")
def grade_at_length(grade):
    """Like `grade`, but for a command that takes minutes: ./test shows the command's progress while it runs."""

    def run_grader(*words, **options):
        if not PROGRESS.is_file():
            return grade(*words, **options)
        with PROGRESS.open("a+") as progress:
            start = progress.tell()
            try:
                return grade(*words, stderr=progress, **options)
            finally:
                progress.seek(start)
                print(without_progress(progress.read()))  # pytest shows it after a failure

    return run_grader


@pytest.fixture(scope="session")
def build(root, run):
    """Builds CMake targets in build/plain, and returns that folder."""

    def build_targets(*targets):
        run("sh", root / "grader/tests/own_tests.sh", "--build", *targets, env={"PATINA_ROOT": root})
        return root / "build/plain"

    return build_targets


@pytest.fixture(scope="session")
def labs():
    """The manifest of each lab, by the name of its folder."""
    return LABS


@pytest.fixture(scope="session")
def scratch(root):
    """Returns a function that makes an empty folder under build/. The folder is kept, for inspection after a failure.
    """

    def empty_folder(name):
        folder = (root / "build" / name).resolve()  # in the dev container, this folder may be a symbolic link
        shutil.rmtree(folder, ignore_errors=True)
        folder.mkdir(parents=True)
        return root / "build" / name

    return empty_folder


@pytest.fixture
def git(root, run, need, monkeypatch):
    """Runs git in a folder, and returns its output. In this test no command sees the user's settings of git."""
    if run(need("git"), "rev-parse", "HEAD", cwd=root, status=None).returncode != 0:
        pytest.skip("this course has no git history")
    monkeypatch.setenv("GIT_CONFIG_GLOBAL", os.devnull)
    monkeypatch.setenv("GIT_CONFIG_NOSYSTEM", "1")
    for role in ("AUTHOR", "COMMITTER"):
        monkeypatch.setenv(f"GIT_{role}_NAME", "A")
        monkeypatch.setenv(f"GIT_{role}_EMAIL", "a@b.example")
    return lambda folder, *words, **options: run("git", *words, cwd=folder, **options).stdout


@pytest.fixture(scope="session")
def may_mount(run):
    if os.geteuid() != 0 or run("unshare", "--mount", "true", status=None).returncode != 0:
        pytest.skip("only root can mount, and not in every container")


def pytest_terminal_summary(terminalreporter):
    for report in terminalreporter.stats.get("skipped", []):
        terminalreporter.write_line(f"skipped: {report.nodeid}: {report.longrepr[2].removeprefix('Skipped: ')}")
    for report in terminalreporter.stats.get("passed", []):
        figures = "".join(f"; {name}: {value}" for name, value in report.user_properties)
        terminalreporter.write_line(f"ok    {report.nodeid}{figures}")
