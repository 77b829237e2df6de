// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A group that leaves a node, and comes back: its vote stays.
#include <patina/cluster/recovery.hpp>
#include <server/raftstore/groups.hpp>
#include <testkit/cluster/nodes.hpp>
#include <testkit/sim/run.hpp>

#include <testkit/catch.hpp>
#include <testkit/check.hpp>

#include <memory>
#include <string>
#include <utility>
#include <vector>

using namespace testkit;
using namespace testkit::cluster;
using namespace patina::cluster;
using namespace std::chrono_literals;
using sim::simulate;
namespace raft = patina::raft;

namespace {

constexpr GroupId group{7};

// A node with a log, and nothing but one group on it.
class Voter final : public GroupsPort {
 public:
  Voter(Surroundings& around, Executor&) {
    Recovery recovery;
    LogUse use;
    log_ =
        std::move(NodeLog::open(around.files, [&](std::uint64_t segment, const LogRecord& record) {
                    recovery.take(record);
                    use.note(record, segment);
                  }).value());
    recovered = std::move(recovery).finish().value();
    raft::Config config;
    config.id = around.id;
    config.features = raft::all_features();
    groups = std::make_unique<Groups>(*log_, std::move(use), config, around.offload, *this);
  }

  // The leader's rows are here, as of its entry 5.
  void come() {
    raft::Snapshot base{raft::Index{5}, raft::Term{3}, {}, {}};
    base.configuration.voters = {NodeId{1}, NodeId{2}, NodeId{3}};
    groups->begin(group, std::make_shared<const raft::Snapshot>(base), recovered[group].hard_state);
    groups->turn();
  }
  void leave() {
    groups->remove(group);
    check(!groups->may_begin(group), "its log is needed until its rows are gone");
    groups->forget(group);
    groups->turn();
  }
  void ask_for_vote(std::uint64_t candidate) {
    raft::Message ask;
    ask.type = raft::MessageType::request_vote;
    ask.from = NodeId{candidate};
    ask.to = NodeId{1};
    ask.term = raft::Term{9};
    ask.log_index = raft::Index{100};
    ask.log_term = raft::Term{8};
    groups->step(group, ask);
    groups->turn();
  }

  std::map<GroupId, raft::Restored> recovered;
  std::unique_ptr<Groups> groups;
  std::string votes;  // "2 " for a vote that it has given to node 2

 private:
  void send(std::vector<Outgoing> messages) override {
    for (const Outgoing& each : messages)
      if (each.message.type == raft::MessageType::vote_response && each.message.is_granted)
        votes += to_string(each.message.to) + " ";
  }
  void apply(Committed) override {}
  void failed(const StorageError&) override {}

  std::unique_ptr<NodeLog> log_;
};

}  // namespace

TEST_CASE("A group that leaves a node and comes back gives no second vote in a term") {
  simulate([](sim::Run& run) {
    testkit::cluster::Nodes<Voter> nodes(run.world());
    const NodeId one = nodes.add();
    const auto act = [&](auto&& something) {
      nodes.act(one, something);
      run.world().run_for(1s);
    };
    act([](Voter& voter) { voter.come(); });
    act([](Voter& voter) { voter.ask_for_vote(2); });
    check(nodes.find(one)->votes == "2 ", "node 2 gets the vote of term 9");
    step("the group leaves, and comes back");
    act([](Voter& voter) { voter.leave(); });
    act([](Voter& voter) { voter.come(); });
    act([](Voter& voter) { voter.ask_for_vote(3); });
    check(nodes.find(one)->votes == "2 ", "node 3 gets no vote of term 9");
    step("the group leaves, the node restarts, and the group comes back");
    act([](Voter& voter) { voter.leave(); });
    run.world().crash(actor(one));
    run.world().restart(actor(one));
    run.world().run_for(1s);
    check(nodes.find(one)->recovered[group].snapshot == nullptr, "the log has only the vote");
    act([](Voter& voter) { voter.come(); });
    act([](Voter& voter) { voter.ask_for_vote(3); });
    check(nodes.find(one)->votes == "", "node 3 gets no vote of term 9");
    act([](Voter& voter) { voter.ask_for_vote(2); });
    check(nodes.find(one)->votes == "2 ", "node 2 may ask again");
  });
}
