# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""A broken rule fails only the test that broke it, both in our own test programs and in a lab's program run by hand."""

import re

import pytest

BROKEN = ["check", "thread", "simulation", "simulated-check"]


@pytest.fixture(params=["planted_catch_main", "planted_testkit_runner"])
def program(request, build):
    return build(request.param) / request.param


@pytest.mark.parametrize("title", BROKEN)
def test_it_fails_alone(run, program, title):
    printed = run(program, title, status=1).stdout
    assert f"FAIL  {title}:" in printed and "All tests passed" not in printed


def test_a_later_test_is_not_blamed(run, program):
    printed = run(program, "--order", "decl", status=1).stdout
    assert re.findall(r"^FAIL  (\S+):", printed, re.M) == BROKEN
    assert f"1 passed, {len(BROKEN)} failed" in printed
    run(program, "innocent")
