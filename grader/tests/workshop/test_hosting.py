# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The finale elects a leader in whatever order the host uses its controls. Also tests the workshop's commands in a
container.
"""

import random
import re
from concurrent.futures import ThreadPoolExecutor

import pytest
from laptop import check_only_paths_are_translated, new_mac
from rooms import WORK, FinaleTest, until

REFERENCE = WORK / "reference"


def quorum_of(cluster):
    """Returns the running nodes on the side of the network partition that has a majority, or [] if neither side has."""
    running = [node for node in cluster["nodes"] if not node["is_stopped"]]
    for is_far in (False, True):
        side = [node for node in running if ([1, node["id"]] in cluster["cuts"]) == is_far]
        if 2 * len(side) > len(cluster["nodes"]):
            return side
    return []


def is_settled(cluster):
    side = quorum_of(cluster)
    roles = sorted(node["role"] for node in side)
    return not side or (roles == ["follower"] * (len(side) - 1) + ["leader"] and len({n["term"] for n in side}) == 1)


@pytest.mark.usefixtures("node_programs")
class Hosting(FinaleTest):
    def clusters(self):
        return self.board()["finale"]["clusters"]

    def test_a_host_rehearses_alone_and_cuts_while_a_node_is_down(self):
        words = ("--program", REFERENCE, "--tick", 5)
        self.open_room(*words)
        self.assertEqual(self.host.send("/stop", {"cluster": 0, "id": 1})[0], 400)
        self.deal(0)
        first = until(self.leader)
        self.assertGreaterEqual(first["votes"], 3)
        self.host.ask("/stop", cluster=0, id=first["id"])
        second = until(lambda: self.leader(first["term"]))
        self.host.ask("/cut")
        until(lambda: self.leader(second["term"]))
        cuts = self.clusters()[0]["cuts"]
        self.reopen_room(*words)
        self.assertEqual(self.clusters()[0]["cuts"], cuts)
        self.reopen_room("04")
        self.assertEqual(self.clusters(), [])

    def test_a_guest_leads_is_stopped_and_hears_of_the_end(self):
        self.open_room("--program", REFERENCE, "--tick", 100)
        node = self.node("guest", REFERENCE)
        self.deal(1)
        self.assertEqual(until(self.leader)["name"], "guest")
        self.host.ask("/stop", cluster=0, id=1)
        until(lambda: "host has stopped" in node.printed())
        self.host.ask("/restart", cluster=0, id=1)
        until(lambda: self.nodes()[0]["role"] != "down")
        self.assertTrue(self.host.ask("/end")["finale"]["has_ended"])
        until(lambda: "finale is over" in node.printed())
        self.assertEqual(self.host.ask("/dismiss")["finale"],
                         {"clusters": [], "waiting": 1, "is_shown": False, "has_ended": False})

    def act(self, draw):
        path = draw.choice(["/stop", "/stop", "/restart", "/cut", "/cut", "/heal"])
        number, cluster = draw.choice(list(enumerate(self.clusters())))
        likely = [node for node in cluster["nodes"] if node["role"] == ("leader" if path == "/stop" else "down")]
        target = draw.choice([*likely, draw.choice(cluster["nodes"])])
        for cluster in self.host.ask(path, cluster=number, id=target["id"])["finale"]["clusters"]:
            if path == "/cut" and quorum_of(cluster | {"cuts": []}):
                self.assertTrue(quorum_of(cluster), cluster)

    def hold_ten_finales(self, seed):
        """During each finale one more guest joins, and becomes a node of a cluster in the next finale."""
        draw, nodes = random.Random(seed), []
        self.open_room("--program", REFERENCE)
        for finale in range(10):
            self.deal(min(finale, 1))
            nodes.append(self.node(f"pair {finale}", draw.choice([REFERENCE, *sorted(WORK.glob("alternate-*"))])))
            for _ in range(6):
                self.act(draw)
                until(lambda: all(map(is_settled, self.clusters())))
        self.assertEqual([node.printed() for node in nodes if node.poll() is not None], [])

    @pytest.mark.full
    def test_fifty_random_finales(self):
        rooms = [Hosting() for _ in range(5)]
        for room in rooms:
            self.addCleanup(room.doCleanups)
        with ThreadPoolExecutor(len(rooms)) as pool:
            list(pool.map(Hosting.hold_ten_finales, rooms, range(len(rooms))))


@pytest.mark.parametrize("command", ["room", "join", "leave", "help-me", "take-home", "play 03 live"])
def test_a_container_translates_only_the_paths_of_a_command(command, root, run, tmp_path):
    words = command.split()
    help_text = run(root / "build/grader/bin/workshop", words[-1], "--help", env={"PATINA_ROOT": root}).stdout
    if "play" in words:  # play cannot know which operands of a lab's program are files
        help_text = re.sub("(?i)positionals:", "", help_text)
    check_only_paths_are_translated(new_mac(tmp_path, run), words, help_text)
