# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""VS Code's settings fit the course, and bash, zsh and fish complete ./grade."""

import json
import os
import pty
import re
import select
import subprocess
from pathlib import Path

import pytest
from course_files import ROOT, copy_into, write_script

COPY = ROOT / "build/editors/my course"
# Each pair is the text after ./grade before Tab is pressed, and the same text after completion.
COMPLETIONS = [
    ("cour", "course-check"),
    ("run --sani", "run --sanitize"),
    ("run --sanitize as", "run --sanitize asan"),
    ("--color ne", "--color never"),
    ("--color never hint 5c", "--color never hint 5c"),
    ("run --tree labs 1a 1b.01", "run --tree labs 1a 1b.01"),
    ("handout --thr", "handout --through"),
    ("explain DEADL", "explain DEADLOCK"),
    ("explain own.destroy-on", "explain own.destroy-once"),
    ("play 03 raft-d", "play 03 raft-demo"),
    ("replay my-caps", "replay my-capsule"),
]
# For each shell: how to start it, and a function `show` that prints its arguments after the first as `<WORD WORD >`.
SHELLS = {
    "bash": (["bash", "--norc", "-i"], "show() { shift; printf '<%s >\\n' \"$*\"; }"),
    "zsh": (["zsh", "-f", "-i"], "show() { shift; printf '<%s >\\n' \"$*\"; }"),
}


@pytest.fixture(autouse=True)
def copy(scratch, monkeypatch):
    """A copy of the course whose ./grade builds nothing."""
    monkeypatch.chdir(ROOT)
    scratch("editors")
    copy_into(COPY, "grader/editors", "grader/cmake", "grader/report/messages", "grader/cli/main.cpp")
    (COPY / "labs").symlink_to(ROOT / "labs")
    (COPY / "build/grader").mkdir(parents=True)
    write_script(COPY / "grade", "touch started")


def read_json(path):
    return json.loads(Path(path).read_text())


def test_include_paths():
    flags = Path("grader/editors/compile_flags.txt").read_text().split()
    folders = [flag.removeprefix("-I../../") for flag in flags if flag.startswith("-I")]
    for lab in Path("labs").iterdir():
        assert {f"{lab}/src", f"{lab}/include"} <= set(folders), f"compile_flags.txt lacks {lab}"
    assert all(Path(f).is_dir() and "solutions" not in f for f in folders), "a folder of the flags"
    microsoft = read_json(".vscode/c_cpp_properties.json")["configurations"][0]
    assert microsoft["includePath"] == ["${workspaceFolder}/" + folder for folder in folders]


def test_problem_matchers():
    """Tries the matchers on the sample reports in chapter zero. The stage `transcripts` keeps those samples current."""
    lines = Path("docs/00-before-you-start.md").read_text().splitlines()
    for matcher in read_json(".vscode/tasks.json")["tasks"][0]["problemMatcher"]:
        patterns = [pattern["regexp"] for pattern in matcher["pattern"]]
        windows = zip(*(lines[i:] for i in range(len(patterns))))
        at = ["file" in pattern for pattern in matcher["pattern"]].index(True)
        found = [w[at] for w in windows if all(map(re.match, patterns, w))]
        assert found and Path(re.match(patterns[at], found[0])[1]).is_file(), f"{patterns} is stale"


def test_dev_container():
    build = read_json(".devcontainer/devcontainer.json")["build"]
    steps = Path(".devcontainer", build["dockerfile"]).read_text()
    assert Path(".devcontainer", build["context"], "bootstrap.sh").is_file(), "the build's context"
    assert all(f"ARG {name}" in steps for name in build["args"]), "the Containerfile lacks an ARG"


def offers(*words):
    script = COPY / "grader/editors/complete.sh"
    lines = subprocess.check_output(["sh", script, *words], text=True).splitlines()
    return [line.split("\t")[0] for line in lines]


