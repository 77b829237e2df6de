// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests nodes that have missed a split. A node that catches up by a snapshot never applies the
// splits before that snapshot. It is then a voter in regions of which it has no replica
// (raft_transport.hpp).
#include <server/node/tests/mixed_clients.hpp>
#include <testkit/cluster/stage.hpp>

#include <testkit/catch.hpp>

namespace testkit::cluster {

namespace {

// Returns the state of region 7 after applying entry `index` of term 3. Node 1 is a voter.
RegionState region_at(std::uint64_t index) {
  return {{GroupId{7}, {"a", "z"}, Epoch{1}},
          {raft::Index{index}, raft::Term{3}},
          {{NodeId{1}, NodeId{2}, NodeId{3}}, {}, {}},
          {}};
}

void bring_as_candidate(Stage& stage, const RegionState& state) {
  TakePage page = stage.page_of(state);
  ByteReader reader(page.message);
  raft::Message install = get_message(reader);
  install.term = raft::Term{};
  ByteWriter writer;
  put(writer, install);
  page.message = std::move(writer).take();
  check(stage.ask(std::move(page)).has_value(), "node 1 answers");
}

}  // namespace

TEST_CASE("A voter that has missed a split helps to elect the new region's leader") {
  sim::simulate(sim::seeds(3), [](sim::Run& run) {
    const NodeId stays{1}, dies{2}, returns{3};
    FaultyCluster cluster(run);
    cluster.settle();
    step("node 3 is down while a region splits, and until the logs have dropped the split");
    run.world().crash(actor(returns));
    cluster.split("c");
    for (int writes = 0; writes < 10; ++writes)
      cluster.finish(stays, [&](Host& host) { return write_everything(cluster, host); });
    cluster.run_for(11s);
    step("node 2 dies, so that no region has a leader. Then node 3 returns");
    run.world().crash(actor(dies));
    cluster.run_for(3s);
    cluster.restart(returns);
    cluster.finish(returns, [&](Host& host) { return write_everything(cluster, host); });
    cluster.restart(dies);
    check_recovery(cluster);
  });
}

TEST_CASE("A candidate's snapshot replaces no replica") {
  sim::simulate([](sim::Run& run) {
    Stage stage(run);
    bring_as_candidate(stage, region_at(5));
    check(stage.last_of(GroupId{7}) == raft::Index{5}, "the region comes");
    RegionState newer = region_at(9);
    newer.rows.put(patina::storage::Family::lock, patina::mvcc::encode_key("p"), "a lock");
    bring_as_candidate(stage, newer);
    check(stage.last_of(GroupId{7}) == raft::Index{5} && !stage.row("p"),
          "its rows stay those of its log");
  });
}

TEST_CASE("A candidate's snapshot is no Raft message") {
  sim::simulate([](sim::Run& run) {
    Stage stage(run);
    bring_as_candidate(stage, region_at(5));
    run.world().run_for(100ms);
    check(stage.has(GroupId{7}), "the region comes");
    check(stage.heard.empty(), "the new replica does not answer as it would a leader");
  });
}

TEST_CASE("A pre-vote does not bring back a replica that has left") {
  sim::simulate([](sim::Run& run) {
    Stage stage(run);
    const RegionState state = region_at(5);
    const GroupId group = state.region.group;
    const raft::Message pre_vote = Stage::message(raft::MessageType::pre_vote, raft::Term{4});
    stage.tell(group, pre_vote);
    check(stage.missing.size() == 1, "node 1 says that it has never had the region");
    stage.regions = {state.region};
    stage.members = {{NodeId{2}, NodeId{3}, NodeId{4}}, {}, {}};
    check(stage.bring(state), "the region comes");
    check(stage.leaves(group), "it leaves");
    run.world().run_for(1s);
    stage.tell(group, pre_vote);
    check(stage.missing.size() == 1, "node 1 asks for no snapshot");
    stage.restart();
    stage.tell(group, pre_vote);
    check(stage.missing.size() == 1, "nor after a restart");
  });
}

TEST_CASE("A follower leaves it to its leader to send a snapshot") {
  sim::simulate([](sim::Run& run) {
    Stage stage(run);
    const RegionState state = region_at(5);
    stage.members = state.members;
    check(stage.bring(state), "the region comes from its leader");
    stage.say_missing(state.region.group, NodeId{3});
    check(stage.pages == 0, "node 1 sends no snapshot to node 3");
    step("the leader is silent, and node 1 asks for pre-votes");
    run.world().run_for(5s);
    stage.say_missing(state.region.group, NodeId{3});
    check(stage.pages == 1, "now it sends one");
  });
}

}  // namespace testkit::cluster
