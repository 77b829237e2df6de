# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Builds the programs that the workshop's tests start (grader/cmake/workshop_tests.cmake)."""

import shutil

import pytest
from rooms import ROOT, WORK
from served_pages import Site

RAFT = "03-raft/src/patina/raft"


@pytest.fixture(scope="session", autouse=True)
def workshop_program(run):
    WORK.mkdir(parents=True, exist_ok=True)
    run("cmake", "--build", ROOT / "build/grader", "--target", "grader", "workshop")


@pytest.fixture(scope="session")
def chromium(need):
    need("chromium")


@pytest.fixture(scope="session")
def browser_folder(run, need):
    folder = shutil.copytree(ROOT / "grader/tests/workshop/browser", ROOT / "build/browser", dirs_exist_ok=True)
    done = run(need("npm"), "install", "--ignore-scripts", "--no-audit", "--prefer-offline", cwd=folder, status=None)
    if done.returncode != 0:
        pytest.skip(f"npm cannot install axe-core: {done.stderr.splitlines()[0]}")
    return folder


@pytest.fixture(scope="session")
def browse(run, need, browser_folder):
    """Runs a script of browser/, and returns what it prints."""
    return lambda script, *words, **options: run(
        "node", script, need("chromium"), *words, cwd=browser_folder, **options).stdout


@pytest.fixture
def site(request):
    with Site(request) as started:
        yield started


@pytest.fixture(scope="session")
def mutant_trees(run, need, scratch):
    """Writes two source trees. Each has the reference of 3a with one mutant applied, and the starters of the later
    tasks.
    """
    for name, mutant in (("mutant", "3a-votes-whenever-asked"), ("miscount", "3a-counts-refusals")):
        tree = scratch(f"{WORK.name}/{name}-tree")
        shutil.copytree(ROOT / "labs" / RAFT, tree / "solutions" / RAFT)
        for file in ("election", "terms", "timer", "votes"):
            shutil.copy(ROOT / f"solutions/{RAFT}/{file}.hpp", tree / "solutions" / RAFT)
        run(need("patch"), "-p1", "-i", ROOT / f"grader/mutants/03-raft/{mutant}.diff", cwd=tree)


@pytest.fixture(scope="session")
def alternate_targets(run, need, scratch):
    """Writes the tree of each alternate of 3a: the reference, with the alternate's files and its patch."""
    alternates = sorted(ROOT.glob("grader/alternates/03-raft/3a-*"))
    for alternate in alternates:
        tree = scratch(f"{WORK.name}/{alternate.name}-tree")
        shutil.copytree(ROOT / "solutions" / RAFT, tree / "solutions" / RAFT)
        shutil.copytree(alternate, tree / "solutions/03-raft", dirs_exist_ok=True)
        if (patch := alternate / "patch.diff").exists():
            run(need("patch"), "-p1", "-i", patch, cwd=tree)
    return [f"workshop_alternate-{alternate.name}" for alternate in alternates]


@pytest.fixture(scope="session")
def node_programs(grade, build, mutant_trees, alternate_targets):
    where = grade("play", "03", "room-node", "--tree", "solutions", "--", "--where").stdout
    shutil.copy(where.splitlines()[-1], WORK / "reference")
    build("workshop_mutant", "workshop_miscount", *alternate_targets)


@pytest.fixture(scope="session")
def live_programs(grade, build, mutant_trees):
    grade("play", "03", "live", "--tree", "solutions", "--", "--help")
    shutil.copy(build("workshop_live-mutant") / "bin/patina_03_solutions_on_solutions_app_live", WORK / "live")