def test_offers():
    verbs = offers("")
    assert "next" in verbs and offers("run", "") == [], "before a build, only verbs are offered"
    (COPY / "build/grader/grader").symlink_to(Path("build/grader/grader").resolve())
    assert offers("") == verbs, "the grader has other verbs than before its build"
    assert offers("submit", "") == ["01", "02", "03", "04", "05"], "labs"
    assert offers("hint", "1")[:2] == ["1a", "1b"] and offers("hint", "1a", "") == [], "tasks"
    assert offers("run", "1a")[:2] == ["1a", "1a.01"] and "1a.01" not in offers("run", ""), "tests"
    assert offers("class", "x", "--lab", "03") == ["03"], "an option's lab"
    assert offers("nonsense", "x") == [] and offers("run", "--jobs", "") == [], "nothing"
    for verb in ("run", "prove", "class"):
        text = subprocess.check_output(["build/grader/grader", verb, "--help"], text=True)
        options = set(re.findall(r"^ {2,10}(?:-\w, *)?(--[a-z-]+)", text, re.MULTILINE))
        assert options | {"--color", "--lang", "--version"} == set(offers(verb, "--")), f"the options of {verb}"


def test_a_mac_asks_the_grader_in_the_container(monkeypatch):
    (COPY / "bin").mkdir()
    write_script(COPY / "bin/uname", "echo Darwin")
    monkeypatch.setenv("PATH", f"{COPY}/bin:{os.environ['PATH']}")
    write_script(COPY / "grade", f'exec "{ROOT}/build/grader/grader" "$@"')
    assert offers("hint", "1")[:2] == ["1a", "1b"] and offers("submit", "")[0] == "01"
    write_script(COPY / "grade", "exit 75")
    assert offers("hin") == ["hint"], "without a container, only verbs are offered"


def read_until(terminal, pattern):
    output = ""
    while not (found := re.search(pattern, output)):
        assert select.select([terminal], [], [], 120)[0], f"the shell hangs after: {output}"
        output += os.read(terminal, 4096).decode(errors="replace")
    return found


def complete_by_keys(shell):
    """Types each line of COMPLETIONS into the shell and presses Tab. To read the completed line, it then moves to the
    start of the line (Ctrl-A), inserts the command `show`, and presses Enter.
    """
    arguments, definition = SHELLS[shell]
    child, terminal = pty.fork()
    if child == 0:
        os.chdir(COPY)
        os.execvpe(shell, arguments, {"PATH": os.environ["PATH"], "HOME": COPY, "TERM": "dumb"})
    os.write(terminal, f". grader/editors/completion.{shell}; {definition}; show 0 ready\n".encode())
    read_until(terminal, "<ready >")
    for typed, _ in COMPLETIONS:
        os.write(terminal, f"./grade {typed}\t\x01show \n".encode())
        yield read_until(terminal, r"<([^<>%\r\n]+) >\r\n")[1]
    os.close(terminal)
    os.waitpid(child, 0)


def complete_in_fish():
    for typed, _ in COMPLETIONS:
        line = f"source grader/editors/completion.fish; complete -C './grade {typed}'"
        output = subprocess.check_output(["fish", "--no-config", "-c", line], cwd=COPY, text=True,
                                         env={"PATH": os.environ["PATH"], "HOME": COPY})
        yield " ".join(typed.split()[:-1] + [row.split("\t")[0] for row in output.splitlines()])


@pytest.mark.parametrize("shell", ["bash", "zsh", "fish"])
def test_a_shell_completes_without_starting_grade(need, shell):
    need(shell)
    (COPY / "build/grader/grader").symlink_to(ROOT / "build/grader/grader")
    (COPY / "my-capsule").touch()
    lines = list(complete_in_fish() if shell == "fish" else complete_by_keys(shell))
    assert lines == [line for _, line in COMPLETIONS]
    assert not (COPY / "started").exists()
