# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""./grade submit shows a learner the same verdicts that the teacher will get for the submission."""

import fcntl
import functools
import json
import re

import pytest
from classroom import BOX, GOOD, write


def verdicts_in(done):
    return re.findall(r"^  [a-zA-Z ]{4}  (1a\.\d\d) +([A-Z_]+) ", done.stdout, re.M)


def test_the_verdicts_are_the_same_at_home_and_for_the_teacher(root, git, grade, sandbox, mutant, tmp_path):
    mine, package, src = tmp_path / "mine", tmp_path / "mine.zip", "labs/01-ownership/src/"
    grade("handout", mine, "--through", "01")
    box = mutant("assign-leaks").replace("#pragma once", '#pragma once\n#include "../my notes.inl"')
    write(mine / src, {"patina/box.hpp": box, "my notes.inl": "#pragma once\n", "patina/box - Copy.hpp": "no C++"})
    submit = grade("submit", "1a", "-o", package, course=mine, status=1)
    assert "hidden tests did not run here. They can still take away" in submit.stdout
    assert re.search(r"Ownership  at most [\d.]+/15 ", submit.stdout)
    home = verdicts_in(grade("run", "1a", course=mine, status=1))
    assert ("1a.01", "PASS") in home
    for done in (submit, grade("run", "1a", "--mode", "judge", "--submission", package, status=1)):
        assert verdicts_in(done) == home
        assert f"Taken from {src}: my notes.inl" in done.stdout
        assert re.search(r"own\.destroy-once: 1a\.09 does not pass .* 0/[\d.]+$", done.stdout, re.M)
        assert "Copy" not in done.stdout and ".patina" not in done.stdout
    # Only submit borrows the learner's build of the testkit.
    assert (mine / "build/plain/libtestkit.a").exists() and not (mine / "build/judge").exists()
    assert not list((mine / "build/judge-own/build").rglob("*.a"))
    assert (root / "build/judge/build/plain/libtestkit.a").exists()


def test_stretch_tasks_are_judged_only_once_they_are_begun(grade, small_course, lab, own_box, request):
    manifest, send = lab / "lab.json", lab / "src/patina/send.hpp"
    for file in (manifest, send):
        request.addfinalizer(functools.partial(write, file, file.read_bytes()))
    fields = json.loads(manifest.read_text())
    for task in fields["tasks"][1:]:
        task["kind"] = "stretch"
    write(manifest, json.dumps(fields))
    write(own_box, GOOD)
    write(send, send.read_text().replace("\n", "\r\n"))  # as an editor on Windows saves an unchanged file
    said = grade("submit", "01", course=small_course).stdout
    assert "not judged: 1b, 1c, 1d, 1e, 1f, 1g, 1h\n" in said and "It passes the public tests" in said

    write(send, send.read_text() + "struct Begun {};\n")
    said = grade("submit", "01", course=small_course, status=1).stdout
    assert "not judged: 1b, 1c, 1d, 1e, 1g, 1h\n" in said and "It fails public tests" in said


@pytest.mark.parametrize("platform", ["gradescope", "autolab", "exercism", "github"])
def test_a_platform_gets_no_grade_if_the_grader_runs_out_of_time(root, grade, sandbox, tmp_path, platform):
    report = write(tmp_path / "report", "of an earlier run")
    with open(write(root / "build/judge/lock", "")) as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)  # the grader waits for this lock, so it always hits its time limit
        done = grade("run", "1a", "--mode", "judge", "--submission", write(tmp_path / BOX, GOOD),
                     "--time-limit", 1, "--format", platform, "--out", report, status=70)
    assert "stopped at the limit of 1 s" in done.stderr and "NOT JUDGED" in done.stderr
    assert not report.exists() and done.stdout == ""
