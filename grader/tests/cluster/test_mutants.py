# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Does each of the server's safety rules have a test that fails without it?

A mutant is a patch of one source file of the server. Its first two lines name the test that has to fail, and quote the
text that this test has to print:

    # fails: A wiped node and a stale peer elect no leader
    # because: the failed check, or the sentence of the broken rule

A timeout, a crash or any other failure does not count as killing the mutant. To try one mutant, add -k NAME.
"""

import functools
import re
import signal
from subprocess import CompletedProcess

import pytest
from course_files import ROOT

MUTANTS = sorted(ROOT.glob("labs/05-cluster/server/tests/mutants/*.diff"))
TIMEOUT_S = 300


def read_mutant(patch):
    text = patch.read_text()
    note = re.match(r"# fails: (.+)\n# because: (.+)\n", text)
    assert note, f'{patch.name} has to begin with the lines "# fails: TITLE" and "# because: TEXT"'
    files = re.findall(r"^--- a/(\S+)", text, re.M)
    assert len(files) == 1 and files[0].endswith(".cpp"), f"{patch.name} has to change exactly one .cpp file"
    return note[1].replace(",", r"\,"), note[2], ROOT / files[0]


def is_killed(done, reason):
    status = -signal.SIGABRT if reason.startswith("assertion failed: ") else 1
    return done.returncode == status and reason in " ".join(done.stdout.split())  # Catch2 wraps its lines


@pytest.fixture(scope="module")
def passing_output(run, build):
    program = build("cluster_tests") / "cluster_tests"
    return functools.cache(lambda title: run(program, title, merged=True, timeout=TIMEOUT_S).stdout)


def test_each_patch_fits(run, need):
    assert MUTANTS
    for patch in MUTANTS:
        _, _, source = read_mutant(patch)
        run(need("patch"), "--force", "--dry-run", source, patch)


def test_only_the_named_failure_is_a_kill():
    assert is_killed(CompletedProcess([], 1, "no write\n  is lost"), "no write is lost")
    assert not is_killed(CompletedProcess([], 1, "No test cases matched"), "no write is lost")
    for status in (0, 77, -signal.SIGABRT, -signal.SIGSEGV, -signal.SIGKILL):
        assert not is_killed(CompletedProcess([], status, "no write is lost"), "no write is lost")


@pytest.mark.full
@pytest.mark.parametrize("patch", MUTANTS, ids=lambda patch: patch.stem)
def test_mutant_is_killed(run, need, build, passing_output, patch):
    title, reason, source = read_mutant(patch)
    assert reason not in passing_output(title)
    run(need("patch"), "--force", "--output", ROOT / "build/plain/cluster_mutant.cpp", source, patch)
    done = run(build("cluster_mutant") / "cluster_mutant", title, status=None, merged=True, timeout=TIMEOUT_S)
    if not is_killed(done, reason):
        pytest.fail(f'"{title}" has to fail with "{reason}". It ended with {done.returncode}:\n{done.stdout[-3000:]}')
