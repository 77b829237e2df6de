// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// FaultyCluster: whole nodes on faulty machines, with identities, garbage collection, and limits
// of a few KiB. It also plays the operator, who restarts a node that has stopped, and replaces one
// that is refused.
//
// Interface:
//   cluster.run_for(time), run_until(what, is_so)   lets time pass, and checks the invariants
//   cluster.settle()               runs until every member votes in every group and has caught up
//   cluster.restart(id, change)    crashes and restarts the node; `change` may edit its data folder
//                                  in between
//   cluster.join(), retire(id)     begin what `--join` and `patina remove` do
//   cluster.finish(id, task)       runs a task in that node to its end
//
// Invariants, whose violation fails the run: no healthy node is refused or finds damage; frames and
// backlogs stay within their bounds; no client has reported a failure in notes.broken. The
// invariants of redundancy_watch.hpp are checked too.
// Thread rule: one thread.
#pragma once

#include <server/node/tests/faulty_machine.hpp>
#include <server/node/tests/redundancy_watch.hpp>
#include <testkit/cluster/workload.hpp>

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace testkit::cluster {

// Small limits, in the same proportions as the real ones.
inline constexpr std::size_t small_batch_bytes = 512;
inline constexpr std::size_t small_value_bytes = 4 * small_batch_bytes;
inline constexpr std::size_t small_message_bytes = 8 * small_batch_bytes;
inline constexpr std::size_t small_backlog_bytes = 40 * small_batch_bytes;

class FaultyCluster {
 public:
  using Tune = std::function<void(NodeConfig&)>;
  using Client = std::function<Task<void>(Host&)>;

  // Creates `founders` nodes, and starts the first `started` of them. If `started` is 0, all start.
  explicit FaultyCluster(sim::Run& run, std::uint64_t founders = 3, Tune tune = {},
                         std::uint64_t started = 0);

  sim::World& world() const { return notes.run.world(); }
  Machine& machine(NodeId id) { return machines_.at(id); }
  Host* host(NodeId id) const { return nodes_.find(id); }
  patina::cluster::Node* node(NodeId id) const;         // null unless it runs
  std::vector<NodeId> members() const;                  // neither refused nor leaving
  NodeId leader(patina::cluster::GroupId group) const;  // REQUIRES: the cluster has settled
  patina::mvcc::Timestamp safepoint() const;            // the latest that any node has

  void run_for(sim::Duration time);
  void run_until(const std::string& what, const std::function<bool()>& is_so,
                 sim::Duration limit = 60s);
  void settle();
  void finish(NodeId id, const Client& task);
  void split(const std::string& key);

  NodeId join();
  void lose(NodeId id);  // a crash; the invariants count the node as dead until restart()
  void retire(NodeId id) { machine(id).is_leaving = true; }
  void restart(NodeId id, std::function<void(Directory&)> change = {});

  Notes notes;
  Client client;                           // runs on a node each time that the node starts
  std::optional<sim::Time> calm_since{0};  // when the last fault ended; empty during faults
  bool replaces_refused = true;
  bool tends_failures = true;  // false: a node that has stopped stays as it is
  std::uint64_t repairs = 0, refusals = 0;

 private:
  std::unique_ptr<Host> start(Surroundings& around, Executor& executor);
  void tend(NodeId id);
  void on_failure(NodeId id, const Host& failed);
  void remove_leaving(NodeId through);
  bool is_whole() const;
  std::string describe() const;

  const std::uint64_t founders_;
  const Tune tune_;
  std::map<NodeId, Machine> machines_;
  RedundancyWatch redundancy_;
  Nodes<Host> nodes_;
};

}  // namespace testkit::cluster
