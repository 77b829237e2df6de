# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""What ./grade does on a machine that is misconfigured or lacks something.

The tests use a small course, whose fake grader prints the text that its only source file had when it was built. A fake
cmake rebuilds a program only if that source is newer, as ninja does. Like the real programs, the smaller fake programs
pass the commands `lint` and `prove` on to a larger one.
"""

import os
import platform

import pytest
from course_files import LABS, copy_into, edit, write_script

CMAKE = r"""
if [ "$1" = --version ]; then
  echo "cmake version 4.4.0"
elif [ "$1" = --preset ]; then
  mkdir -p build/grader
  printf 'CMAKE_HOME_DIRECTORY:INTERNAL=%s\nCMAKE_CXX_COMPILER:STRING=%s\n' \
         "$PWD" "$(command -v "${CXX:-g++}")" >build/grader/CMakeCache.txt
  : >build/grader/build.ninja
else
  [ -z "${CMAKE_FAILS:-}" ] || { echo "$CMAKE_FAILS"; exit 1; }
  source=$2/../../grader/cli/main.cpp
  [ ! "$2/$4" -nt "$source" ] || exit 0
  {
    echo '#!/bin/sh'
    [ "$4" = grader ] || echo '[ "${1:-}" != prove ] || PATINA_WHOLE=1 exec sh "$PATINA_ROOT/grade" "$@"'
    [ "$4" != demo ] || echo '[ "${2:-}" != --tree ] || PATINA_EVERYDAY=1 exec sh "$PATINA_ROOT/grade" "$@"'
    [ "$4" != everyday ] || echo '[ "${1:-}" != lint ] || PATINA_LEARNER=1 exec sh "$PATINA_ROOT/grade" "$@"'
    printf 'echo "%s; CCACHE_DIR=$CCACHE_DIR; %s $*"\n' "$(cat "$source")" "$4"
  } >"$2/$4"
  chmod +x "$2/$4"
