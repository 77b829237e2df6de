# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""What a user can do in the dev container, which image.py builds. podman/ tests the container of ./grade."""

import re

import pytest
import readme
from bare_root import AUTHORITIES
from image import DEV_CONTAINER, Image


@pytest.fixture(scope="module")
def laptop(scratch, copy_course):
    """The host's folder, with the course and the build volume."""
    folder = scratch("container-laptop")
    copy_course(folder / "course")
    return folder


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


@pytest.mark.parametrize("command", readme.SHOWS)
def test_a_user_types_the_readme(dev_container, command):
    dev_container.type(DEV_CONTAINER["postCreateCommand"])
    readme.type_command(dev_container.type, command)


def test_no_linter_is_skipped(with_linters, record_property):
    """The image trusts this machine's proxy, if it has one. Node.js has its own CA certificates, and must be told."""
    printed = with_linters.type(f"NODE_EXTRA_CA_CERTS=/{AUTHORITIES} "
                                "sh grader/tests/pytest.sh style/test_linters.py style/test_scripts.py").stdout
    assert "skipped" not in printed, printed
    versions = re.findall(r"(?m)^ok .*\[(.*)\]; version: (.*)", printed)
    assert len(versions) == 5 and all(f"::test_{name};" in printed for name in ("eslint", "tsc")), printed
    record_property("versions", ", ".join(map(" ".join, versions)))


def test_a_contributor_calls_the_linter_that_fixes_the_layout(with_linters):
    fixed = with_linters.type("echo 'int   x ;' >build/a.cpp && clang-format-16 -i build/a.cpp && cat build/a.cpp")
    assert fixed.stdout == "int x;\n"
