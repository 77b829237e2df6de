# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Runs the bug search of project 3k on designs other than the reference. The search must find the mistakes in wrong
designs, and accept right designs.
"""

import re
import shutil

import pytest

pytestmark = pytest.mark.full

DATA = "grader/tests/data/projects"
DESIGN = "03-raft/src/patina/store/design.hpp"
PAXOS = f"{DATA}/fast_paxos.hpp"
RAFT = "grader/alternates/03-raft/3k-pipelined-raft/src/patina/store/design.hpp"
SEEDS = list(range(1, 21))

# For each mistake: a right design, and the edits that make it wrong.
MISTAKES = {
    "the number of a round": (f"{DATA}/quorum_register.hpp", {
        "host_.random().next()": "++rounds_begun_",
        "  Journal journal_;": "  Journal journal_;\n  std::uint64_t rounds_begun_ = 0;"}),
    "the number of a proposal": (PAXOS, {"life_ = at;": ""}),
    "a ballot, in a Paxos without fast rounds": (PAXOS, {
        "enter(Phase::offering": "return prepare();\n    enter(Phase::offering",
        "seen_ = std::max(seen_, slots_[at].promised);": "",
        "slots_[at].promised = seen_;\n    save(at);\n    journal_.sync();": ""}),
    "a ballot, in a Fast Paxos": (PAXOS, {
        "seen_ = std::max(seen_, slots_[at].promised);": "",
        "slots_[at].promised = seen_;\n    save(at);\n    journal_.sync();": ""}),
    # The last edit is harmless by itself. It lets a node catch up after it has committed an entry that was then lost.
    "Figure 8": (RAFT, {"    propose({});": "    replicate();", "&& log_[index].term == term_": "",
                        'pack("lacks", term_, commit_)': 'pack("lacks", term_, Number{0})'}),
}


def verdicts(results):
    return [test["verdict"] for test in results.values()]


@pytest.mark.parametrize("mistake", MISTAKES)
def test_the_graded_seed_finds_a_reused_number_and_figure_8(judge, course, mistake):
    file, edits = MISTAKES[mistake]
    design = (course / file).read_text()
    for old, new in edits.items():
        assert old in design
        design = design.replace(old, new, 1)
    (course / "labs" / DESIGN).write_text(design)
    searches = ("3k.06", "3k.07") if "register" in file else ("3k.14", "3k.15")
    assert "WRONG" in verdicts(judge(*searches))


def write_raft_that_forgets_its_vote(course, timeout_ticks=4):
    raft = (course / RAFT).read_text()
    raft = raft.replace("wait_ticks_ = 4", f"wait_ticks_ = {timeout_ticks}")
    (course / "labs" / DESIGN).write_text(raft.replace("vote_ = in.number();", "in.number();"))


@pytest.mark.parametrize("timeout_ticks", [4, 20])
def test_a_raft_that_forgets_its_vote_fails_in_a_walk_that_replays(judge, grade, course, timeout_ticks):
    write_raft_that_forgets_its_vote(course, timeout_ticks)
    assert verdicts(judge("3k.14")) == ["WRONG"]
    replayed = grade("replay", course / ".grader/capsules/3k.14.jsonl", course=course, status=None)
    assert "It fails again" in replayed.stdout and "All events are the same" in replayed.stdout
    report = " ".join(grade("run", "3k.14", course=course, status=1).stdout.split())
    request, client = re.search(r"or any other: (request \d+) of client (\d+)", report).groups()
    assert re.search(rf"c{client} gets from n\d: {request}: ", report)
    assert "crashes" in report and "left out" not in report
    assert "played no part" in report


def test_a_walk_that_an_older_search_found_still_replays(grade, course):
    write_raft_that_forgets_its_vote(course)
    replayed = grade("replay", course / DATA / "forgotten_vote.jsonl", course=course, status=None)
    assert "It fails again" in replayed.stdout and "All events are the same" in replayed.stdout


def seeds_that_end_in(verdict, judge):
    """Returns the seeds on which test 3k.14 gets this verdict. Each seed starts a whole search, as the graded seed
    does.
    """
    return [seed for seed in SEEDS if verdicts(judge("3k.14", "--seed", seed)) == [verdict]]


def test_a_paxos_whose_vote_is_no_promise_fails_on_nearly_every_seed(judge, course, record_property):
    paxos = (course / PAXOS).read_text()
    (course / "labs" / DESIGN).write_text(re.sub(r".*A vote is also a promise.*", "", paxos))
    failing = seeds_that_end_in("WRONG", judge)
    record_property("failing seeds of 20", len(failing))
    assert 1 in failing and len(failing) >= 18


def test_a_right_fast_paxos_is_full(judge, course):
    shutil.copy(course / PAXOS, course / "labs" / DESIGN)
    assert set(verdicts(judge("3k"))) == {"PASS"}
    assert seeds_that_end_in("PASS", judge) == SEEDS
