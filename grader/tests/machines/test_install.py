# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Which packages ./grade installs, offers or does without. The compiler and all package managers are fake scripts."""

import os
import pty
import re
import shutil

import pytest

ESSENTIAL = ("sh cat chmod cmp comm cp cut date dirname env find flock grep head ls mkdir mv readlink rm sed "
             "sha256sum sleep sort tail touch tr uname xargs").split()

COMPILER = """
case $1 in
  -print-file-name=*) echo "$HOME/${1#*=}" ;;
  *) case $(cat):$0 in
       *__GNUC__*.conda* | *__GNUC__*-16) echo "PATINA g++ 16" ;;
       *__GNUC__*) echo "PATINA g++ ${GCC:-16}" ;;
       *toml.h*'#error'*.conda*) [ -z "$OLD_ENVIRONMENT" ] ;;
       *.conda*) ;;
       *cancellation_signal*) [ -z "$OLD_ASIO" ] ;;
       *toml.h*'#error'*) [ -e "$HOME/installed" ] || [ "$ABSENT" != toml++/toml.h ] ;;
       *) [ -e "$HOME/installed" ] || echo "PATINA $ABSENT" ;;
     esac ;;
esac
"""
CMAKE = r"""
case $1 in
  --version) echo "cmake version ${CMAKE:-4.4.0}" ;;
  --preset)
    mkdir -p build/grader/CMakeFiles/4 && : >build/grader/build.ninja
    echo 'set(CMAKE_CXX_COMPILER_VERSION "16.1.0")' >build/grader/CMakeFiles/4/CMakeCXXCompiler.cmake
    printf 'CMAKE_HOME_DIRECTORY:INTERNAL=%s\nCMAKE_CXX_COMPILER:STRING=%s\n' "$PWD" "$(command -v "${CXX:-g++}")" \
      >build/grader/CMakeCache.txt ;;
  *) printf '#!/bin/sh\necho "built by %s"\n' "${CXX:-g++}" >"$2/$4" && chmod +x "$2/$4" ;;
esac
"""
CONDA = """
echo "$*" >>"$HOME/conda.log"
mkdir -p "$4/bin" && cp "$HOME/bin/g++" "$4/bin" && [ -z "$OFFLINE" ]
"""
APT = """
echo "$*" >>"$HOME/apt.log"
case $* in *ccache*) exit 100 ;; install*) : >"$HOME/installed" ;; esac
"""


def write(folder, files):
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)


class Machine:
    """A Debian that has every package, and a user without sudo."""

    def __init__(self, home, root, run):
        self.home, self.run, self.course = home, run, home / "course"
        shutil.copytree(root / "grader/cmake", self.course / "grader/cmake")
        shutil.copy(root / "grade", self.course)
        (home / "bin").mkdir()
        for name in ESSENTIAL:
            (home / "bin" / name).symlink_to(shutil.which(name))
        for name in ("addr2line", "ninja", "make", "mold", "apt-cache"):
            self.add(name, "")
        self.add("ccache", 'echo "$HOME/cache"')
        self.add("id", "echo 1000")
        self.add("g++", COMPILER)
        self.add("cmake", CMAKE)
        self.add("apt-get", APT)

    def add(self, name, script):
        (self.home / "bin" / name).write_text("#!/bin/sh\n" + script)
        (self.home / "bin" / name).chmod(0o755)

    def remove(self, name):
        (self.home / "bin" / name).unlink()

    def add_build(self, folder, gcc, cmake):
        """A build folder as an earlier version of the course has left it, with these versions of the tools."""
        major, minor = cmake.split(".")
        write(self.course / folder, {
            "build.ninja": "",
            "CMakeCache.txt": f"CMAKE_HOME_DIRECTORY:INTERNAL={(self.course / folder).parent.parent}\n"
                              f"CMAKE_CXX_COMPILER:STRING={self.home}/bin/g++\n"
                              f"CMAKE_CACHE_MAJOR_VERSION:INTERNAL={major}\n"
                              f"CMAKE_CACHE_MINOR_VERSION:INTERNAL={minor}\n",
            f"CMakeFiles/{cmake}/CMakeCXXCompiler.cmake": f'set(CMAKE_CXX_COMPILER_VERSION "{gcc}.2.0")\n'})
        return self.course / folder / "CMakeFiles" / cmake

    def grade(self, *words, status=0, answer=None, **settings):
        env = {**dict.fromkeys(os.environ), "HOME": self.home, "PATH": self.home / "bin", **settings}
        if answer is None:
            done = self.run(self.course / "grade", *words, status=status, env=env)
            return done.stdout + done.stderr
        keyboard, terminal = pty.openpty()
        with open(keyboard, "wb", buffering=0) as keys, open(terminal, "rb") as stdin:
            keys.write(answer.encode() + b"\n")
            return self.run("sh", "-c", '"$0" 2>&0', self.course / "grade", status=status, env=env, stdin=stdin).stdout


