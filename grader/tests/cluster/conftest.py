# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""A fixture that builds the program `patina`, for the tests that run real nodes."""

import os

import pytest

PROGRAM = "patina_05_solutions_on_solutions_app_patina"


@pytest.fixture(scope="session")
def patina(build):
    return os.environ.get("PATINA_PROGRAM") or build(PROGRAM) / "bin" / PROGRAM
