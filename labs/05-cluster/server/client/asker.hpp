// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Asker: asks the nodes of the cluster until one can answer, and learns from those that can't (5e).
//
// Interface:
//   Asker asker(calls, driver, nodes, patience)
//   asker.map()                                 where regions are, as far as it knows
//   co_await asker.ask_map(question, deadline)  an answer of the map group's leader
//   co_await asker.look_up(wanted, deadline, attempt)               learns where a region is
//   co_await asker.ask_region(route, question, deadline, attempt)   an answer. Without one, the map
//                                               has learned something: ask again with a new route
//   co_await asker.ask_replica(node, question, deadline, attempt)   the answer of this one node; or
//                                               nothing, and then the leader has to be asked (5j)
//   asker.health()                              which nodes are down; requests avoid them
//   asker.is_idle_for(time)                     no call has been under way for so long
//   Attempt                                     how far a request has come, over all its questions
// Thread rule: the executor's thread.
#pragma once

#include <patina/async/driver.hpp>
#include <patina/cluster/codec.hpp>
#include <patina/cluster/questions.hpp>
#include <patina/mvcc/service.hpp>
#include <patina/task.hpp>
#include <server/client/node_health.hpp>

#include <algorithm>
#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace patina::cluster {

class Calls;
class RegionMap;

struct Patience {
  std::chrono::milliseconds request{10'000};  // until a client hears Unreachable
  std::chrono::milliseconds attempt{1'000};   // until another node is asked
  std::chrono::milliseconds pause{20};  // after a trouble without news; doubles up to 16 times
  // The node detects stopped peers and works around them (raftstore/failover.hpp). The program
  // switches this on. The tests of the tasks leave recovery to the learner's rules.
  bool fails_over_fast = false;
};

struct Attempt {
  int pauses = 0;
  int nodes_asked = 0;
  bool needs_leader = false;                  // another replica could not answer
  std::string what = "no node has answered";  // the last thing that went wrong
  bool is_final = false;                      // and asking again would not help
  int polls = 0;  // short pauses, in which it has waited for a new leader
};

// If a Scan has met only deleted keys so far, the rest of its range (raftstore/scan_steps.hpp).
const KeyRange* unread_keys(const Reply& reply);

class Asker {
 public:
  using Lost = mvcc::Unreachable;

  Asker(Calls& calls, Driver& driver, std::vector<NodeId> nodes, Patience patience);
  ~Asker();

  RegionMap& map() { return *map_; }
  const RegionMap& map() const { return *map_; }
  void set_nodes(std::vector<NodeId> nodes);  // when one has joined or left
  const std::vector<NodeId>& nodes() const { return nodes_; }
  NodeHealth& health() { return health_; }
  void call_only(std::function<bool(NodeId)> is_allowed) { is_allowed_ = std::move(is_allowed); }
  bool may_call(NodeId node) const { return !is_allowed_ || is_allowed_(node); }
  bool is_idle_for(Time::duration time) const;
  bool is_before(Time deadline) const;
  Time deadline() const;  // of a request that begins

  Task<Result<Reply, Lost>> ask_map(Question question, Time deadline);

  // Learns where a region is.
  Task<void> look_up(FindRegion wanted, Time deadline, Attempt& attempt);

  // Nothing: the map knows more now, ask by it again.
  Task<std::optional<Reply>> ask_region(const Route& route, Question question, Time deadline,
                                        Attempt& attempt);

  Task<std::optional<Reply>> ask_replica(NodeId node, Question question, Time deadline,
                                         Attempt& attempt);

  // One RPC. Nothing: no answer came.
  Task<std::optional<Reply>> ask_node(NodeId node, const Question& question, Time deadline,
                                      Attempt& attempt);

 private:
  bool is_hurried(const Attempt& attempt) const;
  bool avoids(NodeId node, const Attempt& attempt) const;
  Task<void> pause(Attempt& attempt, bool is_overloaded = false);
  NodeId choose(NodeId leader, Attempt& attempt);
  Time end_of_attempt(Time deadline) const;

  Calls& calls_;
  Driver& driver_;
  std::vector<NodeId> nodes_;
  Patience patience_;
  std::unique_ptr<RegionMap> map_;
  NodeId map_leader_ = raft::no_node;
  NodeHealth health_;
  std::function<bool(NodeId)> is_allowed_;
  Time busy_until_{};
};

}  // namespace patina::cluster
