# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""A header still includes, at least indirectly, all that it included in a release. Users' code may rely on that."""

import re

import pytest
from course_files import ROOT
from releases import WITH_OWN_TESTS, commit_of
from test_released import reached_from

HEADERS = ["labs/*/include/*.hpp", "grader/testkit/include/*.hpp", "solutions/*/src/*.hpp"]


def includes_of(git, *commit):
    """Maps each header, named as in an #include, to its direct includes. Reads the commit, or the working tree if none.
    """
    includes = {}
    lines = git(ROOT, "grep", "^#include <", *commit, "--", *HEADERS)
    for header, included in re.findall(r"/(?:include|src)/(\S+):#include <(.+?)>", lines):
        includes.setdefault(header, set()).add(included)
    return includes


@pytest.mark.parametrize("version", WITH_OWN_TESTS)
def test_no_header_loses_an_include(git, version):
    released, today = includes_of(git, commit_of(version)), includes_of(git)
    assert "patina/storage/engine.hpp" in released["patina/storage/memory_engine.hpp"]
    lost = [f"{header} no longer includes {other}" for header, included in released.items()
            for other in sorted(included.difference(reached_from(header, today)))]
    assert not lost, "\n".join(lost)
