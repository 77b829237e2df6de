# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Runs unmodified code under the explorer: code that uses the std and POSIX synchronization types, the litmus tests of
the memory model, and tests written with GoogleTest and Catch2.
"""

import re

import pytest


@pytest.fixture(params=["default", pytest.param("clang", marks=pytest.mark.full)])
def compiler(request, need, compiler):
    return need("clang++-16", "clang++-19", "clang++-22") if request.param == "clang" else compiler


def count(pattern, text):
    return len(re.findall(pattern, text, re.M))


def test_the_runtime_compiles_without_warnings(build):
    build("explorer_runtime")


def test_std_posix_and_litmus_tests(run, program, record_property):
    record_property("checks", re.search(r"ok +([1-9]\d*) checks", run(program("unchanged")).stdout)[1])


def test_an_unread_failure_fails_the_program_and_replays(run, program):
    unread = program("unread")
    first = run(unread, status=1, merged=True).stdout
    assert count("nobody called has_failed", first) == 1
    choices = re.search("PATINA_CHOICES='(.*)'", first)[1]
    replay = run(unread, status=1, merged=True, env={"PATINA_CHOICES": choices}).stdout
    assert re.sub(".*nobody called.*\n", "", replay) == re.sub(".*nobody called.*\n", "", first)


@pytest.mark.full
def test_in_googletest(run, program):
    report = run(program("in_gtest", package="GTest"), status=1, merged=True).stdout
    assert count(": Failure$", report) == 4
    assert count("again: PATINA_CHOICES", report) == 3
    assert count("^an update is lost", report) == 1
    assert count(r"^\[       OK \] \w*\.Passes", report) == 3
    assert count("^>> .*in_gtest.cpp:", report)


@pytest.mark.full
def test_in_catch2(run, program):
    tests = program("in_catch2", package="Catch2")
    done = run(tests, status=None, merged=True)
    assert done.returncode > 0  # the exact exit code depends on Catch2's version
    for pattern in ("^assertions:.* 4 failed", "1 == 2", "note *: two threads add 1"):
        assert count(pattern, done.stdout), done.stdout
    run(tests, "Passes*")
