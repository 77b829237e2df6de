# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Projects 3j, 3k and 5k as a learner meets them: at home, in judge mode and in a handout."""

import json
import re
import shutil

import pytest

pytestmark = pytest.mark.full

ATTACKS = "03-raft/src/attacks.txt"
DATA = "grader/tests/data/projects"
DESIGN = "03-raft/src/patina/store/design.hpp"
ON_CALL = "05-cluster/src/patina/oncall"

# The first step that the lab's page suggests.
ONE_NODE = """#include <patina/store/host.hpp>
#include <map>
namespace patina::store {
struct OneNode : Server {
  explicit OneNode(Host& own) : host(own) {}
  void on_request(const Request& request) override {
    if (host.id() != 1) return host.redirect(request, 1);
    if (request.operation == Operation::put) values[request.key] = request.value;
    host.note("serves " + request.key);
    host.reply(request, {.value = values[request.key]});
  }
  void on_message(NodeId, std::string_view) override {}
  void on_timer(std::uint64_t) override {}
  Host& host;
  std::map<std::string, std::string> values;
};
inline std::unique_ptr<Server> start_server(Host& host) { return std::make_unique<OneNode>(host); }
}
"""


def verdicts(results):
    return [test["verdict"] for test in results.values()]


def test_starters_are_still_to_do(judge):
    assert set(verdicts(judge("3j", "3k", "5k"))) == {"NOT_IMPLEMENTED"}


def test_an_attempt_needs_no_compiler_and_says_how_far_it_came(judge, course):
    judge("3j")
    compiled = (course / "build/plain/store/times.log").read_text()
    for script, words in [
        ("campaign 1; stabilize", "The bug does not show"),
        ("campaign 1; stabilize; restart 2", "The bug shows after `restart 2` in line 2"),
        ("start 1 term=1", "all nodes begin empty"),
    ]:
        (course / "labs" / ATTACKS).write_text("raft_1() {\n" + script + "\n}\n")
        result = judge("3j.01")["3j.01"]
        assert result["verdict"] == "WRONG" and words in result["message"]
    assert (course / "build/plain/store/times.log").read_text() == compiled


def test_a_quorum_register_earns_get_and_put_only(judge, course):
    shutil.copy(course / DATA / "quorum_register.hpp", course / "labs" / DESIGN)
    assert verdicts(dict(sorted(judge("3k").items()))) == ["PASS"] * 8 + ["WRONG"] * 11


@pytest.mark.parametrize("variable", ["int starts[1];", "std::vector<int> starts(1);"])
def test_no_kind_of_global_outlives_a_node(judge, course, variable):
    design = ONE_NODE.replace("struct OneNode", f"inline {variable}\nstruct OneNode")
    design = design.replace("host(own) {}", 'host(own) { PATINA_ASSERT(++starts[0] == 1, "it is new"); }')
    (course / "labs" / DESIGN).write_text(design)
    assert verdicts(judge("3k.01")) == ["PASS"]


def test_a_failure_is_drawn_with_the_learners_notes(judge, grade, course):
    (course / "labs" / DESIGN).write_text(ONE_NODE)
    (course / "labs/03-raft/src/patina/raft/timer.hpp").write_text("another task does not compile")
    assert verdicts(judge("3k.01", "3k.03")) == ["PASS", "WRONG"]
    report = " ".join(grade("run", "3k.03", course=course, status=1).stdout.split())
    stuck = re.search(r"client (c\d+) has completed only", report)[1]
    assert re.search(rf"\b{stuck} .{{0,20}}request \d+: ", report)
    grade("show", "3k.09", course=course)
    assert "serves k" in (course / ".grader/show/3k.09.html").read_text()


@pytest.mark.parametrize(
    "mistake, verdict",
    [("__builtin_trap();", "CRASH"), ('host.send(0, "");', "WRONG"), ("std::chrono::steady_clock::now();", "REFUSED")],
)
def test_a_mistake_in_a_design_is_told_at_its_line(judge, course, mistake, verdict):
    (course / "labs" / DESIGN).write_text(ONE_NODE.replace("host.note(", mistake + " host.note("))
    result = judge("3k.01")["3k.01"]
    assert (result["verdict"], result["failure"]["file"], result["failure"]["line"]) == (verdict, "labs/" + DESIGN, 9)


