# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""What a user can do in the container of ./grade and in the dev container. image.py builds both containers."""

import json
import re
import zipfile

import pytest
import readme
from image import DEV_CONTAINER, Image


@pytest.fixture(scope="module")
def laptop(scratch, copy_course):
    """The host's folder, with the course and the build volume. Both images have the same compiler, so they share a
    build.
    """
    folder = scratch("container-laptop")
    copy_course(folder / "course")
    return folder


@pytest.fixture(scope="module")
def container(run, scratch, laptop):
    return Image(run, scratch("container")).build("course", {}).mount(laptop / "course", laptop / "volume")


@pytest.fixture(scope="module")
def dev_container(run, scratch, laptop):
    image = Image(run, scratch("dev-container")).build(DEV_CONTAINER["build"]["target"], DEV_CONTAINER["build"]["args"])
    image.mount(laptop / "course", laptop / "volume")
    return image


@pytest.fixture(scope="module")
def with_linters(dev_container):
    """The dev container after a contributor has accepted the offer of ./test to install the linters."""
    dev_container.type("sh grader/tests/linters.sh install")
    return dev_container


def test_a_user_judges_offline(container):
    container.type("bwrap --version && bsdtar --version && git --version")
    assert container.type("getent passwd learner").stdout.endswith("/bash\n")
    container.type("./grade run 1a --tree solutions", network=False)


def test_lint_needs_nothing_more(container):
    """The exit code 1 only means that the linter found something. A missing package would give 75."""
    done = container.type("./grade lint 01 --tree solutions", network=False, status=None, merged=True)
    assert done.returncode in (0, 1), done.stdout


def test_bench_measures_every_row(container):
    """Exit code 1 can mean that a row was not measured, or only that a busy machine has missed a goal. So the test
    accepts that code, and looks in the report for rows that were not measured.
    """
    done = container.type("./grade bench 01 --tree solutions --format json", network=False, status=None)
    assert done.returncode in (0, 1), done.stderr
    rows = json.loads(done.stdout)["rows"]
    assert rows and all(row["measured"] for row in rows)
    assert all(peer["measured"] for row in rows for peer in row["peers"] if peer.get("goal"))


def test_the_laptop_gets_the_zip_and_no_cache(container, laptop):
    container.type("./grade run 1a", network=False, status=1)
    container.type("./grade submit 1a", network=False, status=1)
    build = laptop / "course/build"
    assert "labs/01-ownership/src/patina/box.hpp" in zipfile.ZipFile(build / "submit/patina-01.zip").namelist()
    assert {path.name for path in build.iterdir()} == {"game", "grader.log", "packages", "site", "submit"}
    assert (laptop / "course/.grader/progress.sqlite3").exists()


@pytest.mark.parametrize("command", readme.SHOWS)
def test_a_user_types_the_readme(dev_container, command):
    dev_container.type(DEV_CONTAINER["postCreateCommand"])
    readme.type_command(dev_container.type, command)


def test_no_linter_is_skipped(with_linters, record_property):
    printed = with_linters.type("sh grader/tests/pytest.sh style/test_linters.py style/test_scripts.py").stdout
    assert "skipped" not in printed, printed
    versions = re.findall(r"(?m)^ok .*\[(.*)\]; version: (.*)", printed)
    assert len(versions) == 5 and all(f"::test_{name};" in printed for name in ("eslint", "tsc")), printed
    record_property("versions", ", ".join(map(" ".join, versions)))


def test_a_contributor_calls_the_linter_that_fixes_the_layout(with_linters):
    fixed = with_linters.type("echo 'int   x ;' >build/a.cpp && clang-format-16 -i build/a.cpp && cat build/a.cpp")
    assert fixed.stdout == "int x;\n"
