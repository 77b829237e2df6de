# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Only GitHub can run the workflows in .github/workflows, so these tests check their text and try some of their
commands locally.
"""

import json
import re

import pytest
from course_files import ROOT, copy_into, write_script
from planted_faults import read_stages

PROJECT = """
cmake_minimum_required(VERSION 4.4)
project(small NONE)
add_custom_target(grader)
include(grader/cmake/stages.cmake)
"""


def jobs_of(workflow):
    text = (ROOT / f".github/workflows/{workflow}.yml").read_text().split("\njobs:\n")[1]
    return dict(re.findall(r"(?m)^  ([\w-]+):\n((?:    .*\n)+)", text))


@pytest.mark.parametrize("script, status", [
    ("echo 'ok    all'", 0),
    ("echo 'ok    the book'; echo 'skipped: the game'", 1),
    ("echo There is no pytest here.; exit 77", 1),
    ("echo nothing was collected", 1),
])
def test_the_site_is_published_only_after_all_its_tests_have_passed(tmp_path, run, script, status):
    jobs = jobs_of("site")
    assert "needs: test\n" in jobs["build"] and "needs: build\n" in jobs["publish"]
    assert "test_game.py" in read_stages(ROOT)["site"]["command"]
    copy_into(tmp_path, "test", ".ci", "CMakePresets.json", "grader/cmake")
    (tmp_path / "CMakeLists.txt").write_text(PROJECT)
    (tmp_path / "grader/cmake/packages.txt").write_text("")
    write_script(tmp_path / "grader/tests/site.sh", script)
    (tmp_path / "grader/tests/stages/table").mkdir(parents=True)
    (tmp_path / "grader/tests/stages/table/all.ini").write_text(
        "[build]\nruns = full\ncommand = true\n[site]\nruns = full\ncommand = sh grader/tests/site.sh\n")
    run("sh", "-c", re.findall("- run: (.*)", jobs["test"])[-1], cwd=tmp_path, status=status)


def test_the_weekly_run_can_make_bare_roots_and_fails_on_a_skip():
    job = jobs_of("full")["full"]
    assert "image: debian:" in job and "--privileged" in job
    assert "echo 0 >/proc/sys/kernel/apparmor_restrict_unprivileged_userns" in job.partition(".ci/run")[0]
    assert re.search("- run: .ci/run --full .*--no-skips", job)


def test_both_engines_get_the_tests_of_the_stage():
    job = jobs_of("containers")["grade"]
    assert "engine: [docker, podman]" in job and "PATINA_TEST_ENGINE: ${{ matrix.engine }}" in job
    assert read_stages(ROOT)["podman-all"]["command"].replace("$pytest", "run: sh grader/tests/pytest.sh") + "\n" in job


def test_a_release_gets_the_hosts_image_for_both_processors():
    jobs = jobs_of("image")
    assert "sh grader/cmake/container_image.sh" in jobs["build"]
    for processor in ("amd64", "arm64"):
        assert f"processor: {processor}" in jobs["build"] and f"-{processor}" in jobs["publish"]


def test_the_sites_lockfile_is_current_and_holds_for_any_registry():
    wanted = json.loads((ROOT / "grader/site/package.json").read_text())
    packages = json.loads((ROOT / "grader/site/package-lock.json").read_text())["packages"]
    assert packages.pop("")["devDependencies"] == wanted["devDependencies"]
    assert [name for name, package in packages.items() if "resolved" in package or "integrity" not in package] == []
