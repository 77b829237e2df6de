# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""In a container, build/ is a volume. The output folders in it are symbolic links to a folder of the host."""

import re
import shutil

import pytest
from course_files import ROOT, copy_into

# The pages also name these entries of build/, which need no link to the host. They are caches, or programs and logs
# that are used only inside the container.
CACHES = {".built", ".conda", ".emscripten", ".foreground", ".inputs", "MODE", "asan", "bin", "grader", "library",
          "plain", "release", "run", "stages", "tsan", "waits"}


@pytest.fixture
def start(tmp_path, run):
    """Returns a function that runs `patina_examine`, the first step of every start of ./grade and ./test."""
    copy_into(tmp_path / "course", "grader/cmake")
    for folder in ("course/build", "laptop/build"):
        (tmp_path / folder).mkdir(parents=True)

    def examine(volume="course/build", outputs="laptop/build"):
        run("sh", "-euc", '. "$PATINA_ROOT/grader/cmake/bootstrap.sh"; patina_examine',
            env={"PATINA_ROOT": tmp_path / "course", "PATINA_VOLUME": tmp_path / volume,
                 "PATINA_OUTPUTS": tmp_path / outputs, "PATINA_INSTALL": None})
        build = tmp_path / "course/build"
        return {str(path.relative_to(build)) for path in build.rglob("*") if path.is_symlink()}

    return examine


def test_every_output_that_a_page_names_is_on_the_laptop(start):
    pages = [*ROOT.glob("README*.md"), *ROOT.glob("docs/**/*.md"), *ROOT.glob("grader/engine/handout/pages/**/*.md")]
    manuals = [page for page in pages if page.name != "architecture.md" and page.parent.name != "decisions"]
    named = {name for page in manuals for name in re.findall(r"(?<![\w/])build/(\.?[\w.]*\w)", page.read_text())}
    assert "submit" in named
    assert named - CACHES <= {link.split("/")[0] for link in start()}, "add it to patina_link_outputs, or to CACHES"


@pytest.mark.parametrize("removed", ["course/build", "laptop/build"])
def test_the_links_work_again_after_either_side_was_emptied(start, tmp_path, removed):
    links = start()
    shutil.rmtree(tmp_path / removed)
    (tmp_path / removed).mkdir()
    assert start() == links
    (tmp_path / "course/build/submit/a.zip").write_text("work")
    assert start() == links
    assert (tmp_path / "laptop/build/submit/a.zip").read_text() == "work"


@pytest.mark.parametrize("setting", [{"outputs": "not-mounted"}, {"outputs": "course/build"}, {"volume": "of-another"}])
def test_without_both_mounts_nothing_is_linked(start, setting):
    assert start(**setting) == set()


def test_clean_empties_the_volume_and_keeps_the_outputs(start, grade, tmp_path):
    start()
    build = tmp_path / "course/build"
    copy_into(tmp_path / "course", "grade", "grader/report/messages", "labs")
    (build / "plain").mkdir()
    (build / "submit/a.zip").touch()
    grade("clean", course=tmp_path / "course", env={"PATINA_VOLUME": build})
    assert not (build / "plain").exists() and (build / "submit/a.zip").exists()
