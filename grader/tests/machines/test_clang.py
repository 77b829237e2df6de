# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Clang builds the grader and the reference. Each file is compiled separately, which reveals missing includes."""

import os
import re
import shutil

import pytest


@pytest.fixture(scope="module")
def clang(need, run):
    compiler = need("clang++-22", "clang++-19", "clang++-18", "clang++-17", "clang++-16", "clang++")
    if int(run(compiler, "-dumpversion").stdout.split(".")[0]) < 16:
        pytest.skip("there is no clang++ 16 or newer here")
    return compiler


@pytest.fixture(scope="module")
def build_by_clang(root, run, clang):
    def build(mode, *words):
        folder = root / f"build/clang-{mode}"
        run("cmake", "-S", root, "-B", folder, f"-DPATINA_MODE={mode}", f"-DCMAKE_CXX_COMPILER={clang}",
            "-DPATINA_WHOLE_ROOMS=OFF", *(["-GNinja"] if shutil.which("ninja") else []))
        return run("cmake", "--build", folder, "-j", len(os.sched_getaffinity(0)), *words, merged=True).stdout

    return build


def test_the_grader_passes_its_tests(root, run, build_by_clang):
    build_by_clang("grader", "--target", "grader", "grader_tests")
    run(root / "build/clang-grader/grader_tests", cwd=root)


def test_the_only_forgotten_lock_is_that_of_test_2b_25(build_by_clang):
    said = build_by_clang("plain", "--clean-first", "--target",
                          "testkit_tests", "explorer_tests", "sim_tests", "given_tests", "thread_safety")
    assert set(re.findall(r"(\w+/\w+/\w+\.[ch]pp):.*\[-Wthread-safety", said)) == {"2b/explore/account.cpp"}


def test_the_reference_passes(root, run, clang, build_by_clang, copy_course):
    build_by_clang("grader", "--target", "grader")
    course = copy_course(root / "build/clang-course")  # a course folder can be built with only one compiler
    run(root / "build/clang-grader/grader", "run", "--tree", "solutions", cwd=course, env={"CXX": clang})
