// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Node: one node of the cluster, on a machine or in the simulator.
//
// Interface:
//   Node::start(config, surroundings, executor, sqlite)   a Result: the node, with the data of its
//                                  folder, or why it can't start
//   node.service()                 the cluster, for transactions that begin here
//   node.status()                  what it holds, leads and knows
//   node.view()                    the rows of all its regions, as they are now
//   node.silent()                  other nodes that have said nothing for an election's time
//   co_await node.hand_over()      for an orderly end: other nodes take over what it leads, and its
//                                  rows go to SQLite
//   node.failure()                 why it has stopped by itself: an error of the disk
//   node.on_failure(function)      calls the function when this happens
//   node.on_served(function)       calls it for each question that this node has served. Set it
//                                  before the executor runs; it must outlive the executor's tasks
//
// How a write works: Calls receives the question; a Replica computes a batch and proposes it;
// Groups writes the entries of all groups in one turn, and syncs once; the committed rows go into
// the LayeredEngine, and the answer is sent; later the Flusher writes the rows to SQLite. Lifetime:
// surroundings and executor must outlive the node. Its tasks must end before it does: cancel them
// first, or destroy the executor. Thread rule: the executor's thread.
#pragma once

#include <patina/cluster/calls.hpp>
#include <patina/cluster/recovery.hpp>
#include <server/node/node_config.hpp>
#include <server/node/node_error.hpp>
#include <server/node/served_question.hpp>
#include <server/node/surroundings.hpp>
#include <server/pd/advisor.hpp>
#include <server/pd/map_server.hpp>
#include <server/raftstore/asked_keys.hpp>
#include <server/raftstore/flusher.hpp>
#include <server/raftstore/follower_reads.hpp>
#include <server/raftstore/replica.hpp>
#include <server/raftstore/transfers.hpp>

#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace patina::cluster {

class Node final : private GroupsPort {
 public:
  using Started = Result<std::unique_ptr<Node>, NodeError>;

  static Started start(NodeConfig config, Surroundings surroundings, Executor& executor,
                       storage::SqliteEngine& sqlite);
  Node(const Node&) = delete;
  Node& operator=(const Node&) = delete;

  const NodeConfig& config() const { return config_; }
  ClusterService& service() { return service_; }
  NodeStatus status() const;
  std::unique_ptr<storage::View> view() const { return rows_.view(); }
  std::vector<NodeId> silent() const;
  Task<void> hand_over();

  const std::optional<NodeError>& failure() const { return failure_; }
  void on_failure(std::function<void(const NodeError&)> hear) { hear_failure_ = std::move(hear); }
  void on_served(QuestionWatch::Hear hear) { hear_served_ = std::move(hear); }

 private:
  Node(NodeConfig config, Surroundings surroundings, Executor& executor,
       storage::SqliteEngine& sqlite, std::unique_ptr<NodeLog> log, LogUse use,
       Recovery::Groups recovered);

  // node_start.hpp
  [[nodiscard]] std::optional<NodeError> begin(const storage::Notes& notes);
  raft::Config raft_config() const;
  [[nodiscard]] bool forget_left(const storage::Notes& notes,
                                 std::map<GroupId, ReplicaNote>& known);
  void add_replica(ReplicaNote note);
  static raft::SnapshotPtr base(const ReplicaNote& note);
  storage::Notes notes();
  void after_flush();
  raft::Index cut_at(GroupId group, raft::Index durable) const;

  // node_work.hpp
  Task<void> run_turns();
  Task<void> run_clock();
  void greet();
  void look_after(Replica& replica);
  Task<void> begin_to_lead(GroupId group, raft::Term term);
  Task<void> report(GroupId group);
  Task<void> stand_for(GroupId group);
  Task<void> split_if_large(GroupId group);
  void fail(NodeError::Kind kind, const std::string& what);

