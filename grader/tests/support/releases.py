# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Patina's releases, oldest first, for the tests that read them from the git history."""

import pytest
from sampling import git_lines

RELEASES = {"0.1.0": "1e25337a", "0.2.0": "65f659ff", "0.3.0": "8b667669", "0.4.0": "bbab760e", "0.5.0": "67196f1e",
            "0.6.0": "907f757d", "0.7.0": "a24482d4"}
LATEST = list(RELEASES)[-1]


def commit_of(version):
    """Returns the release's commit. Skips the test if the history lacks it, as in a shallow clone or a zip."""
    if not git_lines("cat-file", "-t", RELEASES[version]):
        pytest.skip(f"this copy has no git history with version {version} (git fetch --unshallow)")
    return RELEASES[version]
