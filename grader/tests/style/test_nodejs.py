# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The tests, the site's build and the package.json files require the same version of Node.js."""

import json
import runpy
import sys

import pytest
from course_files import ROOT
from own_files import sources

OLDEST_MAJOR = runpy.run_path(str(ROOT / "grader/site/nodejs.py"))["OLDEST_MAJOR"]
NEEDED = f"Node.js {OLDEST_MAJOR} or newer is needed"


@pytest.fixture
def install(tmp_path, monkeypatch):
    """Leaves on the PATH only the named commands, which print `version`."""

    def write_commands(version, *commands):
        monkeypatch.setenv("PATH", str(tmp_path))
        for command in commands:
            (tmp_path / command).write_text(f"#!/bin/sh\necho {version}\n")
            (tmp_path / command).chmod(0o755)

    return write_commands


@pytest.mark.parametrize("version, commands, reason", [
    ("", [], "there is no node here"),
    ("v100.0.0", ["node"], "there is no npm here"),
    ("v18.20.4", ["node", "npm"], "this is v18.20.4"),
    ("broken", ["node", "npm"], "prints no version"),
])
def test_without_a_new_node_tests_are_skipped_and_the_site_is_not_built(version, commands, reason, install, need, run):
    install(version, *commands)
    with pytest.raises(pytest.skip.Exception, match=f"{NEEDED}, but .*{reason}"):
        need("npm")
    assert NEEDED in run(sys.executable, ROOT / "grader/site/build.py", "--base", "/", status=1).stderr


@pytest.mark.parametrize("major", [OLDEST_MAJOR, 100])
def test_a_new_node_is_accepted(major, install, need, tmp_path):
    install(f"v{major}.0.0", "node")
    try:
        assert need("node") == str(tmp_path / "node")
    except pytest.skip.Exception as skip:
        pytest.fail(skip.msg)


def test_each_package_with_dependencies_requires_that_version():
    packages = [json.loads((ROOT / file).read_text()) for file in sources(r"/package\.json$")]
    assert {package["engines"]["node"] for package in packages if "devDependencies" in package} == {f">={OLDEST_MAJOR}"}
