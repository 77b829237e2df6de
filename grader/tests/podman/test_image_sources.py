# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The files from which container_image.sh has the guests' image built. The engine only copies them out."""

import re

import pytest
from course_files import ROOT, append, write_script

PRIVATE = r"(^|/)(solutions|mutants|alternates|hidden|drills|abuse|teacher|tests|src)/"
ENGINE = """case $1 in
  image) exit 1 ;;
  build) cp -R . "$SEEN" ;;
  save) echo image >"$3" ;;
esac"""


@pytest.fixture
def clone(tmp_path, git):
    git(tmp_path, "clone", "--quiet", "--shared", "--no-checkout", ROOT, "clone")
    git(tmp_path / "clone", "checkout", "--quiet", "-B", "evening", git(ROOT, "rev-parse", "HEAD").strip())
    git(tmp_path / "clone", "branch", "upstream")
    git(tmp_path / "clone", "branch", "--set-upstream-to=upstream")
    for script in ROOT.glob("grader/cmake/container*.sh"):
        (tmp_path / "clone/grader/cmake" / script.name).write_text(script.read_text())
    write_script(tmp_path / "engine", ENGINE)
    return tmp_path / "clone"


def make_image(run, clone, file, **options):
    return run("sh", "grader/cmake/container_image.sh", file, cwd=clone,
               env={"PATINA_ENGINE": clone.parent / "engine", "SEEN": clone.parent / "seen"}, **options)


def test_the_image_gets_no_solution_no_test_and_no_edit_of_the_host(clone, git, run, tmp_path):
    mark = "a secret of " + "the host"
    for state in ("committed", "uncommitted"):
        (clone / "teacher").mkdir(exist_ok=True)
        for name in ("teacher/exam.md", f"grader/testkit/{state}.cpp"):
            (clone / name).write_text(mark)
        append(clone / "grader/testkit/signals.cpp", mark)
        if state == "committed":
            git(clone, "add", "--force", "teacher", "grader/testkit")
            git(clone, "commit", "--quiet", "--message=Mine")
    make_image(run, clone, tmp_path / "patina.tar")
    assert (tmp_path / "patina.tar").read_text() == "image\n"
    seen = {str(path.relative_to(tmp_path / "seen")).removeprefix("grader/cmake/sources/"): path.read_bytes()
            for path in (tmp_path / "seen").rglob("*") if path.is_file()}
    assert {"Containerfile", "grader/cli/main.cpp", "grader/testkit/signals.cpp"} <= set(seen)
    readers = r"grader/(course/mutants|engine/teacher)/\w+\.[ch]pp"  # the grader's code that reads such files
    assert [name for name in seen if re.search(PRIVATE, name) and not re.fullmatch(readers, name)] == []
    assert all(re.match(r"labs/[^/]+/include/", name) for name in seen if name.startswith("labs/"))
    assert [name for name, text in seen.items() if mark.encode() in text] == []
    assert [name for name, text in seen.items() if re.search(rb"(?m)^ *// BEGIN SOLUTION\(\d", text)] == []


def test_a_wrong_file_or_a_folder_without_history_is_refused_before_the_build(clone, run, tmp_path):
    for file in (tmp_path, tmp_path / "absent/patina.tar", "--help"):
        make_image(run, clone, file, status=2)
    (clone / ".git").rename(tmp_path / "history")
    assert "git clone" in make_image(run, clone, "patina.tar", status=2).stderr
    assert not (tmp_path / "seen").exists()
