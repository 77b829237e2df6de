# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Work that was finished on a release still compiles, keeps its points if it meets today's contract, and survives an
update.

The release's reference solutions serve as the learner's work. An update brings HEAD, without uncommitted changes.
Each version of a solution is judged once, with the last release that had it. CI takes the latest release and one
other, drawn at random; ./test --release takes all.
"""

import json
import os
import re
import shutil

import pytest
from course_files import ROOT, TASKS, commands_of
from releases import LATEST, RELEASES, commit_of
from sampling import pick

SEND = "labs/01-ownership/src/patina/send.hpp"
# The starters whose code has changed since the latest release. Only for these may an update ask the learner to compare.
CHANGED_STARTERS = {"labs/01-ownership/src/patina/token.hpp", "labs/05-cluster/src/patina/cluster/slow_node.hpp"}
CHANGED_STARTERS |= {f"labs/01-ownership/src/patina/{name}.hpp" for name in ("arena", "ref_cell", "result")}
CHANGED_STARTERS |= {f"labs/02-concurrency/src/patina/{name}.hpp"
                     for name in ("arc", "async_mutex", "once", "parallel_sort")}
# Some references broke their own contracts, and these tests find those bugs. A released reference must pass all of
# today's other tests.
KNOWN_BUGS = {
    # It repeated a missed tick (2h), lost an item if a comparison threw (2i), and still counted a removed replica (5h).
    "0.1.0": {"2h.23", "2h.29", "2i.13", "2i.19", "5h.24", "5h.27"},
    # A channel's length could exceed its capacity (2c), the only voter left reads waiting (3e), a conflict came with
    # blockers (4c), and a resent Prewrite kept its old ttl (4e).
    "0.3.0": {"2c.41", "3e.60", "3e.61", "4c.36", "4e.68"},
    # With one replica a region, rule 6 moved the leader (5h).
    "0.6.0": {"5h.27"},
}
FOLLOWING = dict(zip(RELEASES.values(), [*list(RELEASES.values())[1:], "HEAD"]))
SAMPLE = {LATEST, *pick(1, set(RELEASES) - {LATEST})}


@pytest.fixture(params=[pytest.param(version, marks=() if version in SAMPLE else pytest.mark.full)
                        for version in RELEASES])
def release(request):
    return commit_of(request.param)


def code_of(text):
    return re.sub(r"//.*|[ \t\r]", "", text).split()


@pytest.fixture
def replaced(git, release):
    """The release's solution files whose code the next release changed or removed."""
    following = FOLLOWING[release]
    listed = git(ROOT, "diff", "--name-status", "--no-renames", "--diff-filter=DM", release, following, "solutions")
    return {file for status, file in map(str.split, listed.splitlines()) if status == "D" or
            code_of(git(ROOT, "show", f"{release}:{file}")) != code_of(git(ROOT, "show", f"{following}:{file}"))}


def files_of(task, tree):
    return {f"{tree}/{TASKS[task]['lab']}/{file}" for file in TASKS[task]["files"]}


def test_old_solutions_compile_with_todays_given_code(git, run, release, tmp_path):
    git(ROOT, "archive", "-o", tmp_path / "old.tar", release, "solutions/*/src/*")
    run("tar", "xf", "old.tar", cwd=tmp_path)
    old = sorted(tmp_path.glob("solutions/*/src"))
    headers = [path.relative_to(folder) for folder in old for path in sorted(folder.rglob("*.hpp"))]
    assert len(headers) > 50
    # An update adds the files that the release lacked, so today's solutions come after the old ones.
    folders = [*old, *ROOT.glob("solutions/*/src"), *ROOT.glob("labs/*/include")]
    run(os.environ.get("CXX", "c++"), "-std=c++20", "-fsyntax-only", *(f"-I{folder}" for folder in folders),
        "-xc++", "-", input="".join(f"#include <{header}>\n" for header in headers))


@pytest.mark.full
@pytest.mark.parametrize("version, release", zip(RELEASES, RELEASES), ids=RELEASES, indirect=["release"])
def test_old_solutions_keep_their_points_on_todays_tests(grade, git, copy_course, version, release, replaced):
    course = copy_course(ROOT / "build/old-solutions")
    released = set(git(ROOT, "ls-tree", "-r", "--name-only", release, "solutions").split())
    tasks = [task for task in TASKS if files_of(task, "solutions") & replaced]
    for task in tasks:
        for file in files_of(task, "solutions") & released:
            (course / file).write_text(git(ROOT, "show", f"{release}:{file}"))
    known = KNOWN_BUGS.get(version, set())
    if not tasks:  # Without a task, `run` would judge all of today's reference again.
        assert not known
        return
    report = grade("run", *tasks, "--tree", "solutions", course=course, status=1 if known else 0).stdout
    assert set(re.findall(r"FAIL +(\d[a-z]\.h?\d+)", report)) == known, report


def comments_of(text):
    return set(re.findall(r"^\s*(//.+)", text, re.M))


def corrected_lines(old, new, mine):
    """Returns the lines that an update may remove from the learner's file `mine`: those of the `old` starter that the
    `new` starter has replaced. The result is empty unless `mine` has received every line that the new starter adds.
    """
    before, after = set(code_of(old)), set(code_of(new))
    added = after - before
    return before - after if added and added <= set(code_of(mine)) else set()


