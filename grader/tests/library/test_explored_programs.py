# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The explorer never passes code that it cannot see: it finds the race, or CMake says what to link."""

import os
import re
import shutil
from pathlib import Path

import pytest
from course_files import ROOT

SOURCES = {
    "shop.cpp": "void sell(int& sold) { ++sold; }\n",
    "other.cpp": "void other() {}\n",
    "app.cpp": "void sell(int& sold);\nint main() { int sold = -1; sell(sold); return sold; }\n",
    "catch_main.cpp": "#define CATCH_CONFIG_MAIN\n#include <catch2/catch.hpp>\n",
    "test.cpp": """#include <testkit/explore/test.hpp>
#include <thread>
void sell(int& sold);
int main() {
  testkit::explore::test([] {
    int sold = 0;
    std::thread other([&] { sell(sold); });
    sell(sold);
    other.join();
  });
}
""",
}

# In each layout, @_test is an explored program, and @ is the library with the race. link() is target_link_libraries().
STATIC = "add_library(@ STATIC shop.cpp)\n"
OBJECT = "add_library(@ OBJECT shop.cpp)\n"
OUTER = "add_library(@_outer STATIC other.cpp)\nlink(@_outer PRIVATE patina::instrumented)\n"
UNSEEN = {
    "static": STATIC + "link(@_test PRIVATE @)",
    "objects": OBJECT + "link(@_test PRIVATE @)",
    "sources": OBJECT + "target_sources(@_test PRIVATE $<TARGET_OBJECTS:@>)",
    "bundled": OBJECT + OUTER + "target_sources(@_outer PRIVATE $<TARGET_OBJECTS:@>)\nlink(@_test PRIVATE @_outer)",
    "transitive": STATIC + OUTER + "link(@_outer PRIVATE @)\nlink(@ PRIVATE @_outer)\nlink(@_test PRIVATE @_outer)",
    "through": STATIC + "add_library(@_all INTERFACE)\nlink(@_all INTERFACE @)\nlink(@_test PRIVATE @_all)",
    "alias": STATIC + "add_library(my::@ ALIAS @)\nlink(@_test PRIVATE my::@)",
    "expression": STATIC + "link(@_test PRIVATE $<$<BOOL:1>:$<BUILD_INTERFACE:@>>)",
    "later": "link(@_test PRIVATE @)\n" + STATIC,
    "deferred": STATIC + "cmake_language(DEFER DIRECTORY .. CALL link @_test PRIVATE @)",
    "consumers": STATIC + "link(@ INTERFACE patina::instrumented)\nlink(@_test PRIVATE @)",
    "sometimes": STATIC + "link(@ PRIVATE $<$<CONFIG:Other>:patina::instrumented>)\nlink(@_test PRIVATE @)",
}
SHARED = "add_library(@ SHARED shop.cpp)\nlink(@ PRIVATE patina::instrumented)\nlink(@_test PRIVATE @)"
SEEN = STATIC + "link(@ PRIVATE patina::instrumented)\nlink(@_test PRIVATE @)\n"


@pytest.fixture(scope="module")
def cmake(run):
    if os.uname().machine != "x86_64":
        pytest.skip("the explorer runs std::thread only on x86-64")
    env = {"CMAKE_GENERATOR": shutil.which("ninja") and "Ninja", "CMAKE_CXX_COMPILER_LAUNCHER": shutil.which("ccache")}
    return lambda *words, status=0: run("cmake", *words, env=env, merged=True, status=status).stdout


@pytest.fixture
def configure(cmake, scratch):
    """Configures a project that has a folder for each layout, and returns CMake's output and the build folder."""

    def configure_layouts(layouts, status=0):
        top = scratch("explored-programs")
        text = ("cmake_minimum_required(VERSION 4.4)\nproject(shop LANGUAGES CXX)\n"
                f'add_subdirectory("{ROOT}" patina)\nmacro(link)\ntarget_link_libraries(${{ARGV}})\nendmacro()\n')
        for name, layout in layouts.items():
            (top / name).mkdir()
            lines = f"add_executable(@_test test.cpp)\nlink(@_test PRIVATE patina::instrumented)\n{layout}\n"
            for file, content in {**SOURCES, "CMakeLists.txt": lines.replace("@", name)}.items():
                (top / name / file).write_text(content)
            text += f"add_subdirectory({name})\n"
        (top / "CMakeLists.txt").write_text(text)
        return cmake("-S", top, "-B", top / "build", status=status), top / "build"

    return configure_layouts


def test_configuring_names_each_library_that_is_not_instrumented(configure):
    said, _ = configure({**UNSEEN, "shared": SHARED, "seen": SEEN}, status=1)
    assert sorted(re.findall(r"target_link_libraries\((\w+) PRIVATE patina::instrumented\)", said)) == sorted(UNSEEN)
    assert "shared is a shared library" in said and "seen_test" not in said


def test_frameworks_and_prebuilt_libraries_need_no_instrumentation(configure):
    if not Path("/usr/src/googletest").exists():
        pytest.skip("this needs the sources of GoogleTest (Debian: libgtest-dev)")
    configure({
        "google": SEEN + "add_subdirectory(/usr/src/googletest gtest)\nlink(@_test PRIVATE GTest::gmock_main)",
        "catch": SEEN + "add_library(@_main OBJECT catch_main.cpp)\nlink(@_test PRIVATE @_main)",
        "prebuilt": SEEN + "add_library(@_m UNKNOWN IMPORTED GLOBAL)\nlink(@_test PRIVATE @_m dl)\n"
                           "set_target_properties(@_m PROPERTIES IMPORTED_LOCATION /opt/libm.a)",
        "excused": STATIC + "set_target_properties(@ PROPERTIES PATINA_NOT_UNDER_TEST ON)\nlink(@_test PRIVATE @)",
        "exported": STATIC + "link(@ PRIVATE $<BUILD_INTERFACE:patina::explorer>)\nlink(@_test PRIVATE @)",
    })


def test_the_race_is_found_or_the_program_refuses_to_explore(configure, cmake, run):
    _, build = configure({"shop": SEEN + """
        add_executable(app app.cpp)
        link(app PRIVATE @)
        add_executable(indirect test.cpp)
        link(indirect PRIVATE @ patina::testkit_core)
        add_library(runtime INTERFACE)
        link(runtime INTERFACE $<LINK_ONLY:patina::explorer>)
        add_executable(bare test.cpp shop.cpp)
        link(bare PRIVATE runtime patina::testkit_core)"""})
    cmake("--build", build, "-j", 2)
    assert re.search(r"(?s)>> .*shop.cpp:1\n.*data race", run(build / "shop/shop_test", status=1).stderr)
    run(build / "shop/app")
    for program in ("indirect", "bare"):
        assert "patina::instrumented to the executable itself" in run(build / "shop" / program, status=1).stderr
