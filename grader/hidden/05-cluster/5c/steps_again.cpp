// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5c: groups that have several steps ready at once, and a disk that is late.
#include <patina/base/random.hpp>
#include <testkit/cluster/scripted_node.hpp>

#include <testkit/catch.hpp>
#include <testkit/check.hpp>
#include <testkit/rule.hpp>

#include <deque>
#include <memory>
#include <string>
#include <vector>

using namespace testkit::cluster;
using patina::base::Random;
using testkit::step;

namespace {

// Three groups whose steps come by chance. A sync ends some turns after it was asked for.
class LateDisk {
 public:
  explicit LateDisk(std::uint64_t seed) : random_(Random::stream(seed, "late disk")) {}

  void take_turn() {
    std::vector<GroupNode> nodes;
    for (Group& group : groups_) {
      nodes.push_back({GroupId{nodes.size() + 1}, &group.node});
      for (std::uint64_t steps = random_.below(3); steps > 0; --steps) {
        Ready& ready = group.node.next();
        ready.must_sync = random_.chance(1, 3);
        ready.after_persist = {message(MessageType::vote_response, 2)};
        group.syncs.push_back(ready.must_sync ? turn_ + 1 : 0);
      }
    }
    const Turn turn = turns_.take(nodes);
    for (const Group& group : groups_)
      testkit::check(!group.node.has_ready(), "log.all-readys", "a turn leaves no Ready behind");
    turn_ = turn.number;
    if (turn.must_sync) asked_.push_back(turn.number);
    judge(turn.send.size());
  }
  void end_sync() {
    if (asked_.empty()) return;
    synced_ = asked_.front();
    asked_.pop_front();
    judge(turns_.synced(synced_).size());
  }
  bool is_idle() const { return asked_.empty(); }
  bool is_all_done() const {
    for (const Group& group : groups_)
      if (group.node.on_disk().size() != group.syncs.size()) return false;
    return true;
  }

 private:
  struct Group {
    ScriptedNode node;
    std::vector<std::uint64_t> syncs;  // for each step: the turn that must be on disk; 0: none
  };

  void judge(std::size_t messages) {
    sent_ += messages;
    std::size_t done = 0;
    for (const Group& group : groups_) {
      const std::vector<std::uint64_t>& steps = group.node.on_disk();
      for (std::size_t i = 0; i < steps.size(); ++i) {
        REQUIRE(steps[i] == i + 1);
        REQUIRE(group.syncs.at(i) <= synced_);
      }
      done += steps.size();
    }
    REQUIRE(sent_ == done);
  }

  Random random_;
  Turns turns_;
  Group groups_[3];
  std::deque<std::uint64_t> asked_;  // turns whose sync is under way
  std::uint64_t turn_ = 0, synced_ = 0;
  std::size_t sent_ = 0;
};

}  // namespace

TEST_CASE("5c.h06 A turn hands out all that a group has committed in several steps", "[5c.h06]") {
  ScriptedNode node;
  Ready& install = node.next();
  install.snapshot = std::make_shared<const Snapshot>(Snapshot{Index{20}, Term{4}, {}, {}});
  install.is_install = install.must_sync = true;
  node.next({entry(21, 4), entry(22, 4)}).committed = {Index{21}, Index{22}};
  node.next().reads = {ReadState{7, Index{22}, false}};
  node.next({entry(23, 4)}).committed = {Index{23}, Index{23}};
  Turns turns;
  std::string applied;
  std::size_t reads = 0;
  testkit::step_about("log.all-readys", "one turn takes four Readys of a group");
  const Turn turn = turns.take({{GroupId{1}, &node}});
  REQUIRE_FALSE(node.has_ready());
  step("they install a snapshot, commit two entries, allow a read, and commit another entry");
  for (const Committed& each : turn.apply) {
    if (each.install != nullptr) applied += "snapshot " + to_string(each.install->index);
    for (const Entry& entry : each.entries) applied += ", " + to_string(entry.index);
    reads += each.reads.size();
  }
  CHECK(applied == "snapshot 20, 21, 22, 23");
  CHECK(reads == 1);
}

TEST_CASE("5c.h07 No step is done before its own sync, or before an earlier step of its group",
          "[5c.h07]") {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    step("three groups have Readys by chance, and syncs end some turns later");
    Random random = Random::stream(seed, "syncs");
    LateDisk disk(seed);
    for (int i = 0; i < 100; ++i) {
      disk.take_turn();
      for (std::uint64_t syncs = random.below(3); syncs > 0; --syncs) disk.end_sync();
    }
    while (!disk.is_idle()) disk.end_sync();
    testkit::step_about("log.no-wait", "all syncs that turns have asked for have ended");
    CHECK(disk.is_all_done());
  }
}
