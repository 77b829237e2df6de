# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""A command that a newcomer guesses either works, or its error names the right command. No test here compiles code."""

import re

import pytest
from course_files import TASKS


@pytest.mark.parametrize("typed, meant", [
    ("1a", "run 1a"), ("3a.01 -v", "run 3a.01 -v"), ("lab1", "run lab1"), ("box.hpp", "run box.hpp"),
    ("test", "run"), ("test 1a", "run 1a"), ("--color never check 1a", "run 1a"), ("1a hint", "hint 1a"),
    ("status", ""), ("start", "watch"), ("ls", "list"), ("version", "--version"), ("wacth 1b", "watch 1b"),
    ("help 1a", "explain 1a"), ("help me", "help-me"), ("run all", "run"), ("nonsense", "help all"),
    ("run --nonsense", "run --help"), ("run lab9", "list"), ("run ox.hpp", "list"), ("run lab", "list"),
])
def test_a_wrong_command_names_the_right_one(grade, typed, meant):
    assert grade(*typed.split(), status=2).stderr.split("./grade")[-1].strip() == meant


@pytest.mark.parametrize("typed, meant", [
    ("help", "--help"), ("help run", "run --help"), ("--lang zh help run", "run --help --lang zh"),
    ("list lab1", "list 01"), ("list Lab-03", "list 03"), ("list lab 1", "list 01"), ("list raft", "list 03"),
    ("list 1A", "list 1a"), ("list task1a", "list 1a"), ("list 1a.8", "list 1a.08"), ("list Box", "list 1a"),
    ("list ./labs/01-ownership/src/patina/box.hpp", "list 1a"), ("list labs/03-raft/tests/3a/", "list 3a"),
    ("explain box.hpp", "explain 1a"), ("hint box.hpp --seen", "hint 1a --seen"),
])
def test_another_spelling_does_the_same(grade, typed, meant):
    assert grade(*typed.split()).stdout == grade(*meant.split()).stdout


@pytest.mark.parametrize("command", "bench class debug drill explain handout package play replay reset show solution "
                                    "submit".split())
def test_a_missing_argument_is_described_with_an_example(grade, command):
    said = grade(command, status=2).stderr
    assert re.match(rf"\./grade {command} needs an argument, [A-Z|]+: \w", said) and "Example" in said


def test_a_missing_value_is_named(grade):
    assert "--seed needs a value" in grade("run", "1a", "--seed", status=2).stderr


def test_undo_is_not_taken_for_reset(grade):
    said = grade("undo", status=2).stderr
    assert ".grader/backup" in said and "You probably want" not in said


@pytest.mark.parametrize("language", ["en", "zh"])
def test_the_help_fits_one_screen_and_leads_to_all_commands(grade, language):
    lines = grade("--help", "--lang", language).stdout.splitlines()
    assert len(lines) < 24 and lines[-1].endswith("./grade help all")
    assert max(sum(1 if letter.isascii() else 2 for letter in line) for line in lines) <= 80
    listed = re.findall(r"^  ([a-z][a-z-]*) ", grade("help", "all", "--lang", language).stdout, re.M)
    assert listed == [line.split("\t")[0] for line in grade("--complete=").stdout.splitlines()]


@pytest.mark.parametrize("language", ["en", "zh"])
@pytest.mark.parametrize("topic", ["", "all"])
def test_the_help_is_the_same_before_a_build(root, run, grade, language, topic):
    settings = {"PATINA_ROOT": root, "PATINA_LANG": language}
    early = run("sh", "-euc", f". grader/cmake/help.sh; patina_help {topic}", cwd=root, env=settings).stdout
    built = re.sub(r"(?si)\nOptions:\n.*\n\n", "", grade("help", *topic.split(), env=settings).stdout)
    assert "".join(early.split()) == "".join(built.split())
    assert re.findall(r"^  (\w+)", built, re.M)[:3] == ["watch", "run", "next"]


def test_the_first_start_offers_one_page_and_one_command(course, grade):
    printed = grade(course=course).stdout
    assert re.findall(r"\S+\.md\S*|\./grade.*", printed) == [TASKS["1a"]["chapter"], "./grade watch 1a"]
