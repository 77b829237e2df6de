# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""For each script labs/NN/apps/NAME/x.txt, the reference prints x.out. --rewrite regenerates the .out files.

A script waits for conditions, never for time. An exit code other than 0 is the output's last line.
"""

import os
import re
import select
import subprocess
import termios

import pytest
from course_files import ROOT, without_progress

OUTPUTS = sorted(path.relative_to(ROOT) for path in ROOT.glob("labs/*/apps/*/*.out"))
SLOW = ("patina/lose.out", "patina/zone.out")  # they mostly wait for a cluster
assert OUTPUTS


def with_default_ports(printed):
    """Replaces ephemeral ports in the output by the default ones. The demo uses an ephemeral port if another cluster on
    this machine occupies a node's default port.
    """
    printed = re.sub(r"(node (\d): redis-cli -p )\d{5}", r"\g<1>638\2", printed)
    return re.sub(r"(node (\d): redis-cli .*:)\d{5}", r"\g<1>818\2", printed)


@pytest.mark.parametrize("attempt", [1, *(pytest.param(attempt, marks=pytest.mark.full) for attempt in (2, 3))])
@pytest.mark.parametrize("output", [
    pytest.param(path, marks=[pytest.mark.full] if str(path).endswith(SLOW) else []) for path in OUTPUTS], ids=str)
def test_a_script(grade, pytestconfig, output, attempt):
    done = grade("play", output.parts[1][:2], output.parent.name, output.with_suffix(".txt"), "--tree", "solutions",
                 status=None, merged=True)
    printed = re.sub(r"@\d{15,}", "@TIMESTAMP", with_default_ports(without_progress(done.stdout)))
    if done.returncode != 0:
        printed += f"(exit code {done.returncode})\n"
    if pytestconfig.getoption("rewrite") and attempt == 1:
        (ROOT / output).write_text(printed)
    assert printed == (ROOT / output).read_text()


@pytest.mark.parametrize("key", [b"\0", b"\x1a"], ids=["off", "on"])
def test_a_prompt_leaves_the_suspend_key_as_it_finds_it(root, run, key):
    """In a container ./grade turns Ctrl-Z off, and a prompt must not turn it on again. The test uses the program `kv`,
    which has the same line reader as the demo.
    """
    def read_until(wanted, timeout_s=60):
        shown = b""
        while not re.search(wanted, shown, re.S):
            assert select.select([screen], [], [], timeout_s)[0], shown
            shown += os.read(screen, 4096)

    screen, terminal = os.openpty()
    run("stty", "susp", "undef" if key == b"\0" else "^Z", stdin=terminal)
    command = [root / "build/grader/grader", "play", "04", "kv", "--tree", "solutions"]
    process = subprocess.Popen(command, cwd=root, stdin=terminal, stdout=terminal, stderr=terminal,
                               preexec_fn=os.setpgrp)  # on Ctrl-Z, libedit stops the whole process group
    try:
        read_until(rb"what there is to type.*> ", 600)  # the program may have to be built first
        for _ in range(2):
            os.write(screen, b"\x1ahelp" if key == b"\0" else b"help")
            read_until(rb"help")
            assert termios.tcgetattr(terminal)[-1][termios.VSUSP] == key
            os.write(screen, b"\n")
            read_until(rb"\n.*\n[^\n]*> $")
    finally:
        process.kill()
        process.wait()
        os.close(screen)
        os.close(terminal)


def test_words_reach_a_labs_program_as_typed(grade):
    for words in (["[a,b]"], ["{}"], ["++"], ["--", "[a]"]):
        said = grade("play", "04", "kv", "--tree", "solutions", *words, status=2).stderr
        assert f"The script {words[-1]} can't be read" in said


@pytest.mark.parametrize("script, said", [
    ("begin\nput a 0\npt b 200\ncommit\n", "was not committed"), ("begin\nput a 0\n", "was not committed"),
    ("begin\nput a 0\nquit\n", "was not committed"), ("crowd 3\n", "would overwrite your key client2")])
def test_kv_does_all_of_a_transaction_or_fails_and_keeps_the_data(grade, tmp_path, script, said):
    def kv(text, status=0):
        return grade("play", "04", "kv", f"db={tmp_path}/rows.db", "--tree", "solutions", input=text,
                     status=status).stdout

    kv("put a 100\nput client2 mine\n")
    assert said in kv(script, status=1)
    assert kv("scan\n").splitlines()[-3:] == ["a 100", "client2 mine", "2 keys"]


@pytest.mark.parametrize("words", [["db="], ["--", "--db", ""]])
def test_kv_does_not_take_an_empty_file_name_for_memory(grade, words):
    said = grade("play", "04", "kv", "--tree", "solutions", *words, input="put a 1\n", status=2).stderr
    assert "It is written: kv" in said
