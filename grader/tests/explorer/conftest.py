# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Builds a separate project that runs patina::explorer on code that was not written for it. The variable CXX names the
default compiler.
"""

import os
import shutil

import pytest


@pytest.fixture
def compiler(need):
    return need(os.environ.get("CXX", "c++"))


@pytest.fixture
def program(root, run, compiler):
    """Builds a target of that project and returns its path. Skips the test if CMake does not find `package`."""
    if os.uname().machine != "x86_64":
        pytest.skip("the explorer runs std::thread only on x86-64")
    folder = root / "build" / ("explorer" + compiler.replace("/", "-"))
    env = {"CMAKE_GENERATOR": shutil.which("ninja") and "Ninja", "CMAKE_CXX_COMPILER_LAUNCHER": shutil.which("ccache")}

    def build_program(target, *settings, package=None):
        run("cmake", "-S", root / "grader/testkit/explore/tests/project", "-B", folder,
            f"-DCMAKE_CXX_COMPILER={compiler}", *settings, env=env)
        if package and f"{package}_DIR:PATH=/" not in (folder / "CMakeCache.txt").read_text():
            pytest.skip(f"{package} is not installed")
        run("cmake", "--build", folder, "-j", len(os.sched_getaffinity(0)), "--target", target)
        return folder / target

    return build_program
