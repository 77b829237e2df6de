# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The usual cmake and ctest commands build the grader and `patina`, and run the quick tests."""

import shutil


def test_configure_build_and_test(root, run):
    folder = root / "build/by-hand"
    shutil.rmtree(folder, ignore_errors=True)
    run("cmake", "-B", folder, cwd=root)
    run("cmake", "--build", folder)
    assert "1a" in run(folder / "bin/grade", "list", "01").stdout
    assert "demo" in run(folder / "bin/patina", "--help").stdout
    tested = run("ctest", "--test-dir", folder, "--output-on-failure", "--no-tests=error").stdout
    assert "grader-tests" in tested
    assert "explorer-tests" in tested
