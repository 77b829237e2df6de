# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The finale: nodes of different people in one cluster."""
import threading

import pytest
from rooms import WORK, FinaleTest, port_for_restarts, until

REFERENCE = WORK / "reference"


class ScriptedNode(threading.Thread):
    """Follows everybody's terms and refuses every vote. `script` may change each report."""

    def __init__(self, caller, script):
        super().__init__(daemon=True)
        self.caller, self.script, self.verdict = caller, script, None
        self.start()

    def run(self):
        session, reports, term, ticks = "", [], 0, 0
        try:
            while "broken" not in (answer := self.caller.ask("/node", session=session, reports=reports)):
                session, reports = answer["session"], []
                for words in map(str.split, answer["inputs"]):
                    ticks += words[0] == "tick"
                    term = max(term, int(words[3])) if words[0] == "step" else term
                    report = {"role": "follower", "term": term, "vote": 0, "elapsed": 0, "timeout": 0, "sent": []}
                    if words[:2] == ["step", "0"]:
                        report["sent"] = [{"type": 1, "to": int(words[2]), "term": term, "granted": 0}]
                    reports.append(report | (self.script(ticks, term) if words[0] == "tick" else {}))
                    term = reports[-1]["term"]
            self.verdict = answer
        except OSError:  # the test has ended
            pass


def to_all(kind, term, nodes=5):
    return [{"type": kind, "to": to, "term": term, "granted": 0} for to in range(1, nodes + 1)]


@pytest.mark.usefixtures("node_programs")
class Finale(FinaleTest):
    def test_five_programs_elect_one_leader_and_another_after_each_loss(self):
        self.open_room(port=port_for_restarts())
        programs = [REFERENCE, *sorted(WORK.glob("alternate-*"))]
        self.assertGreater(len(programs), 1)
        processes = [self.node(f"pair {i}", programs[i % len(programs)]) for i in range(5)]
        self.deal(5)
        first = until(self.leader)
        self.host.ask("/cut")
        second = until(lambda: self.leader(first["term"]))
        self.assertNotEqual(second["id"], first["id"])
        self.host.ask("/heal")
        until(self.is_united)
        third = until(self.leader)
        lost = processes.pop(third["id"] - 1)
        lost.kill()
        fourth = until(lambda: self.leader(third["term"]))
        self.room.kill()
        self.room.wait()
        self.open_room(port=self.port)
        until(lambda: self.leader(fourth["term"]))  # the nodes have kept their terms
        self.assertEqual([process.poll() for process in processes], [None] * 4)

    def test_the_reference_fills_up_and_a_room_is_dealt_into_clusters_of_three_to_seven(self):
        self.open_room("--program", REFERENCE)
        ScriptedNode(self.guest("first"), lambda *_: {})
        self.deal(1)
        self.assertEqual(until(self.leader)["name"], "reference")
        for i in range(10):
            ScriptedNode(self.guest(f"pair {i}"), lambda *_: {})
        self.deal(10)
        guests = [sum(node["name"] != "reference" for node in cluster["nodes"])
                  for cluster in self.board()["finale"]["clusters"]]
        self.assertEqual(guests, [4, 4, 3])

    def test_a_guest_who_is_gone_waits_for_no_deal(self):
        def waiting():
            return self.board()["finale"]["waiting"]
        self.open_room("--program", REFERENCE)
        for name, go in (("leaves", lambda guest: guest.ask("/leave")),
                         ("removed", lambda _: self.host.ask("/remove", id=self.board()["pairs"][0]["id"])),
                         ("silent", lambda _: until(lambda: waiting() == 0))):
            with self.subTest(name):
                guest = self.guest(name)
                until(lambda: guest.ask("/node", session="") and waiting() == 1)
                go(guest)
                self.assertEqual(waiting(), 0)
                self.host.ask("/deal")
                self.assertEqual({node["name"] for node in self.nodes()}, {"reference"})

    def test_a_mutant_that_votes_twice_is_told_so_and_nobody_else(self):
        self.open_room()
        mutant = self.node("mutant", WORK / "mutant")

        def campaigns(ticks, term):
            return {"role": "candidate", "term": term + 1, "sent": to_all(0, term + 1, 3)} if ticks % 10 == 0 else {}
        rivals = [ScriptedNode(self.guest(name), campaigns) for name in "ab"]
        self.deal(3)
        self.assertEqual(mutant.wait(30), 1)
        self.assertIn("Rule raft.one-vote", mutant.printed())
        self.assertEqual([rival.verdict for rival in rivals], [None, None])
        self.assertNotIn("raft.one-vote", str(self.board()["finale"]))

    def test_the_referee_names_the_rule_of_a_mutant_that_counts_refusals(self):
        self.open_room()
        mutant = self.node("mutant", WORK / "miscount")
        for name in "ab":
            ScriptedNode(self.guest(name), lambda *_: {})
        self.deal(3)
        self.assertEqual(mutant.wait(30), 1)
        self.assertRegex(mutant.printed(), "with 1 of 3 votes.*\nRule raft.majority")

    def test_a_node_that_breaks_a_rule_or_sends_nonsense_is_dropped_and_disturbs_nobody(self):
        self.open_room("--program", REFERENCE)
        for name, rule, script in (  # a node may hear of a term before its first tick
                ("miscount", "raft.majority", lambda *_: {"role": "leader"}),
                ("heartbeat", "raft.election-safety", lambda _, term: {"sent": to_all(2, term)}),
                ("leap", "raft.term-order", lambda *_: {"term": 1 << 40}),
                ("haste", "raft.waits", lambda _, term: {"role": "candidate", "term": term + 1}),
                ("stranger", "", lambda _, term: {"sent": to_all(0, term, 6)}),
                ("type", "", lambda _, term: {"sent": to_all(4, term)}),
                ("role", "", lambda *_: {"role": "<b>"})):
            with self.subTest(name):
                guest = self.guest(name)
                node = ScriptedNode(guest, script)
                self.deal(1)
                self.assertEqual(until(lambda: node.verdict)["rule"], rule)
                self.assertLess(until(self.leader)["term"], 20)
                guest.ask("/leave")
