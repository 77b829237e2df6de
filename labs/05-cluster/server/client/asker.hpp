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
//   Attempt                                     how far a request has come, over all its questions
// Thread rule: the executor's thread.
#pragma once

#include <patina/cluster/calls.hpp>
#include <patina/cluster/codec.hpp>
#include <patina/cluster/questions.hpp>
#include <patina/cluster/region_errors.hpp>
#include <patina/cluster/region_map.hpp>
#include <patina/mvcc/service.hpp>
#include <patina/task.hpp>
#include <patina/timer.hpp>

#include <algorithm>
#include <chrono>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace patina::cluster {

struct Patience {
  std::chrono::milliseconds request{10'000};  // until a client hears Unreachable
  std::chrono::milliseconds attempt{1'000};   // until another node is asked
  std::chrono::milliseconds pause{20};  // after a trouble without news; doubles up to 16 times
};

struct Attempt {
  int pauses = 0;
  int nodes_asked = 0;
  bool needs_leader = false;                  // another replica could not answer
  std::string what = "no node has answered";  // the last thing that went wrong
};

class Asker {
 public:
  using Lost = mvcc::Unreachable;

  Asker(Calls& calls, Driver& driver, std::vector<NodeId> nodes, Patience patience)
      : calls_(calls), driver_(driver), nodes_(std::move(nodes)), patience_(patience) {}

  RegionMap& map() { return map_; }
  const RegionMap& map() const { return map_; }
  bool is_before(Time deadline) const { return driver_.now() < deadline; }
  Time deadline() const { return driver_.now() + patience_.request; }  // of a request that begins

  Task<Result<Reply, Lost>> ask_map(Question question, Time deadline) {
    Attempt attempt;
    while (driver_.now() < deadline) {
      const NodeId node = map_leader_ != raft::no_node ? map_leader_ : someone(attempt);
      std::optional<Reply> reply = co_await ask_node(node, question, deadline, attempt);
      const Trouble* const trouble = reply ? std::get_if<Trouble>(&*reply) : nullptr;
      if (reply && trouble == nullptr) {
        map_leader_ = node;
        co_return std::move(*reply);
      }
      const bool is_news =
          trouble != nullptr && trouble->leader != raft::no_node && trouble->leader != node;
      const bool is_patient = trouble != nullptr && trouble->kind == Trouble::Kind::not_ready;
      if (!is_patient) map_leader_ = is_news ? trouble->leader : raft::no_node;
      if (!is_news) co_await pause(attempt);
    }
    co_return unexpected(Lost{attempt.what});
  }

  // Learns where a region is.
  Task<void> look_up(FindRegion wanted, Time deadline, Attempt& attempt) {
    Result<Reply, Lost> reply = co_await ask_map(std::move(wanted), deadline);
    if (!reply.has_value()) {
      attempt.what = reply.error().why;
      co_return;
    }
    const auto* const route = std::get_if<Route>(&reply.value());
    if (route == nullptr || !map_.report(*route)) co_await pause(attempt);
  }

  // Nothing: the map knows more now, ask by it again.
  Task<std::optional<Reply>> ask_region(const Route& route, Question question, Time deadline,
                                        Attempt& attempt) {
    const NodeId node = route.leader != raft::no_node ? route.leader : someone(attempt);
    std::optional<Reply> reply = co_await ask_node(node, question, deadline, attempt);
    if (!reply) {
      map_.forget(route.region.group);
      map_.report({route.region, raft::no_node});
      co_return std::nullopt;
    }
    const auto* const trouble = std::get_if<Trouble>(&*reply);
    if (trouble == nullptr) {
      if (route.leader != node) map_.report({route.region, node});
      co_return reply;
    }
    const Next next = react(*trouble, route, map_);
    if (next == Next::give_up) co_return reply;
    if (next == Next::pause) co_await pause(attempt);
    co_return std::nullopt;
  }

  Task<std::optional<Reply>> ask_replica(NodeId node, Question question, Time deadline,
                                         Attempt& attempt) {
    std::optional<Reply> reply = co_await ask_node(node, question, deadline, attempt);
    if (reply && std::holds_alternative<Trouble>(*reply)) reply.reset();
    co_return reply;
  }

 private:
  Task<void> pause(Attempt& attempt) {
    const int doublings = std::min(attempt.pauses++, 4);
    co_await sleep_for(patience_.pause * (1 << doublings));
  }

  NodeId someone(Attempt& attempt) {
    return nodes_[static_cast<std::size_t>(attempt.nodes_asked++) % nodes_.size()];
  }

  Time end_of_attempt(Time deadline) const {
    return std::min(deadline, driver_.now() + patience_.attempt);
  }

  Task<std::optional<Reply>> ask_node(NodeId node, const Question& question, Time deadline,
                                      Attempt& attempt) {
    const Time end = end_of_attempt(deadline);
    std::string bytes = to_bytes(question);
    Result<std::string, CallError> answer = co_await calls_.call(node, std::move(bytes), end);
    if (!answer.has_value()) {
      attempt.what = "node " + raft::to_string(node) + " does not answer";
      co_return std::nullopt;
    }
    std::optional<Reply> reply = from_bytes<Reply>(answer.value());
    if (!reply) attempt.what = "node " + raft::to_string(node) + " speaks another protocol";
    if (reply)
      if (const auto* trouble = std::get_if<Trouble>(&*reply))
        attempt.what =
            "node " + raft::to_string(node) + ": " +
            (trouble->what.empty() ? std::string(name_of(trouble->kind)) : trouble->what);
    co_return reply;
  }

  Calls& calls_;
  Driver& driver_;
  std::vector<NodeId> nodes_;
  Patience patience_;
  RegionMap map_;
  NodeId map_leader_ = raft::no_node;
};

}  // namespace patina::cluster
