# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The grader is built as several programs of growing size (decision 0039). A program that lacks a command must hand it
over to the smallest program that has that command.
"""

import pytest
from course_files import ROOT, write_script

PROGRAMS = ["everyday", "learner", "grader"]
COMMANDS = {
    "everyday": ["run", "play", "demo", "step", "watch"],
    "learner": ["bench", "debug", "doctor", "drill", "lint", "submit", "update"],
    "grader": ["class", "course-check", "handout", "package", "prove", "starter"],
}


@pytest.fixture
def start(run, tmp_path):
    write_script(tmp_path / "grade",
                 'echo "${PATINA_EVERYDAY:+everyday}${PATINA_LEARNER:+learner}${PATINA_WHOLE:+grader}: $*"')

    def start_program(program, words):
        return run(ROOT / "build/grader" / program, *words.split(), cwd=ROOT, env={"PATINA_ROOT": tmp_path},
                   status=None, merged=True).stdout

    return start_program


@pytest.mark.parametrize("program", PROGRAMS)
def test_a_program_hands_over_only_what_it_lacks(start, program):
    for owner, commands in COMMANDS.items():
        for command in commands:
            printed = start(program, f"{command} --help")
            if PROGRAMS.index(owner) > PROGRAMS.index(program):
                assert printed == f"{owner}: {command} --help\n"
            else:
                assert f"./grade {command}" in printed
    assert 'There is no command "rnu"' in start(program, "rnu 1a")
    assert start(program, "--help") == start("grader", "--help")


@pytest.mark.parametrize("words", ["run 1a --mode judge --submission .", "run 1a --format json"])
def test_judge_mode_and_formats_are_a_learners(start, words):
    assert f"learner: {words}" in start("everyday", words)


def test_the_demos_program_has_the_same_verb_and_hands_over_a_learners_cluster(start):
    for words in ("demo --help", "demo --tree mine", "demo --lang zh --help"):
        assert start("demo", words) == start("grader", words)
    assert start("demo", "demo --tree labs --zones") == "everyday: demo --tree labs --zones\n"


def test_only_the_whole_grader_has_the_teachers_and_authors_code(run, need):
    for program in PROGRAMS:
        symbols = run(need("nm"), "--demangle", ROOT / "build/grader" / program).stdout.replace(" t ", " T ")
        for name in ("grade_class", "check_proofs", "make_package", "prove_mutant", "read_assignments"):
            assert (f" T grader::{name}" in symbols) == (program == "grader"), name