def test_a_design_cannot_borrow_raft_through_a_header_of_its_own(judge, course):
    (course / "labs" / DESIGN).write_text('#include "mine.hpp"\n' + ONE_NODE)
    (course / "labs" / DESIGN).with_name("mine.hpp").write_text("#include <patina/raft/raft.hpp>\n")
    assert verdicts(judge("3j.01", "3k.01")) == ["NOT_IMPLEMENTED", "REFUSED"]


def test_play_takes_undone_tasks_from_the_reference(grade, course):
    votes = "03-raft/src/patina/raft/votes.hpp"
    words = ("play", "03", "script", "nodes 3; campaign 1; stabilize")
    shutil.copy(course / "solutions" / votes, course / "labs" / votes)
    assert "node 1 leader term 1" in grade(*words, "3c", course=course).stdout
    assert "task 3a is still to do" in grade(*words, "3a", course=course, status=1).stderr


def test_judge_mode_takes_both_projects_as_loose_files(judge, course, need, tmp_path):
    need("bwrap")
    for file in (ATTACKS, DESIGN):
        shutil.copy(course / "solutions" / file, tmp_path)
    assert set(verdicts(judge("3j", "3k", "--mode", "judge", "--submission", tmp_path))) == {"PASS"}


def test_judge_mode_accepts_a_script_that_wins_on_the_learners_passing_raft(judge, course, need, tmp_path):
    need("bwrap")
    # The script needs the proposal to be the first message from node 2 to node 3. That holds only for a Raft whose
    # leader does not announce its new commit index in a separate message first.
    (tmp_path / "attacks.txt").write_text("""raft_4() {
        campaign 1; stabilize; away 1
        campaign 2; deliver 2 3; deliver 3 2; deliver 2 3; deliver 3 2
        propose 2 x; deliver 2 3 nth=1; deliver 3 2; read 1 1
    }""")
    words = ("3j.04", "--mode", "judge", "--submission", tmp_path)
    assert verdicts(judge(*words)) == ["WRONG"]
    shutil.copy(course / "solutions/03-raft/src/patina/raft/append.hpp", tmp_path)
    for file in (course / "grader/alternates/03-raft/3b-tells-commits-later").rglob("*.hpp"):
        shutil.copy(file, tmp_path)
    assert verdicts(judge(*words)) == ["PASS"]


def test_a_handout_has_both_projects_and_none_of_their_solutions(judge, grade, root, tmp_path):
    handout = tmp_path / "handout"
    grade("handout", handout, "--through", "03", "--given", "01,02")
    assert (handout / "labs" / ATTACKS).read_text().count("not_implemented(") == 8
    assert "Paxos" not in (handout / "labs" / DESIGN).read_text()
    shutil.copytree(root / "solutions/03-raft/src", handout / "labs/03-raft/src", dirs_exist_ok=True)
    assert set(verdicts(judge("3j", "3k", folder=handout))) == {"PASS"}


def repair(root, folder, *files):
    for file in files:
        shutil.copy(root / "solutions" / ON_CALL / file, folder / "labs" / ON_CALL)


@pytest.mark.parametrize("test, complaint", [("5k.01", "of my cart"), ("5k.03", "has a ticket"), ("5k.05", "is down")])
def test_an_incident_has_a_complaint_metrics_a_log_and_a_replay(judge, grade, run, root, course, test, complaint):
    repair(root, course, "pager.hpp")
    result = judge(test)[test]
    assert result["verdict"] == "WRONG" and complaint in result["message"]
    assert "shop_pages_shown" in result["output"] and "https:" not in result["output"]
    by_hand = run(course / "build/plain/bin/patina_05_labs_on_auto_5k_public_sim", f"[{test}]", status=None)
    assert "c1 has saved version 1 " in by_hand.stdout and result["output"] in by_hand.stdout
    replayed = grade("replay", course / f".grader/capsules/{test}.jsonl", course=course, status=None)
    assert complaint in " ".join(replayed.stdout.split())