@pytest.fixture
def machine(tmp_path, root, run):
    return Machine(tmp_path, root, run)


@pytest.mark.parametrize("has_apt", [True, False])
@pytest.mark.parametrize("need", ["mold", "ninja", "ccache", "jemalloc/jemalloc.h", "editline/readline.h", "asio.hpp",
                                  "toml++/toml.h"])
def test_an_optional_package_never_stops_a_run(machine, need, has_apt):
    if "." not in need:
        machine.remove(need)
    if not has_apt:
        machine.remove("apt-get")
    assert "built by g++" in machine.grade(ABSENT=need)


def test_needed_packages_come_although_apt_lacks_an_optional_one(machine):
    machine.add("id", "echo 0")
    machine.remove("ccache")
    assert "built by g++" in machine.grade(ABSENT="fmt/format.h")
    installs = [line for line in (machine.home / "apt.log").read_text().splitlines() if line.startswith("install")]
    assert installs[-1].endswith("libfmt-dev")
    assert all("--no-remove" in line for line in installs)


def test_the_demo_says_how_to_get_a_missing_toml_library(machine):
    said = machine.grade("demo", status=75, ABSENT="toml++/toml.h")
    assert "needs toml++" in said and "install micromamba" in said
    machine.add("micromamba", CONDA)
    assert "/build/.conda/bin/g++" in machine.grade("demo", PATINA_INSTALL="conda", ABSENT="toml++/toml.h")
    assert "-c conda-forge tomlplusplus" in machine.grade("demo", status=75, OLD_ENVIRONMENT=1)


def test_fedora_is_told_of_the_sanitizers_libraries(machine):
    """Fedora's compiler has a linker script for each sanitizer's library, even if the library is not installed."""
    machine.remove("apt-get")
    machine.add("dnf", "")
    machine.add("g++", COMPILER.replace("-print-file-name=*)", '*san.a) echo "${1#*=}" ;;\n  -print-file-name=*)'))
    for name in ("asan", "ubsan", "tsan"):
        (machine.home / f"lib{name}.so").write_text(f"INPUT ( {machine.home}/lib{name}.so.8 )\n")
    (machine.home / "libubsan.so.8").touch()
    said = machine.grade()
    assert "sudo dnf install libasan libtsan\n" in said and "built by g++" in said


@pytest.mark.parametrize("lack", [{"ABSENT": "fmt/format.h"}, {"GCC": "15"}, {"CMAKE": "4.3.4"}, {"OLD_ASIO": "1"}])
def test_conda_is_offered_for_what_is_missing_or_too_old(machine, lack):
    assert "install micromamba" in machine.grade("demo", status=75, **lack)
    machine.add("micromamba", CONDA)
    assert "PATINA_INSTALL=conda ./grade" in machine.grade("demo", status=75, **lack)
    assert not (machine.home / "conda.log").exists()
    assert "/build/.conda/bin/g++" in machine.grade("demo", PATINA_INSTALL="conda", **lack)


@pytest.mark.parametrize("manager", ["micromamba", "mamba", "conda"])
def test_the_environment_is_made_once_and_only_with_consent(machine, manager):
    machine.add(manager, CONDA)
    machine.grade(answer="n", status=75, GCC=15)
    assert "/build/.conda/bin/g++" in machine.grade(answer="y", GCC=15)
    assert "/build/.conda/bin/g++" in machine.grade(GCC=15)
    [call] = (machine.home / "conda.log").read_text().splitlines()
    assert "--override-channels --channel conda-forge gxx>=16" in call


@pytest.mark.parametrize("versions, absent, found", [
    ({"GCC": 15}, None, "Compiler: g++ 15\n  CMake: 4.4.0"),
    ({"CMAKE": "3.31.6"}, None, "Compiler: g++ 16\n  CMake: 3.31.6"),
    ({}, "g++", "Compiler: not installed"),
    ({}, "cmake", "CMake: not installed"),
], ids=["old g++", "old cmake", "no g++", "no cmake"])
@pytest.mark.parametrize("command", ["list", "demo"])
def test_apt_installs_nothing_without_the_toolchain(machine, command, versions, absent, found):
    machine.add("id", "echo 0")
    if absent:
        machine.remove(absent)
    said = machine.grade(command, status=75, ABSENT="toml++/toml.h", **versions)
    assert "needs GCC 16 and CMake 4.4" in said and found in said and "install micromamba" in said
    assert not (machine.home / "apt.log").exists()


@pytest.mark.parametrize("versions", [{"GCC": 17}, {"CMAKE": "4.10.1"}, {"CMAKE": "5.0.0"}])
def test_a_newer_toolchain_will_do(machine, versions):
    assert "built by g++" in machine.grade(**versions)


