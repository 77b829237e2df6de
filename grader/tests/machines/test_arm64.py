# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""For a sample of every lab, arm64 gives the verdicts of x86-64, and replays its capsules event for event.

Each processor has a copy of the course under build/arm64. The emulator shows what the compiler and the ABI change.
It does not show the weaker memory order of a real arm64.
"""

import json

import pytest

import arm64

# For each mutant: tests that it fails, and tests that it passes. The tests of 2a run under the explorer, and those of
# 3a and 5a in the simulator.
SAMPLES = {
    "1a-assign-leaks": (["1a.09"], ["1a.07", "1a.08"]),
    "2a-drop-is-relaxed": (["2a.17", "2a.19"], ["2a.27"]),
    "3a-candidate-stays": (["3a.50"], ["3a.48"]),
    "4a-signed-bytes": (["4a.05"], ["4a.06"]),
    "4d-missing-is-left": (["4d.20"], ["4d.09"]),
    "5a-first-asker-gets-the-answer": (["5a.04"], ["5a.07", "5a.08"]),
}
ELF_MACHINES = {"x86-64": 62, "arm64": 183}


class Course:
    def __init__(self, run, folder, grader):
        self.run, self.folder, self.grader = run, folder, grader

    def apply(self, mutant, *options):
        patch, = self.folder.glob(f"grader/mutants/*/{mutant}.diff")
        self.run("git", "apply", *options, patch, cwd=self.folder, env={"GIT_CEILING_DIRECTORIES": self.folder.parent})

    def grade(self, *words):
        """Runs the grader, expects the exit code of a failed test, and returns the output."""
        settings = {"PATINA_ROOT": self.folder, "PATINA_DEBUG_LEVEL": 1}
        return self.run(*self.grader, *words, status=1, cwd=self.folder, env=settings).stdout

    def verdicts(self, tests):
        report = json.loads(self.grade("run", *tests, "--tree", "solutions", "--seed", 1, "--timeout", 120,
                                       "--format", "json"))
        return {test["id"]: test["verdict"] for lab in report["labs"] for task in lab["tasks"]
                for test in task["tests"]}

    def capsule(self, test):
        return self.folder / f".grader/capsules/{test}.jsonl"

    def events(self, test):
        return self.capsule(test).read_text(encoding="utf-8").splitlines()[1:]

    def elf_machines(self):
        return {program.read_bytes()[18] for program in self.folder.glob("build/plain/bin/patina_*")}


@pytest.fixture(scope="module")
def courses(root, run, copy_course):
    work = root / "build/arm64"
    prefixes = {"x86-64": [], "arm64": arm64.emulation(run, work)}
    return {name: Course(run, copy_course(work / name), [*prefix, root / "build/grader/grader"])
            for name, prefix in prefixes.items()}


@pytest.fixture(params=SAMPLES)
def mutant(request, courses):
    """Applies one mutant and reverts it afterwards, because a mutant that stayed could also break later tasks.
    Reverting is cheap: the grader caches object files by the content of their sources, so it reuses the earlier
    objects.
    """
    for course in courses.values():
        course.apply(request.param)
    yield request.param
    for course in courses.values():
        course.apply(request.param, "--reverse")


def test_same_verdicts_and_events(courses, mutant, record_property):
    failing, passing = SAMPLES[mutant]
    native, emulated = courses["x86-64"], courses["arm64"]
    verdicts = native.verdicts(failing + passing)
    assert emulated.verdicts(failing + passing) == verdicts
    assert {test for test in verdicts if verdicts[test] == "PASS"} == set(passing)
    for name, course in courses.items():
        assert course.elf_machines() == {ELF_MACHINES[name]}
    for test in failing:
        assert emulated.events(test) == native.events(test)
        assert "All events are the same, from the first to the last." in emulated.grade("replay", native.capsule(test))
        record_property(test, f"{verdicts[test]}, {len(native.events(test))} records")