def test_the_cause_of_an_incident_is_in_its_log_and_not_in_its_report(grade, root, course):
    repair(root, course, "pager.hpp")
    report = grade("run", "5k.05", course=course, status=1).stdout
    assert "./grade show 5k.05 --all" in report
    assert "could not sync" not in report and report.count(">>") == 1
    counts = re.search(r"disk_sync_errors +(\d+) +(\d+) +(\d+)", report).groups()
    for what in ("5k.05", course / ".grader/capsules/5k.05.jsonl"):
        log = grade("show", what, "--all", course=course).stdout
        assert log.count("could not sync") == sum(map(int, counts)) > 0
    for what in ("5k", "oncall.customers"):
        assert "cancelled" not in grade("explain", what, course=course).stdout


def test_the_post_mortem_comes_when_its_incident_is_closed(grade, root, course):
    repair(root, course, "pager.hpp", "disk_retry.hpp")
    report = grade("run", "5k", course=course, status=1).stdout
    assert "PostgreSQL" in report and "ChatGPT" not in report and "Jepsen" not in report


def test_repairs_from_a_src_with_three_layers_keep_their_points(judge, root, course):
    repair(root, course, "pager.hpp", "commit_retry.hpp", "disk_retry.hpp", "hedged_reads.hpp")
    for file in ("read_cache.hpp", "sync_filter.hpp"):
        (course / "labs" / ON_CALL / file).unlink()
    assert set(verdicts(judge("5k"))) == {"PASS"}


@pytest.mark.parametrize(
    "file, passing",
    [
        ("hedged_reads.hpp", ["5k.01", "5k.02"]),
        ("commit_retry.hpp", ["5k.03", "5k.04"]),
        ("disk_retry.hpp", ["5k.05", "5k.06"]),
    ],
)
def test_a_repair_closes_its_own_incident_only(judge, root, course, file, passing):
    repair(root, course, "pager.hpp", file)
    results = judge("5k")
    assert [test for test in results if results[test]["verdict"] == "PASS"] == passing
    assert [test for test in results if "https:" in results[test]["output"]] == passing[1:]


def test_judge_mode_takes_the_repairs_as_loose_files(judge, course, need, tmp_path):
    need("bwrap")
    shutil.copytree(course / "solutions" / ON_CALL, tmp_path, dirs_exist_ok=True)
    assert set(verdicts(judge("5k", "--mode", "judge", "--submission", tmp_path))) == {"PASS"}


def test_a_handout_has_the_incidents_and_no_repairs(judge, grade, root, tmp_path):
    handout = tmp_path / "handout"
    grade("handout", handout, "--through", "05", "--given", "01,02,03,04")
    starters = list((root / "labs" / ON_CALL).iterdir())
    for starter in starters:
        assert {copy.read_text() for copy in handout.rglob(starter.name)} == {starter.read_text()}
    for task in json.loads((root / "labs/05-cluster/lab.json").read_text())["tasks"]:
        for file in task["files"] if task["kind"] == "core" else []:
            shutil.copy(root / "solutions/05-cluster" / file, handout / "labs/05-cluster" / file)
    repair(root, handout, "pager.hpp")
    assert verdicts(judge("5k.01", "5k.03", "5k.05", folder=handout)) == ["WRONG"] * 3
    repair(root, handout, *(starter.name for starter in starters))
    assert set(verdicts(judge("5k", folder=handout))) == {"PASS"}


def test_a_src_from_before_the_projects_still_runs_and_packs(judge, grade, course):
    shutil.copytree(course / "solutions/03-raft/src", course / "labs/03-raft/src", dirs_exist_ok=True)
    for file in (ATTACKS, DESIGN):
        (course / "labs" / file).unlink()
    grade("submit", "03", course=course)
    assert set(verdicts(judge("3j", "3k"))) == {"NOT_IMPLEMENTED"}