class OldClone:
    """A clone of a release with all tasks solved. Its learner has committed three labs, indented a third of the files
    differently, and saved another third with CRLF.
    """

    def __init__(self, git, release, home):
        self.git, self.folder = git, home / "clone"
        git(home, "clone", "-q", "--bare", "--shared", ROOT, "course.git")
        git(home / "course.git", "update-ref", "refs/heads/today", git(ROOT, "rev-parse", "HEAD").strip())
        git(home / "course.git", "symbolic-ref", "HEAD", "refs/heads/today")
        git(home, "clone", "-qn", "--shared", "course.git", "clone")
        git(self.folder, "reset", "-q", "--hard", release)
        self.starters = {file: self.read(file) for file in git(self.folder, "ls-files", "labs/*/src/*").split()}
        for number, file in enumerate(self.starters, start=1):
            text = re.sub(r"(?m)^.*( SOLUTION|// STUB:).*\n", "", self.solution(file))
            layouts = [text, re.sub(r"(?m)^(?=.)", "  ", text), text.replace("\n", "\r\n")]
            (self.folder / file).write_text(layouts[number % 3])
        git(self.folder, "add", "labs/0[135]-*")
        git(self.folder, "commit", "-qm", "Three labs")
        self.work = {file: self.read(file) for file in self.starters}

    def read(self, file):
        return (self.folder / file).read_text()

    def solution(self, file):
        return self.read(file.replace("labs/", "solutions/", 1))

    def check(self, said):
        for file, old in self.starters.items():
            mine, new = self.read(file), self.git(ROOT, "show", f"HEAD:{file}")
            remaining = iter(code_of(mine))
            corrected = corrected_lines(old, new, mine)
            kept = [line for line in code_of(self.work[file]) if line not in corrected]
            assert all(line in remaining for line in kept), f"{file} has lost code"
            if code_of(old) != code_of(new) and f"diff -u {file}" in said:
                continue  # the course has changed code too, and the update asks the learner to compare
            today = comments_of(self.solution(file))
            contract = comments_of(new) & today
            # After 0.3.0, send.hpp got comments on code that is now given. This learner wrote that code, so the update
            # need not add those comments.
            if file == SEND:
                contract &= comments_of(self.git(ROOT, "show", f"{commit_of('0.3.0')}:{file}"))
            assert contract <= comments_of(mine), f"{file} lacks a part of today's contract"
            placeholders = comments_of(new) & comments_of(self.work[file])  # stubs' comments that the learner still has
            outdated = comments_of(old) - today - placeholders
            assert not outdated & comments_of(mine), f"{file} keeps a part of the old contract"


@pytest.fixture
def clone(git, release, scratch):
    return OldClone(git, release, scratch("old-clone"))


def test_an_old_clone_by_the_commands_of_the_guide(clone, run):
    """The learner has barely changed send.hpp. Since the release, that file has gained given code, which needs a trait.
    A plain git merge would add the given code without the trait, so the update has to leave the file's code alone.
    """
    begun = re.sub(r"//.*\nPATINA_TODO.*\n", "", clone.starters[SEND])
    clone.work[SEND] = re.sub(r"(?m)^((?:concept|#define) .*)true", r"\1mine", begun)
    (clone.folder / SEND).write_text(clone.work[SEND])
    commands = re.sub(r"(?m)^\./grade", '"$0"', commands_of("CHANGELOG.md", "older clone"))
    clone.check(run("sh", "-ec", commands, ROOT / "build/grader/grader", cwd=clone.folder, merged=True).stdout)
    assert code_of(clone.read(SEND)) == code_of(clone.work[SEND])


def test_an_old_clone_by_update_alone(clone, release, grade):
    messages = "grader/report/messages"  # today's grader needs today's messages
    shutil.copytree(ROOT / messages, clone.folder / messages, dirs_exist_ok=True)
    said = grade("update", course=clone.folder, merged=True).stdout
    clone.check(said)
    if release == RELEASES[LATEST]:
        assert set(re.findall(r"diff -u (labs/\S+)", said)) <= CHANGED_STARTERS, "finished work has a conflict"
        assert [file for file in clone.work if "// To do:" in clone.read(file)] == []


@pytest.mark.full
@pytest.mark.parametrize("release", ["0.2.0", "0.3.0"], indirect=True)
@pytest.mark.parametrize("command", ["demo", "run"])
def test_the_handout_of_an_old_clone_needs_no_further_task(clone, git, grade, command):
    old = clone.folder
    mine, newer = old.parent / "mine", old.parent / "newer"
    git(old, "reset", "-q", "--hard", "HEAD~")  # the release itself
    messages = "grader/report/messages"
    shutil.copytree(ROOT / messages, old / messages, dirs_exist_ok=True)
    git(old, "add", messages)
    grade("handout", old.parent / "older", "--through", "05", course=old)
    git(old.parent, "clone", "-q", "older", mine)
    needed = json.loads((old / "labs/05-cluster/lab.json").read_text())["programs"][0]["needs"]
    for task in needed:
        for file in files_of(task, "labs"):
            (mine / file).write_text(clone.work[file])

    grade("handout", newer, "--through", "05")
    grade("update", newer, course=mine)
    assert not (mine / "solutions").exists()
    if command == "run":
        grade("run", *(task for task in needed if task.startswith("5")), course=mine)
    else:
        said = grade("demo", "--tree", "labs", "labs/05-cluster/apps/patina/tour.txt", course=mine, merged=True).stdout
        assert "standard library run in place of these tasks: 1a, 1b, 1c, 2a, 2b, 2c." in said
        assert "weather = rain" in said
