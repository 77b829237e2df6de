# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""No default of a compiler or a distribution changes a verdict. test_conda.py runs these with the newest GCC too."""

import json
import shlex
import signal

import pytest
from course_files import ROOT

# Hardening options that the GCC of Ubuntu or Gentoo turns on by default.
HARDENING = "-D_FORTIFY_SOURCE=3 -D_GLIBCXX_ASSERTIONS -fstack-protector-strong -fstack-clash-protection"

PROJECT = f"""
cmake_minimum_required(VERSION 4.4)
project(small CXX)
list(APPEND CMAKE_MODULE_PATH "{ROOT}/grader/cmake")
include(policy)
include(modes)
add_executable(judged judged.cpp)
target_link_libraries(judged PRIVATE patina_mode patina_strict)
"""

# Small mistakes that have no visible effect with Debian's GCC 12.
SLIPS = """
#include <unistd.h>
#include <vector>

union Word { char first; long whole; };
[[gnu::noinline]] long cleared() { volatile Word word = {0}; return word.whole; }
[[gnu::noinline]] void soil() { [[maybe_unused]] volatile long words[4] = {-1, -1, -1, -1}; }

int main(int count, char**) {
  std::vector<int> slots;
  slots.reserve(4);
  [[maybe_unused]] const int& never_read = slots[count];
  static_cast<void>(::write(1, "", 0));
  soil();
  return cleared() == 0 ? 0 : 1;
}
"""


@pytest.fixture
def compile_in(tmp_path, run):
    """Returns a function that configures a build mode. That function returns a second one, which runs the compiler with
    the flags of judged code, plus any further arguments.
    """
    def configure(mode, source):
        (tmp_path / "CMakeLists.txt").write_text(PROJECT)
        (tmp_path / "judged.cpp").write_text(source)
        run("cmake", "-S", tmp_path, "-B", tmp_path, f"-DPATINA_MODE={mode}", env={"CXXFLAGS": HARDENING})
        words = shlex.split(json.loads((tmp_path / "compile_commands.json").read_text())[0]["command"])
        return lambda *more, **options: run(*words[:words.index("-o")], "judged.cpp", *more, cwd=tmp_path, **options)

    return configure


@pytest.mark.parametrize("mode", ["plain", "asan", "tsan", "release"])
def test_only_the_database_keeps_the_systems_hardening(compile_in, mode):
    macros = compile_in(mode, "#include <cstddef>\n")("-E", "-dM").stdout
    found = [f"#define {name} " in macros for name in ("_GLIBCXX_ASSERTIONS", "_FORTIFY_SOURCE", "__SSP_STRONG__")]
    assert found == [mode == "release"] * 3


def test_a_harmless_slip_passes_until_assertions_are_asked_for(compile_in, run, tmp_path):
    compiler = compile_in("plain", SLIPS)
    compiler("-o", "graded")
    run(tmp_path / "graded")
    compiler("-D_GLIBCXX_ASSERTIONS", "-o", "checked")
    run(tmp_path / "checked", status=-signal.SIGABRT)


def test_a_missing_return_traps_and_an_error_keeps_its_notes(compile_in, run, tmp_path):
    compiler = compile_in("plain", "int pick(int) {}\nint pick(int, int);\nint main() { return pick(ARGUMENTS); }\n")
    compiler("-w", "-DARGUMENTS=1", "-o", "graded")
    assert run(tmp_path / "graded", status=None).returncode in (-signal.SIGILL, -signal.SIGTRAP)
    printed = compiler("-w", "-DARGUMENTS=", status=1, env={"LC_ALL": "C"}).stderr
    assert "judged.cpp:1:5: note: candidate" in printed and "judged.cpp:2:5: note: candidate" in printed
