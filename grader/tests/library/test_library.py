# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Does docs/library.md tell the truth?

Its examples are taken from the page and built outside the course: with the package that the page installs, and with
what CMake fetches from a local git repository. They have to print what the page shows.
"""

import functools
import re
import shutil
import signal
from pathlib import Path

import pytest
from course_files import ROOT, commands_of

PAGE = (ROOT / "docs/library.md").read_text()
BLOCKS = re.findall(r"^(?:<!-- ([^\n]*) -->\n)?```(\w*)\n(.*?)^```", PAGE, re.M | re.S)
EXIT_CODES = {"owner": -signal.SIGABRT, "queue_test": 1}
MEMORY_TEST = next(ROOT.glob("grader/testkit/**/memory_test.cpp"))
both_ways = pytest.mark.parametrize("way", ["installed", "fetched"])
fetched_in_full = pytest.mark.parametrize("way", ["installed", pytest.param("fetched", marks=pytest.mark.full)])


def blocks(comment, language):
    return [text for *marks, text in BLOCKS if marks == [comment, language]]


@pytest.fixture(scope="module")
def work(tmp_path_factory):
    if not Path("/usr/include/gtest/gtest.h").exists():
        pytest.skip("the first example needs GoogleTest (Debian: libgtest-dev)")
    return tmp_path_factory.mktemp("library")


@pytest.fixture(scope="module")
def tool(run, work):
    return functools.partial(run, merged=True, env={
        "CMAKE_GENERATOR": "Ninja" if shutil.which("ninja") else None, "CMAKE_BUILD_PARALLEL_LEVEL": 2,
        "CMAKE_CXX_COMPILER_LAUNCHER": shutil.which("ccache"), "CCACHE_NOHASHDIR": 1, "CCACHE_BASEDIR": work,
        "CMAKE_PREFIX_PATH": work / "prefix"})


@pytest.fixture(scope="module")
def installation(work, tool):
    """Runs the page's install commands, and returns their output. Then moves the prefix, to test that it is
    relocatable.
    """
    commands = commands_of("docs/library.md", "install")
    commands = commands.replace("build/library", f"'{work}/library'").replace("~/.local", f"'{work}/staged'")
    output = tool("sh", "-ec", commands, cwd=ROOT).stdout
    (work / "staged").rename(work / "prefix")
    return output


@pytest.fixture(scope="module")
def repository(run, need, copy_course, work):
    """Makes a git repository with the current files of the course, including uncommitted changes."""
    folder = copy_course(work / "patina.git")
    for command in ("init -q -b main", "add -A", "-c user.name=x -c user.email=x@example.org commit -qm course"):
        run(need("git"), *command.split(), cwd=folder)


@pytest.fixture
def project(request, way, work, tool):
    """Writes and configures the page's example project. Each block marked `sketch` begins with the name of its file."""
    request.getfixturevalue("installation" if way == "installed" else "repository")
    folder = work / way
    if not folder.exists():
        (folder / "shop").mkdir(parents=True)
        for sketch in blocks("sketch", "cpp"):
            (folder / sketch.split()[1]).write_text(sketch)
        text = "".join(blocks(f"one of: {way}", "cmake") + blocks("", "cmake"))
        text += f'add_executable(memory_test "{MEMORY_TEST}")\n'
        text += "target_link_libraries(memory_test PRIVATE patina::explorer)\n"
        (folder / "CMakeLists.txt").write_text(text.replace("https://example.org", work.as_uri()))
        tool("cmake", "-S", folder, "-B", folder / "build")
    return folder


@pytest.fixture
def execute(run, tool, project):
    def build_and_run(program, status=0):
        tool("cmake", "--build", project / "build", "--target", program)
        return run(project / "build" / program, cwd=project, merged=True, status=status, timeout=300,
                   env={"GTEST_PRINT_TIME": 0}).stdout

    return build_and_run


def compare(execute, name):
    output = execute(name.split(",")[0], EXIT_CODES.get(name, 0))
    output = re.sub(r"^((Running main|\[[-=]|\[  [PF]|.*FAILED TEST).*)?\n", "", output, flags=re.M)
    # Remove the folders from source paths. A path may be relative, or, if ccache supplied the object, belong to an
    # earlier run.
    output = re.sub(r"/\S*/(installed|fetched)/|(build/)?\.\./", "", output)
    assert [output] == blocks(f"prints: {name}", "text"), f"{name} printed:\n{output}"


def test_the_libraries_compile_without_warnings(installation):
    if "warning:" in installation:
        pytest.fail(installation.partition("-- Install configuration")[0])


def test_installing_compiles_nothing_of_the_database(installation, work):
    assert not re.search("patina_(mvcc|cluster)", installation)
    assert not list((work / "prefix").rglob("*.diff"))


@pytest.mark.parametrize("step", [1, -1], ids=["forwards", "backwards"])
@pytest.mark.parametrize("libraries", ["cluster;explorer", pytest.param("cluster", marks=pytest.mark.full)])
def test_all_headers_compile_together(installation, work, tool, tmp_path, libraries, step, record_property):
    if not all(Path("/usr/include", name).exists() for name in ("asio/cancellation_signal.hpp", "openssl/provider.h")):
        pytest.skip("some headers need asio 1.22 and OpenSSL 3 (Debian: libasio-dev, libssl-dev)")
    # The headers in frameworks/ shadow a test framework's own headers, and are never included by their full path.
    left_out = "testkit/explore/frameworks/" if "explorer" in libraries else "testkit/explore"
    headers = [path for path in sorted((work / "prefix").rglob("*.hpp")) if left_out not in str(path)]
    assert {"channel.hpp", "transaction.hpp", "batcher.hpp", "sim.hpp"} <= {path.name for path in headers}
    unit = tmp_path / "unit.cpp"
    unit.write_text("".join(f'#include "{path}"\n' for path in headers[::step]))
    tool("cmake", "-S", Path(__file__).parent, "-B", tmp_path, f"-DUNIT={unit}", f"-DLIBRARIES={libraries}")
    tool("cmake", "--build", tmp_path)
    record_property("headers", len(headers))


@both_ways
@pytest.mark.parametrize("has_sqlite", [True, False])
def test_other_targets_do_without_the_database(tool, project, tmp_path, has_sqlite):
    opening = (project / "CMakeLists.txt").read_text().partition("find_package(GTest")[0]
    (tmp_path / "CMakeLists.txt").write_text(f'{opening}add_executable(owner "{project}/owner.cpp")\n'
                                             "target_link_libraries(owner PRIVATE patina::ownership)\n")
    tool("cmake", "-S", tmp_path, "-B", tmp_path / "build", *([] if has_sqlite else ["-DPATINA_SQLITE_LIBRARY=OFF"]))
    assert not re.search("libsqlite|libssl|04-mvcc", tool("cmake", "--build", tmp_path / "build", "--verbose").stdout)


@fetched_in_full
@pytest.mark.parametrize("program", ["owner", "sum", "agree", "commit"])
def test_example(execute, program):
    compare(execute, program)


@fetched_in_full
def test_the_queue_fails_until_it_is_fixed(execute, project):
    compare(execute, "queue_test")
    queue = project / "shop/queue.hpp"
    queue.write_text(re.sub(r"(tail_.store.*)relaxed", r"\1release", queue.read_text()))
    compare(execute, "queue_test, fixed")


@pytest.mark.parametrize("way", ["installed"])
def test_the_explorer_sees_plain_memory(execute):
    execute("memory_test")