fi
"""
TOOLS = {
    "cmake": CMAKE,
    "ccache": '[ -n "${HOME:-}" ] && echo "$HOME/.cache/ccache"',
    "old-clang++": 'echo "PATINA clang 14"',
    "apt-get": "",
}


class SmallCourse:
    def __init__(self, run, home):
        self.run, self.home, self.folder = run, home, home / "course"
        self.source = self.folder / "grader/cli/main.cpp"
        for name, body in TOOLS.items():
            write_script(home / "bin" / name, body)
        copy_into(self.folder, "grade", "CMakeLists.txt", "grader/cmake", "grader/cli/main.cpp")
        self.source.write_text("as it was\n")

    def type(self, line, **env):
        own = {"HOME": self.home, "PATH": f"{self.home}/bin:{os.environ['PATH']}", "PATINA_ROOT": self.folder}
        env = {"CXX": None, "CCACHE_DIR": None, **own, **env}
        return self.run("sh", "-euc", line, cwd=self.folder, env=env, status=None, merged=True).stdout

    def unpack(self, text):
        """Imitates unpacking a newer course: the source file gets a new text, but an old modification time."""
        newer = self.home / "newer"
        newer.write_text(f"{text}\n")
        os.utime(newer, (10**9, 10**9))
        newer.replace(self.source)


@pytest.fixture
def course(run, scratch):
    return SmallCourse(run, scratch("start"))


def test_help_names_the_commands_and_builds_nothing(course):
    copy_into(course.folder, "grader/report/messages", "grader/cli/main.cpp")
    printed = course.type("./grade --help")
    assert "  next       " in printed and "  solution      Show one" in printed
    assert not (course.folder / "build").exists()


@pytest.mark.parametrize("words, page", [
    ("", "1a-box.md"), ("watch 3a", "3a-election.md"), ("run 2b.01", "2b-mutex.md")])
def test_the_first_start_names_a_page_before_it_builds(course, words, page):
    copy_into(course.folder, *(f"labs/{lab}/lab.json" for lab in LABS))
    assert course.type(f"./grade {words}").splitlines()[0].endswith(page)
    course.unpack("a newer course")
    assert page not in course.type(f"./grade {words}")


def test_a_release_with_an_old_asio_has_all_but_the_demo(course):
    if not platform.freedesktop_os_release().get("VERSION_CODENAME"):
        pytest.skip("this system names no release")
    release = course.type(". grader/cmake/install.sh; patina_release").strip()
    edit(course.folder / "grader/cmake/packages.txt", "^", f"{release} libasio-dev -\n")
    write_script(course.home / "bin/finds-no-header", "grep -q __GNUC__ && echo PATINA g++ 16")
    assert "needs asio 1.22" in course.type("./grade demo", CXX="finds-no-header")
    assert not (course.folder / "build/grader").exists()
    assert "as it was" in course.type("./grade run 1a")


def test_the_grader_is_rebuilt_when_its_content_or_the_system_changes(course):
    assert "as it was" in course.type("./grade")
    for text in ("a newer course", "a third course"):  # both texts have the same length
        course.unpack(text)
        assert text in course.type("./grade")
    edit(course.folder / "build/grader/everyday", "third", "marked")
    course.source.touch()
    assert "a marked course" in course.type("./grade")
    (course.folder / "build/.release").write_text("an older release\n")
    assert "a third course" in course.type("./grade")


def test_a_larger_program_is_built_on_demand_and_used_until_the_course_changes(course):
    assert "everyday run 1a" in course.type("./grade run 1a")
    assert "learner lint 1a" in course.type("./grade lint 1a")
    assert "learner run 1a" in course.type("./grade run 1a")
    assert not (course.folder / "build/grader/grader").exists()
    assert "grader prove 1a" in course.type("./grade prove 1a")
    assert "grader lint 1a" in course.type("./grade lint 1a")
    assert "grader run 1a" in course.type("./grade run 1a")
    course.unpack("a newer course")
    assert "everyday run 1a" in course.type("./grade run 1a")
    assert "a newer course; CCACHE_DIR=; grader prove" in course.type("./grade prove")


def test_a_demo_that_comes_first_builds_only_its_own_program(course):
    if course.type(". grader/cmake/install.sh; patina_finds_asio && patina_finds_toml || echo absent"):
        pytest.skip("the demo needs asio 1.22 and toml++")
    assert "; demo demo" in course.type("./grade demo")
    assert not (course.folder / "build/grader/everyday").exists()
    assert "everyday demo --tree labs" in course.type("./grade demo --tree labs")
    assert "everyday demo" in course.type("./grade demo")
    course.unpack("a newer course")
    assert "; demo demo" in course.type("./grade demo")
    assert "everyday run 1a" in course.type("./grade run 1a")


def test_an_installed_grader_is_used_if_it_has_this_version(course):
    version = course.type(". grader/cmake/bootstrap.sh; patina_version").strip()
    write_script(course.home / ".local/lib/patina" / version / "grader", "echo from a package")
    assert course.type("./grade; ./grade").count("from a package") == 2
    course.source.write_text("my own change\n")
    assert "my own change" in course.type("./grade")


def test_an_old_compiler_stops_only_the_first_build(course):
    printed = course.type("./grade", CXX="old-clang++")
    assert "needs g++ 16 or clang 16" in printed and "unset CXX" in printed
    # The g++ in PATH may be in the real course's build/.conda. The small course would not remember that compiler,
    # because ./grade ignores the conda of another copy. This wrapper gives g++ a path outside build/.conda.
    write_script(course.home / "bin/new-g++", 'exec g++ "$@"')
    course.type("./grade", CXX="new-g++")
    printed = course.type("./grade", CXX="old-clang++")
    assert "is not used" in printed and "as it was" in printed


def test_compilers_behind_ccache_are_told_apart_by_their_names(course):
    write_script(course.home / "bin/any",
                 'case ${0##*/} in *clang*) echo PATINA clang 16;; *) echo PATINA g++ 16; esac')
    for name in ("my-g++", "my-clang++"):
        (course.home / "bin" / name).symlink_to("any")
    assert "as it was" in course.type("./grade", CXX="my-g++")
    assert "CXX=my-clang++ is not used" in course.type("./grade", CXX="my-clang++")


@pytest.mark.parametrize("error, advice", [
    ("/usr/bin/ld: final link failed: No space left on device", "Make room"),
    ("main.cpp:1:1: error: expected a declaration", "The grader could not be built"),
], ids=["disk", "source"])
def test_a_failed_build_names_its_cause(course, error, advice):
    assert advice in course.type("./grade", CMAKE_FAILS=error)


def test_a_disk_that_is_full_from_the_start(course, may_mount):
    (course.folder / "build").mkdir()
    assert "Make room" in course.type("unshare --mount sh -c 'mount -t tmpfs -o size=64k full build && ./grade'")


@pytest.mark.parametrize("compiler, package", [
    ("cat >/dev/null; echo PATINA nlohmann/json.hpp", "nlohmann-json3-dev"),
    ('case $1 in -print-file-name=*) echo "${1#*=}" ;; esac', "libboost-context-dev"),
], ids=["header", "library"])
def test_a_package_is_missing_if_the_compiler_misses_its_file(course, compiler, package):
    write_script(course.home / "bin/g++", compiler)
    assert package in course.type(". grader/cmake/bootstrap.sh; patina_missing debian needed")


def test_folders_that_sudo_made_and_a_home_that_is_not_writable(course):
    learner = "setpriv --reuid=12345 --regid=12345 --clear-groups"
    if course.type(f'{learner} test -x "$PWD/grade" && echo yes') != "yes\n":
        pytest.skip("this needs root, and a course that other users can read")
    course.type("./grade; chown 12345:12345 .")
    assert f"sudo chown -R 12345:12345 '{course.folder}/build'" in course.type(f"{learner} ./grade")
    course.type("chown -R 12345:12345 .")
    for home in (course.home, None):
        assert f"CCACHE_DIR={course.folder}/build/ccache" in course.type(f"{learner} ./grade", HOME=home)


def test_git_for_windows_leaves_the_line_ends_of_scripts_alone(git, tmp_path):
    copy_into(tmp_path, "grade", ".gitattributes")
    for words in ("init -q", "add -A", "commit -qm course", "-c core.autocrlf=true clone -q . clone"):
        git(tmp_path, *words.split())
    assert b"\r" not in (tmp_path / "clone/grade").read_bytes()


@pytest.mark.parametrize("made_in, stays", [("course", True), ("moved", False)])
def test_the_build_folder_of_another_project_stays_unless_it_has_moved(course, made_in, stays):
    cache = course.folder / "build/mine/CMakeCache.txt"
    cache.parent.mkdir(parents=True)
    cache.write_text(f"CMAKE_HOME_DIRECTORY:INTERNAL={course.home}/mine\n"
                     f"CMAKE_CACHEFILE_DIR:INTERNAL={course.home / made_in}/build/mine\n")
    course.source.write_text("edited\n")
    assert "edited" in course.type("./grade")
    assert cache.exists() == stays
