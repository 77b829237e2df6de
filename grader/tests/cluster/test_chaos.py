# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Does the reference keep its guarantees while real processes are killed, partitioned and frozen?

And does the program `chaos` detect a cluster that breaks these guarantees?
"""

import re
import shutil

import pytest

KINDS = "crashes,freezes,links,full-disk,splits"  # test_chaos_faults.py has the other kinds of faults


@pytest.mark.parametrize("minutes", [0.25, pytest.param(1, marks=pytest.mark.full)])
def test_the_reference_loses_nothing(grade, minutes):
    grade("play", "05", "chaos", "--tree", "solutions", "--", "--only", KINDS, "--minutes", minutes)


@pytest.mark.full
def test_reads_that_pass_locks_are_found(root, run, grade, need, copy_course, scratch, tmp_path):
    course = copy_course(scratch("chaos"))
    for solved in root.glob("solutions/*/src"):
        shutil.copytree(solved, course / "labs" / solved.parent.name / "src", dirs_exist_ok=True)
    run(need("patch"), "-p2", "-d", course / "labs", "-i", root / "grader/mutants/04-mvcc/4b-ignores-locks.diff")
    done = grade("play", "05", "chaos", "--base", "labs", "--", "--only", KINDS, "--minutes", 3,
                 course=course, status=1, env={"TMPDIR": tmp_path})
    assert re.search(r"^WRONG:.*reads list/", done.stdout, re.M | re.S), "it names no transaction with a wrong read"
    shutil.rmtree(course)
    shutil.rmtree(tmp_path)


@pytest.mark.full
def test_write_skew_in_multi_is_found(root, run, grade, need, copy_course, scratch, tmp_path):
    course = copy_course(scratch("chaos-multi"))
    mutant = root / "labs/05-cluster/server/tests/mutants/exec-skips-validation.diff"
    run(need("patch"), "-p1", "-d", course, "-i", mutant)
    done = grade("play", "05", "chaos", "--tree", "solutions", "--", "--only", "modes", "--minutes", 3,
                 course=course, status=1, env={"TMPDIR": tmp_path})
    assert re.search(r"^WRONG:.*Write skew", done.stdout, re.M | re.S)
    shutil.rmtree(course)
    shutil.rmtree(tmp_path)
