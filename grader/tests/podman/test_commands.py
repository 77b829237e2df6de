# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Through a real Podman, ./grade behaves like a command of the laptop."""

import re

import pytest
from real_laptop import CLONE, in_ci_after_a_change

pytestmark = in_ci_after_a_change


def test_the_first_command_leaves_the_users_own_files_and_no_container(laptop):
    assert laptop.type('find . ! -user "$(id -u)"; git status --porcelain').stdout == ""
    assert not (laptop.home / CLONE / "build/grader").exists()
    assert laptop.containers() == set()


def test_a_handout_gets_its_grader_from_the_shared_cache(laptop, handout):
    before = laptop.compilations()
    assert "1a" in laptop.type("./grade", handout).stdout
    assert laptop.compilations() == before


def test_arguments_streams_and_the_exit_code_pass_through(laptop):
    refused = laptop.type("""./grade explain 'a  *$x"'""", status=2)
    assert refused.stdout == "" and 'a  *$x"' in refused.stderr


def test_a_command_leaves_the_input_of_a_loop_alone(laptop):
    printed = laptop.type('while read -r line; do ./grade --help >/dev/null; echo "$line"; done', input="a\nb\n")
    assert printed.stdout == "a\nb\n"


def test_a_pipe_without_a_reader_ends_the_command_by_sigpipe(laptop):
    done = laptop.type("mkfifo ~/pipe; true <~/pipe & exec >~/pipe; wait; ./grade list", status=141)
    assert "rror" not in done.stderr
    assert laptop.containers() == set()


def test_tab_completes_ids(laptop):
    done = laptop.type("sh grader/editors/complete.sh run 1a.0")
    assert re.search(r"(?m)^1a\.01\b", done.stdout) and done.stderr == ""


@pytest.mark.parametrize("task, loses_client", [("1a", False), ("1b", True)])
def test_closing_the_terminal_ends_a_watch_that_is_building(laptop, task, loses_client):
    with laptop.terminal(f"./grade watch {task}") as terminal:
        terminal.expect("Building|q quit")
        if loses_client:
            terminal.kill_client()
