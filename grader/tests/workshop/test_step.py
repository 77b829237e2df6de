# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Tests `./grade play 03 step` and `./grade play 03 script` without a browser. The tests that use a browser are in
course/test_game.py.
"""

import json
import os
import re
import subprocess

import pytest
from course_files import ROOT, write_script
from rooms import PROGRAM
from stepper import TARGET, reference_attacks, stepper

HERE = ROOT / "grader/tests/workshop"
GAME = ROOT / "grader/workshop/game"
TRANSCRIPTS = ROOT / "labs/03-raft/tests/transcripts"
# No correct Raft can reach this initial state: the logs agree at index 2, and differ before it.
UNSAFE = "nodes 2 task=3b; start 1 term=3 log=1,3; start 2 term=3\n   log=2,3; campaign\n   1"


@pytest.fixture(scope="module")
def programs(build):
    targets = {name: TARGET.replace("step", name) for name in ("step", "script")}
    folder = build(*targets.values())
    return {name: folder / "bin" / target for name, target in targets.items()}


@pytest.fixture(scope="module")
def page(programs):
    with stepper(PROGRAM, "step", "--program", programs["step"]) as started:
        yield started


def test_each_attack_wins_at_its_last_move_in_the_length_that_page_and_tests_name(page):
    on_page = re.findall(r"shortest: (\d+)", (GAME / "levels.js").read_text())
    assert on_page == re.findall(r"shortest_known = (\d+)", (ROOT / "labs/03-raft/tests/3j/attacks.cpp").read_text())
    kinds = []
    for (level, commands), shortest in zip(reference_attacks().items(), on_page):
        assert len([command for command in commands if not command.startswith("nodes")]) == int(shortest)
        assert page.records(f"0 {';'.join(commands)}", "harm") == []
        assert page.records(f"{level} {';'.join(commands[:-1])}", "harm") == []
        kinds += [harm["kind"] for harm in page.records(f"{level} {';'.join(commands)}", "harm")]
    assert kinds == ["leaders", "leaders", "lost", "stale", "lost", "leaders", "replaced", "leaders"]


def test_one_message_of_several_can_be_lost(page):
    assert [lost["term"] for lost in page.records("0 campaign 1; campaign 1; lose 1 2 nth=2", "loss")] == [2]


def test_every_transcript_plays_without_a_false_alarm(page, programs, run):
    played = set()
    for source in ROOT.glob("labs/03-raft/tests/3?/transcripts.cpp"):
        for name in re.findall(r"transcripts/([\w-]+\.txt)", source.read_text()):
            task, text = source.parent.name, (TRANSCRIPTS / name).read_text()
            assert page.records(f"{task} {text}", "end"), page.view(f"{task} {text}")
            assert page.records(f"{task} {text}", "harm") == []
            assert run(programs["script"], TRANSCRIPTS / name, task).stdout.splitlines() == text.splitlines()[1:-1]
            played.add(TRANSCRIPTS / name)
    assert played == set(TRANSCRIPTS.iterdir())


def test_a_wrapped_script_brings_its_task_and_is_judged(page, programs, run):
    printed = run(programs["script"], UNSAFE, status=1).stdout
    assert "RequestVote 1>2" in printed and "UNSAFE after `campaign 1`: raft.log-matching" in printed
    assert "task=3b" in run(programs["script"], UNSAFE, "3e", status=2).stderr
    assert [harm["kind"] for harm in page.records(f"3b {UNSAFE}", "harm")] == ["rule"]


@pytest.mark.parametrize("wanted", [
    "", "9 back", "1 <b>\"", "1 start 1 term=1", "1 " + "back;" * 61, "1 " + " " * 9000, "3a propose 1", "3b nodes 0",
    "3b nodes 99999", "3b start 1 term=1 log=2", "3b start 1 term=2 log=2,1", "3b back; start 1", "3c compact 1 1",
    "3b nodes 3 task=3e", "0 campaign 1; stabilize" + "; tick 1 40" * 20], ids=lambda wanted: wanted[:30])
def test_a_bad_script_is_refused(page, wanted):
    [error] = page.records(wanted, "error")
    assert not re.search(r"\w\.(txt|hpp)", error["text"]), "a visitor of the site has no file of the course"


def test_an_unknown_command_gets_the_list_of_commands(page):
    assert "away, back, beat, campaign, deliver" in page.records("1 jump 1", "error")[0]["text"]


@pytest.mark.parametrize("words, cause", [
    (["3j.01", "nowhere.txt"], "no such file"),
    (["3j.09"], "usage"), (["3z"], "no such task"), (["nowhere.txt"], "no such file"), (["jump 1"], "`jump 1`"),
    ([TRANSCRIPTS], "no text file"), (["back", "until=x"], "usage")])
def test_a_bad_command_line_opens_no_page(programs, run, words, cause):
    assert cause in run(programs["step"], *words, status=2).stderr


@pytest.mark.parametrize("mistake, told", [
    ("kill -SEGV $$", "has crashed"), pytest.param("exec sleep 60", "five seconds", marks=pytest.mark.full)])
def test_a_crash_or_a_hang_costs_one_click(programs, tmp_path, mistake, told):
    write_script(tmp_path / "raft", f'mkdir "{tmp_path}/once" && {mistake}\nexec "{programs["step"]}" --pipe')
    with stepper(PROGRAM, "step", "--program", tmp_path / "raft") as page:
        assert told in page.records("3a campaign 1", "failure")[0]["text"]
        assert page.records("3a campaign 1", "message")


@pytest.mark.full
def test_a_program_that_waits_for_a_processor_does_not_count_as_hung(programs, tmp_path):
    pinned = f"taskset -c {min(os.sched_getaffinity(0))}"
    work = "i=0; while [ $i -lt 300000 ]; do i=$((i + 1)); done"
    write_script(tmp_path / "raft", f"{pinned} chrt --idle 0 sh -c '{work}'\nexec '{programs['step']}' --pipe")
    with stepper(PROGRAM, "step", "--program", tmp_path / "raft") as page:
        with subprocess.Popen([*pinned.split(), "timeout", "7", "sh", "-c", "while :; do :; done"]):
            view = page.view("3a campaign 1", timeout=600)
    assert '"t":"message"' in view


def test_every_sentence_and_hint_is_in_both_languages(page):
    def placeholders(file):
        return {name: set(re.findall(r"\{\d\}", text)) for name, text in json.loads(page.send(file)).items()}

    assert placeholders("/zh.json") == placeholders("/en.json")
    assert placeholders("/shell.zh.json") == placeholders("/shell.en.json")
    hints = json.loads(page.send("/3j-hints.json"))
    assert [len(hints[language][level]) for language in ("en", "zh") for level in "12345678"] == [3] * 16


def test_every_setback_has_its_reason(programs, run, need):
    run(need("node"), HERE / "narration.test.mjs", programs["step"])


def test_the_shell_merges_wins_and_shares_public_links(run, need):
    run(need("node"), HERE / "shell.test.mjs")


def test_no_file_of_a_game_is_hidden_by_the_shell():
    shell = {file.name for file in (GAME.parent / "shell").iterdir()} | {"base.css", "setup.json"}
    games = [stub.parent for stub in GAME.parent.glob("*/shell.js") if stub.parent.name != "shell"]
    assert GAME in games
    for game in games:
        assert shell & {file.name for file in game.iterdir()} == {"shell.js"}
