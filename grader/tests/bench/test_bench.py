# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Every row of every bench can be measured. Goals are not checked: the machine may be busy."""

import json

import pytest
from course_files import ROOT
from sampling import pick

LABS = sorted(path.parts[-3][:2] for path in ROOT.glob("labs/*/bench/rows.json"))


def measure(grade, report, *words):
    """Runs `bench`, and returns every JSON object in its report, however deeply it is nested."""
    done = grade("bench", *words, "--format", "json", "--out", report, status=None, merged=True)
    if done.returncode == 75:
        pytest.skip(done.stdout.strip())
    assert done.returncode in (0, 1), done.stdout
    objects = []
    json.loads(report.read_text(), object_hook=objects.append)
    return objects


@pytest.mark.parametrize("lab", [
    pytest.param(lab, marks=[] if lab in pick(2, LABS) else pytest.mark.full) for lab in LABS])
def test_the_rows_of_a_lab(grade, tmp_path, lab):
    objects = measure(grade, tmp_path / "bench.json", lab, "--pairs", 1)
    assert any(each.get("measured") for each in objects)
    assert [each for each in objects if each.get("measured") is False or each.get("why") == "not-built"] == []


@pytest.mark.full
def test_the_waits_of_a_task_that_uses_another(grade, tmp_path):
    objects = measure(grade, tmp_path / "waits.json", "waits", "1h")
    assert {each["error"] for each in objects if "error" in each} == {None}


@pytest.mark.full
def test_the_waits_of_a_core_task_include_four_saves_in_watch(grade, tmp_path):
    objects = measure(grade, tmp_path / "waits.json", "waits", "1a")
    assert {each["error"] for each in objects if "error" in each} == {None}
    [watch] = [each for each in objects if "typo_s" in each]
    assert min(watch["wrong_edit_s"], watch["typo_s"], watch["next_failure_s"], watch["next_stub_s"]) > 0
