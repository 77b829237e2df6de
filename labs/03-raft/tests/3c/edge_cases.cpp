// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3c: the files that a crash leaves behind, and how a leader's own disk write counts towards the
// majority in many configurations.
#include <testkit/catch.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/quorums.hpp>
#include <testkit/raft/store_trial.hpp>

#include <patina/raft/segment_store.hpp>

using namespace testkit;
using namespace testkit::raft;

namespace {

// Crashes at disk operation `stop` while a snapshot is saved, reopens the store, and checks that a
// second snapshot frees the old segments. Returns true iff the first snapshot was complete before
// operation `stop`.
bool check_size_after_crash(std::uint64_t stop, Keep keep, bool keeps_log) {
  StoreTrial trial([](patina::storage::Directory& files) {
    return std::make_unique<patina::raft::SegmentStore>(files, 400);
  });
  const auto snapshot_at = [&](std::uint64_t index) {
    return StoreCall::snapshot(snapshot({index, 1}, voters_up_to(3), "state"), keeps_log);
  };
  for (std::uint64_t index = 1; index <= 12; ++index)
    trial.append({entry(index, 1, std::string(1000, 'x'))});
  trial.sync();
  trial.disk.stop_at(stop);
  trial.play({snapshot_at(12), StoreCall::sync()});
  const bool is_complete = trial.disk.is_alive();
  trial.crash(keep);
  trial.reopen();
  REQUIRE(broken_rules() == 0);
  REQUIRE(trial.play({StoreCall::append(log(13, {1})), snapshot_at(13), StoreCall::sync()}));
  std::string files = "after the second snapshot, the store has:";
  for (const std::string& name : trial.disk.names()) files += " " + name;
  add_note(files);
  REQUIRE(trial.disk.used_bytes() < 6000);
  return is_complete;
}

}  // namespace

TEST_CASE("3c.71 Replaced segments that a crash leaves are gone by the next snapshot", "[3c.71]") {
  for (const bool keeps_log : {true, false}) {
    const std::string whose = keeps_log ? "the node's own" : "a leader's";
    step("crash while " + whose + " snapshot replaces 12,000 bytes; load, and store another one");
    for (const Keep keep : {Keep::nothing, Keep::everything}) {
      std::uint64_t stop = 1;
      while (!check_size_after_crash(stop, keep, keeps_log)) ++stop;
    }
  }
}

TEST_CASE("3c.72 In any configuration, a leader's own write counts as one voter's", "[3c.72]") {
  for (const QuorumCase& each : quorum_cases()) {
    step("while entry 2 is being written: " + each.text());
    Solo node = settled_leader(each.config(patina::raft::features_up_to('c')));
    node.is_written_at_once = false;
    node.propose("x");
    Ready ready = node.ready();
    agree(node, each.answering);
    REQUIRE(commit_of(node) == 1);
    step("the entry is on node 1's disk");
    node.finish(ready);
    REQUIRE(commit_of(node) == (each.is_majority ? 2U : 1U));
  }
}
