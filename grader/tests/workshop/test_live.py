# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""./grade play 03 live, without its page."""
import http.client
import os
import re
from unittest import mock

import pytest
from rooms import ROOT, WORK, Caller, RoomTest, until


@pytest.mark.full
@pytest.mark.usefixtures("live_programs")
class Live(RoomTest):
    def play(self, program, *words, home=None):
        self.home = home or self.folder()
        process = self.start(self.home, "live", "--program", WORK / program, "--port", 0, *words)
        self.page = Caller(int(until(lambda: re.search(r"1:(\d+)", process.printed()))[1]))

    def act(self, *actions):
        return [self.page.ask("/act", action=action) for action in actions][-1]

    def leaders(self, *actions):
        return [node["id"] for node in self.act(*actions)["nodes"] if node["role"] == "leader"]

    def test_a_killed_leader_is_replaced_and_catches_up(self):
        self.play("live")
        self.assertEqual(self.act("look")["task"], "3e")
        [old] = self.leaders("advance 8000")
        [new] = self.leaders(f"propose {old} a", "advance 500", f"kill {old}", "advance 8000")
        view = self.act(f"propose {new} b", f"restart {old}", "advance 3000")
        self.assertNotIn("broken", view)
        for node in view["nodes"]:
            self.assertEqual([entry["text"] for entry in node["log"] if entry["text"]], ["a", "b"])

    def test_with_3a_alone_restarts_break_no_rule(self):
        self.play("live", "3a")
        for i in range(100):
            view = self.act(f"kill {1 + i % 5}", "advance 900", f"restart {1 + i * 3 % 5}", "step", "propose 1 x")
        self.assertNotIn("broken", view)

    def test_in_the_container_the_page_listens_where_the_published_port_arrives(self):
        [name] = re.findall(r"^ENV (\w+)=0.0.0.0$", (ROOT / "Containerfile").read_text(), re.M)
        with mock.patch.dict(os.environ, {name: "127.0.0.2"}):
            self.play("live")
        published = http.client.HTTPConnection("127.0.0.2", self.page.port, timeout=10)
        published.request("GET", "/", headers={"Host": "127.0.0.1:7300"})
        self.assertEqual(published.getresponse().status, 200)

    def test_no_capsule_replaces_an_earlier_one(self):
        self.play("live")
        names = [self.act("advance 100", "save")["capsule"]]
        first = (self.home / names[0]).read_text()
        names.append(self.act("advance 100", "save")["capsule"])
        self.play("live", home=self.home)
        names.append(self.act("save")["capsule"])
        self.assertEqual(len(set(names)), 3)
        self.assertEqual((self.home / names[0]).read_text(), first)

    def test_a_value_is_any_short_text_and_its_capsule_opens(self):
        self.play("live")
        [leader] = self.leaders("advance 8000")
        values = ["hello world", "你好，世界", 'a"b\\c']
        view = self.act(*(f"propose {leader} {value}" for value in values), "advance 500", "save")
        self.assertEqual([entry["text"] for entry in view["nodes"][0]["log"] if entry["text"]], values)
        self.play("live", "--open", self.home / view["capsule"])
        self.assertEqual(self.act("look")["nodes"], view["nodes"])

    def test_only_known_actions_run(self):
        self.play("live")
        for action in ("kill 6", "start", "propose 1 a;kill 1", "advance 9999999", "look\nkill 1", "propose 1 ",
                       "propose 1 a\nheal"):
            self.assertEqual(self.page.send("/act", {"action": action})[0], 400)

    def test_a_broken_rule_stops_time_and_its_capsule_replays_to_the_same_event(self):
        self.play("live-mutant")
        self.assertEqual(self.act("look")["task"], "3a")  # its later tasks are stubs
        cuts = [f"cut {a} {b}" for a in range(1, 6) for b in range(a + 1, 6)]
        view = until(lambda: (lambda view: "broken" in view and view)(
            self.act(*cuts, "advance 700", "advance 633", "heal", "step", "advance 400")), 120)
        self.assertEqual(view["broken"]["rule"], "raft.one-vote", view["broken"])
        self.assertIn(view["broken"]["node"], range(1, 6))
        self.assertEqual(self.act("advance 100")["event"], view["event"])
        [capsule] = (self.home / ".grader/capsules").iterdir()
        code, printed = self.command(self.home, "live", "--program", WORK / "live-mutant", "--replay", capsule)
        self.assertEqual(code, 1)
        self.assertIn(f"step {view['event']}", printed)
        self.assertIn(view["broken"]["sentence"], printed)
        self.assertEqual(self.command(self.home, "live", "--program", WORK / "live", "--replay", capsule)[0], 0)