def test_gcc_16_is_found_beside_an_older_default(machine):
    machine.add("g++-16", COMPILER)
    assert "built by g++-16" in machine.grade(GCC=14)


@pytest.mark.parametrize("gcc, cmake, stays", [(15, "4.4", False), (16, "4.3", False), (16, "4.10", True)])
def test_builds_of_an_older_toolchain_are_made_again_and_the_work_stays(machine, gcc, cmake, stays):
    """The programs were upgraded in place, so only CMake's records show what has made the builds."""
    builds = [machine.add_build(f"build/{name}", gcc, cmake) for name in ("grader", "plain", "judge/build/plain")]
    work = {"labs/box.hpp": "mine", ".grader/progress": "mine", "build/submit/patina-01.zip": "mine"}
    write(machine.course, work)
    assert "built by" in machine.grade()
    assert [build.exists() for build in builds] == [stays] * 3
    assert all((machine.course / name).exists() for name in work)


def test_the_cached_compiler_is_dropped_if_it_is_too_old(machine):
    machine.add_build("build/grader", 12, "3.25")
    said = machine.grade(status=75, GCC=12)
    assert "Compiler: g++ 12" in said and "CXX" not in said
    machine.add("g++-16", COMPILER)
    assert "built by g++-16" in machine.grade(GCC=12)


@pytest.mark.parametrize("package", ["gxx-15.2.0-h0_7", "cmake-3.31.8-h0_0", "cmake-4.3.4-h0_0"])
def test_an_environment_with_an_older_toolchain_is_not_used(machine, package):
    machine.add("micromamba", CONDA)
    machine.grade(PATINA_INSTALL="conda")
    write(machine.course, {f"build/.conda/conda-meta/{package}.json": "", "grader/cmake/an update": ""})
    machine.add_build("build/grader", 15, "4.3")
    assert "has to be created again" in machine.grade(status=75, GCC=15)
    assert "built by g++" in machine.grade()
    assert "/build/.conda/bin/g++" in machine.grade(PATINA_INSTALL="conda")


def test_what_the_systems_compiler_has_built_is_built_again(machine):
    machine.add("micromamba", CONDA)
    assert "built by g++" in machine.grade()
    assert "/build/.conda/bin/g++" in machine.grade(PATINA_INSTALL="conda")


def test_an_incomplete_or_copied_environment_is_not_used(machine):
    machine.add("micromamba", CONDA)
    assert "could not be created" in machine.grade(status=75, PATINA_INSTALL="conda", OFFLINE=1)
    assert "built by g++" in machine.grade()
    machine.grade(PATINA_INSTALL="conda")
    machine.course = shutil.copytree(machine.course, machine.home / "a copy")
    assert "built by g++" in machine.grade()
    assert "created at another path" in machine.grade("demo", status=75, OLD_ASIO=1)
    assert "Move or rename" in machine.grade(status=75, PATINA_INSTALL="conda")


@pytest.mark.parametrize("gcc, has_micromamba", [(16, False), (11, True), (11, False)])
def test_gradescope_gets_only_the_tools_that_its_image_lacks(machine, root, gcc, has_micromamba):
    shutil.copytree(root / "grader/engine/package", machine.course / "grader/engine/package")
    (machine.course / "solutions/01").mkdir(parents=True)
    setup = (root / "grader/engine/package/gradescope/setup.sh").read_text()
    for word, meaning in {"/autograder/source": machine.home, "/usr/local": machine.home, "@LAB@": "01"}.items():
        setup = setup.replace(word, str(meaning))
    for name in ("bwrap", "bsdtar"):
        machine.add(name, "")
    machine.add("micromamba" if has_micromamba else "download", CONDA)
    machine.add("curl", ': >"$HOME/downloaded"')
    machine.add("tar", 'mv "$3/bin/download" "$3/$4"')
    machine.run("sh", "-c", setup, env={**dict.fromkeys(os.environ), "HOME": machine.home, "GCC": gcc,
                                        "PATH": machine.home / "bin"})
    assert (machine.home / "conda.log").exists() == (gcc < 16)
    assert (machine.home / "downloaded").exists() == (gcc < 16 and not has_micromamba)


def test_no_command_that_we_run_or_print_may_remove_a_package(root, run):
    places = [root / name for name in ("README.md", "Containerfile", ".github", "docs", "grader", "labs")]
    found = run("grep", "-rnIE", "--exclude=*_test.cpp", "--exclude=test_*.py", "apt(-get)? install ", *places)
    unsafe = [line for line in found.stdout.splitlines() if not re.search("--no-remove|--download-only", line)]
    assert unsafe == [], "These lines name apt's install command without --no-remove. Comments count too."
