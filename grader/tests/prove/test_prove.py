# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The tests kill the mutants and accept the alternates."""

import json
import re

import pytest
from course_files import LABS, ROOT, TASKS
from sampling import changed_files, pick

MUTANTS = {path.stem: path.read_text() for path in ROOT.glob("grader/mutants/*/*.diff")}
ALTERNATES = {path.name for path in ROOT.glob("grader/alternates/*/*")}


def needs_sanitizer(mutant):
    return re.search(r"^mode: (asan|tsan)$", MUTANTS[mutant], re.M) is not None


def touched():
    """The mutants and alternates whose files, tests or solutions have changed."""
    for path in changed_files():
        if own := re.match(r"grader/(?:mutants|alternates)/[^/]+/([^/.]+)", path):
            yield from {own[1]} & (MUTANTS.keys() | ALTERNATES)
        elif test := re.match(r"(?:labs/[^/]+/tests|grader/hidden/[^/]+)/(\d[a-z])/", path):
            yield from (name for name in MUTANTS if name.startswith(test[1]))
        elif path.startswith("solutions/"):
            yield from (name for name, text in MUTANTS.items() if f"a/{path}" in text)


def prove(grade, *words):
    assert "built one by one" not in grade("prove", *words).stdout


def test_the_check_of_the_matrix_is_also_json(grade, copy_course, tmp_path):
    course = copy_course(tmp_path / "course")
    matrix = course / "grader/mutants/01-ownership/matrix.json"
    rows = json.loads(matrix.read_text())
    name = min(rows["mutants"])
    del rows["mutants"][name]
    matrix.write_text(json.dumps(rows))
    report = json.loads(grade("prove", "--check", "--format", "json", name, course=course, status=1).stdout)
    (row,) = report["outdated"]
    assert (report["current"], row["id"], row["task"]) == (False, name, name[:2])
    assert row["tests"] and all(test.startswith(name[:2]) for test in row["tests"])


def test_three_mutants_of_each_lab(grade, record_property):
    """The three mutants of a lab are picked from one task and need no sanitizer, so that they can share a build. The
    pick prefers mutants that were recently edited or whose recorded results are outdated.
    """
    outdated = set(re.findall(r"^(\S+)  tests to run", grade("prove", "--check", status=None).stdout, re.M))
    edited = outdated | set(touched())
    sample = pick(1, (name for name in ALTERNATES if name[0] in "12"))
    for lab in LABS:
        mutants = {name for name in MUTANTS if TASKS[name[:2]]["lab"] == lab and not needs_sanitizer(name)}
        task = pick(1, (mutants & edited) or mutants)[0][:2]
        of_task = {name for name in mutants if name.startswith(task)}
        sample += (pick(3, of_task & edited) + pick(3, of_task - edited))[:3]
    sample = sorted({*sample, *pick(4, set(touched()) - set(sample))})
    prove(grade, *sample)
    record_property("proved", " ".join(sample))


@pytest.mark.full
@pytest.mark.parametrize("task", TASKS, ids=lambda task: f"lab0{task[0]}-{task}")
def test_each_mutant_dies_by_its_killers(grade_at_length, task):
    prove(grade_at_length, *(name for name in MUTANTS if name.startswith(task)))


@pytest.mark.full
@pytest.mark.parametrize("task", sorted({name[:2] for name in ALTERNATES}), ids=lambda task: f"lab0{task[0]}-{task}")
def test_alternates_are_full_also_under_the_sanitizers(grade_at_length, task):
    grade_at_length("prove", "--alternates", "--full", task)


@pytest.mark.full
@pytest.mark.parametrize("task", sorted({name[:2] for name in ALTERNATES}))
def test_alternates_on_twenty_seeds(grade_at_length, task):
    grade_at_length("prove", "--alternates", "--seeds", 20, task)