  // node_port.hpp
  void send(std::vector<Outgoing> messages) override;
  void apply(Committed committed) override;
  void be_born(ReplicaNote born, bool is_leader);
  void failed(const StorageError& error) override;
  void take(NodeId from, const std::string& message);
  Task<std::string> serve(NodeId from, std::string question);
  Task<Reply> answer(NodeId from, Question question);
  void add_halves(Reply& reply, Epoch asked) const;
  Task<Reply> split(SplitRegion question);
  Task<Reply> take_page(NodeId from, TakePage page);
  Task<Reply> install(ArrivedRegion arrived);
  void begin_transfer(GroupId group, NodeId to, raft::Message message);
  Task<void> send_region(GroupId group, NodeId to, raft::Message message);

  // node_members.hpp
  bool has_change_to_come(const Replica& replica) const;
  bool may_come(const Region& region) const;
  Task<Reply> tell_members(GroupId group);
  void look_for_leaders();
  Task<void> ask_to_stay(GroupId group);
  Task<std::optional<raft::Configuration>> ask_members(GroupId group);
  Task<void> leave(GroupId group);

  // node_placement.hpp
  void place_replicas();
  RegionSeen describe(const Replica& replica);
  Task<void> ask_advice(GroupId group);
  Task<void> follow(Directive directive);
  Task<Reply> advise(RegionSeen seen);

  Replica* replica(GroupId group) const {
    const auto found = replicas_.find(group);
    return found == replicas_.end() ? nullptr : found->second.get();
  }

  // A replica that has left, for the tasks that still work with it.
  struct Retired {
    Time until;
    std::unique_ptr<Replica> replica;
    std::map<GroupId, FollowerReads>::node_type reads;
  };

  NodeConfig config_;
  Surroundings around_;
  Executor& executor_;
  storage::SqliteEngine& sqlite_;
  SteadyDay day_;
  Signal work_;
  std::unique_ptr<NodeLog> log_;
  storage::LayeredEngine rows_;
  NodeStore store_;
  Groups groups_;
  // After a start, groups whose region is born when its parent's log comes to the split. That is in
  // the first turn: the log has each commit before what came of it.
  Recovery::Groups asleep_;
  MapServer map_server_;
  std::map<GroupId, std::unique_ptr<Replica>> replicas_;
  std::map<GroupId, FollowerReads> follower_reads_;  // of the same regions
  Flusher flusher_;
  std::map<GroupId, raft::Index> flushing_, durable_;  // applied in the flush under way; in SQLite
  Calls calls_;
  ClusterService service_;
  PagesIn pages_in_;
  std::map<GroupId, ReplicaNote> arriving_;  // regions whose rows are not durable yet
  // Transfers under way, and the last entry that their rows contain.
  std::map<std::pair<GroupId, NodeId>, raft::Index> sending_;
  std::set<GroupId> busy_;                        // with a task of begin_to_lead
  std::map<GroupId, std::uint64_t> bytes_in_;     // taken in since it was last looked at
  std::map<NodeId, Time> heard_;                  // when each other node last said something
  std::map<GroupId, std::uint64_t> words_;        // how often a leader has spoken to a group here
  std::map<GroupId, int> lonely_;                 // for how many seconds it has known no leader
  std::set<GroupId> asking_;                      // whether they may stay, or what to do
  std::vector<Retired> retired_;
  std::map<GroupId, AskedKeys> asked_;  // what it leads, for the planner
  Advisor advisor_;
  std::uint64_t ticks_ = 0;
  std::uint64_t last_transfer_ = 0;
  std::optional<NodeError> failure_;
  std::function<void(const NodeError&)> hear_failure_;
  QuestionWatch::Hear hear_served_;
};

}  // namespace patina::cluster

#include <server/node/node_members.hpp>
#include <server/node/node_placement.hpp>
#include <server/node/node_port.hpp>
#include <server/node/node_start.hpp>
#include <server/node/node_work.hpp>
