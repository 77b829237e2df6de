# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The Rust programs on the pages do what the pages show. Every rustc error code that the course cites is shown by one
of these programs.

A program is a block of Rust, unless it follows <!-- sketch -->. The block of text after it shows what rustc and the
program print, and ends with the line "(never ends)" if the program hangs. The wording of messages is not compared.
These tests use Debian's rustc where it is installed; RUSTC names another one.
"""

import os
import re
import subprocess
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

import pytest
from course_files import ROOT

PROGRAM = re.compile(r"(?<!<!-- sketch -->\n)^```rust\n((?:.*\n)*?)```\n(?:\s*```text\n((?:.*\n)*?)```)?", re.M)
ERROR = re.compile(r"^error(?:\[(\w+)\])?: .*\n *--> main\.rs:(\d+)", re.M)
LINT = re.compile(r"#\[warn\((\w+)\)\]")
PANIC = re.compile(r"^thread .* panicked at .*main\.rs:(\d+)", re.M)
QUOTED_LINE = re.compile(r"^ *(\d+) \| (.*)", re.M)
MESSAGE_LINE = re.compile(r"^(?:error[:\[]|warning:|thread .* panicked| *-->|[ \d]* [|=]).*\n", re.M)
NEVER_ENDS = "(never ends)\n"
FILES = sorted(path for pattern in ("*.md", "docs/**/*", "grader/**/*", "labs/**/*", "solutions/**/*")
               for path in ROOT.glob(pattern) if path.is_file() and "node_modules" not in path.parts)


@dataclass
class Program:
    place: str
    code: str
    shown: str


Check = Callable[[Program], None]


def programs_of(page: Path) -> list[Program]:
    text = page.read_text()
    return [Program(f"{page.name}:{len(text[:block.start(1)].splitlines())}", block[1], block[2] or "")
            for block in PROGRAM.finditer(text)]


PROGRAMS = [program for page in FILES if page.suffix == ".md" for program in programs_of(page)]


def codes_without_a_program(files: list[Path]) -> dict[str, Path]:
    """Returns each error code that these files cite and no program shows, with one file that cites the code."""
    shown = {code for program in PROGRAMS for code, _ in ERROR.findall(program.shown)}
    cited = {code.decode(): file for file in files for code in re.findall(rb"\bE0\d{3}\b", file.read_bytes())}
    return {code: file for code, file in cited.items() if code not in shown}


def check_run(executable: Path, shown: str) -> None:
    """Runs the program and compares its output. If it should hang, it has to print all of the expected output and still
    be running half a second later.
    """
    expected = MESSAGE_LINE.sub("", shown)
    with subprocess.Popen(["timeout", "60", executable], stdout=subprocess.PIPE, stderr=subprocess.PIPE,
                          text=True) as process:
        assert process.stdout and process.stderr
        printed = "".join(process.stdout.readline() for _ in expected.removesuffix(NEVER_ENDS).splitlines())
        try:
            process.wait(timeout=0.5 if expected.endswith(NEVER_ENDS) else 30)
            ending = ""
        except subprocess.TimeoutExpired:
            process.terminate()
            ending = NEVER_ENDS
        assert printed + process.stdout.read() + ending == expected, "the output differs"
        assert PANIC.findall(process.stderr.read()) == PANIC.findall(shown), "the lines of the panics differ"
    assert ending or process.returncode == (101 if PANIC.search(shown) else 0), "the exit code differs"


@pytest.fixture
def check(run: Callable[..., subprocess.CompletedProcess[str]], need: Callable[..., str], tmp_path: Path) -> Check:
    rustc = need(os.environ["RUSTC"]) if "RUSTC" in os.environ else need("/usr/bin/rustc", "rustc")

    def build_and_run(program: Program) -> None:
        assert program.shown, "no block of text follows the program"
        (tmp_path / "main.rs").write_text(program.code)
        built = run(rustc, "--edition=2021", "--color=never", "main.rs", cwd=tmp_path, status=None)
        print(built.stderr)
        assert ERROR.findall(built.stderr) == ERROR.findall(program.shown), "the errors' codes or lines differ"
        assert set(LINT.findall(program.shown)) <= set(LINT.findall(built.stderr)), "a warning is missing"
        for number, line in QUOTED_LINE.findall(program.shown):
            assert program.code.splitlines()[int(number) - 1] == line, "the message quotes another program"
        if not ERROR.search(program.shown):
            assert built.returncode == 0, "rustc failed"
            check_run(tmp_path / "main", program.shown)

    return build_and_run


@pytest.mark.parametrize("program", PROGRAMS, ids=lambda program: program.place)
def test_a_program_does_what_its_page_shows(check: Check, program: Program) -> None:
    check(program)


def test_every_cited_error_code_has_a_program() -> None:
    assert codes_without_a_program(FILES) == {}, "add a program to docs/book/rust-errors.md"


def test_a_cited_code_without_a_program_is_found(tmp_path: Path) -> None:
    code = f"E{999:04}"  # computed, because a literal code here would count as a citation
    (tmp_path / "lab.json").write_text(f'"source": "rustc E0382 and {code}"')
    assert codes_without_a_program([tmp_path / "lab.json"]) == {code: tmp_path / "lab.json"}


def edited(task: str, old: str, new: str) -> Program:
    """Finds the program on the task's page whose code or output contains `old`, and replaces `old` by `new`."""
    page, = ROOT.glob(f"docs/book/*/{task}-*.md")
    program, = (program for program in programs_of(page) if old in program.code + program.shown)
    return Program(program.place, program.code.replace(old, new), program.shown.replace(old, new))


@pytest.mark.parametrize("task, old, new, complaint", [
    pytest.param("1a", "E0382", "E0499", "codes or lines differ", id="another error code"),
    pytest.param("1a", "= first;", "= first.clone();", "codes or lines differ", id="it compiles now"),
    pytest.param("1c", "borrow().iter()", "take().iter()", "panics differ", id="it no longer panics"),
    pytest.param("1e", "    save();", "    let _ = save();", "warning is missing", id="it no longer warns"),
    pytest.param("2c", "sender.clone()", "sender", "output differs", id="it no longer hangs"),
    pytest.param("1b", "alive: true", "alive: false", "output differs", id="another result"),
])
def test_a_wrong_page_fails(check: Check, task: str, old: str, new: str, complaint: str) -> None:
    program = edited(task, old, new)
    with pytest.raises(AssertionError, match=complaint):
        check(program)


def test_the_wording_of_a_message_is_free(check: Check) -> None:
    check(edited("1a", "borrow of moved value", "other words"))
