# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""A user without root gets the whole course from a new conda-forge environment, with its newest compiler."""

import json
import os
import shutil

import pytest
import readme

USER = 12345


@pytest.fixture(scope="module")
def home(root, request):
    """The user's home folder. It is kept after a failure, so that the next run can reuse its builds."""
    folder = root / "build/conda-user"
    yield folder
    if request.session.testsfailed == 0:
        shutil.rmtree(folder, ignore_errors=True)


@pytest.fixture(scope="module")
def run_as_user(root, home, run, copy_course):
    """Returns a function that runs a command in a copy of the course, as a user other than root. The copy is a shallow
    clone plus the changes of the working tree.
    """
    if not any(shutil.which(name) for name in ("micromamba", "mamba", "conda")):
        pytest.skip("there is no micromamba, mamba or conda")
    if (root / ".git").exists() and not (home / "course").exists():
        run("git", "clone", "--depth=1", root.as_uri(), home / "course")
    course = copy_course(home / "course")
    become = []
    if os.geteuid() == 0:
        run("find", home, "!", "-uid", USER, "-exec", "chown", "-h", f"{USER}:{USER}", "{}", "+")
        become = ["setpriv", f"--reuid={USER}", f"--regid={USER}", "--clear-groups"]
        if run(*become, "test", "-w", course, status=None).returncode != 0:
            pytest.skip("other users may not enter the course's folder")
    env = {"HOME": home, "PATINA_ROOT": course, "CXX": None, "CCACHE_DIR": None, "MAMBA_ROOT_PREFIX": None}

    def run_command(*words, **options):
        return run(*become, *words, cwd=course, env=env, **options)

    run_command("env", "PATINA_INSTALL=conda", "./grade")
    return run_command


@pytest.fixture
def as_user(run_as_user):
    return lambda *words: run_as_user(*words).stdout


def results(report):
    return [test for lab in json.loads(report)["labs"] for task in lab["tasks"] for test in task["tests"]]


def test_the_environment_is_used_from_then_on(as_user, home, record_property):
    as_user("./grade", "doctor")
    assert "/build/.conda/bin/g++" in (home / "course/build/grader/CMakeCache.txt").read_text()
    record_property("g++", as_user("build/.conda/bin/g++", "-dumpfullversion").strip())


def test_examples_in_the_help_keep_their_columns(as_user, root):
    example = json.loads((root / "grader/report/messages/en.json").read_text())["run.example"]
    assert example in as_user("./grade", "run", "--help")


@pytest.mark.parametrize("command", readme.SHOWS)
def test_the_user_types_the_readme(run_as_user, command):
    readme.type_command(lambda line, **options: run_as_user("sh", "-c", line, **options), command)


def test_judge_mode_finds_the_compiler(as_user):
    if "bubblewrap makes a sandbox" not in as_user("./grade", "doctor"):
        pytest.skip("this user may not make a sandbox")
    as_user("sh", "-c", "mkdir -p ~/submission/labs && cp -R solutions/01-ownership ~/submission/labs")
    report = as_user("./grade", "run", "1a", "--mode", "judge", "--submission", "../submission", "--format", "json")
    assert {test["verdict"] for test in results(report)} - {"SKIPPED"} == {"PASS"}


def test_no_default_of_this_compiler_changes_a_verdict(as_user):
    as_user("sh", "-c", 'conda=$PWD/build/.conda; PATH=$conda/bin:$PATH CXX=$conda/bin/g++ '
                        'sh grader/tests/pytest.sh machines/test_compiler_defaults.py')


def test_the_explorer_runs_unchanged_code(as_user):
    if os.uname().machine != "x86_64":
        pytest.skip("the explorer runs std::thread only on x86-64")
    as_user("sh", "-c", 'conda=$PWD/build/.conda; PATH=$conda/bin:$PATH CMAKE_PREFIX_PATH=$conda '
                        'CXX=$conda/bin/g++ sh grader/tests/pytest.sh explorer/test_unchanged.py -k default')
