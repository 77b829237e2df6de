// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Relay: one cluster of the finale. It gives its nodes their ticks, and carries their messages.
//
// Interface:
//   Relay relay(names, tick)       node i + 1 is called names[i]; all nodes are down at first
//   relay.start(id), stop(id)      restart the node; mark it as down
//   relay.advance(now)             queues the ticks and messages that are due as the nodes' inputs
//   relay.take_inputs(id)          returns a node's inputs as lines for labs/03-raft/apps/room-node
//   relay.hear(id, reports, now)   takes one report for each input that was taken. If a report is
//                                  malformed or breaks a rule, the node is stopped, and that
//                                  report's messages are dropped
//   relay.hold(id, true)           stops the node on the host's request, until hold(id, false)
//   relay.cut(minority)            cuts these nodes off; an empty set heals the partition
//   relay.choose_minority()        picks a minority that includes the leader, unless the other side
//                                  would then lack a quorum
//   relay.view(now)                returns the JSON for pages/cluster.js. It names no broken rule,
//                                  because that is private to the guest
//
// A node that runs the reference gets slower ticks while a guest's node can reach it, so that the
// guests win the elections. Raft stays safe whatever the speed of the nodes' clocks.
// Thread rule: one thread.
#pragma once

#include <grader/workshop/referee.hpp>

#include <chrono>
#include <deque>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace grader::workshop {

class Relay {
 public:
  Relay(const std::vector<std::string>& names, std::chrono::milliseconds tick);

  void start(int id);
  void stop(int id);
  [[nodiscard]] bool is_up(int id) const { return seats_.at(index(id)).is_up; }
  void advance(Clock::time_point now);
  std::vector<std::string> take_inputs(int id);
  std::optional<BrokenRule> hear(int id, const Json& reports, Clock::time_point now);
  void mark_as_reference(int id) { seats_.at(index(id)).is_reference = true; }
  void hold(int id, bool is_held);
  [[nodiscard]] bool is_held(int id) const { return seats_.at(index(id)).is_held; }
  [[nodiscard]] std::set<int> choose_minority() const;
  void cut(const std::set<int>& minority) { minority_ = minority; }
  [[nodiscard]] int size() const { return static_cast<int>(seats_.size()); }
  [[nodiscard]] Json view(Clock::time_point now) const;

 private:
  static constexpr std::size_t inputs_max = 64;  // a node with more waiting inputs is stopped
  // The factor by which a reference node's ticks are slowed. It makes the shortest slow election
  // timeout longer than the longest normal one.
  static constexpr int slowdown = 3;

  struct Seat {
    std::string name;
    NodeReferee referee;
    NodeReport state = {};
    std::vector<NodeInput> waiting = {}, taken = {};
    Clock::time_point next_tick = {}, heard = {};
    bool is_up = false, is_held = false, is_reference = false;
  };
  struct Flight {
    RaftMessage message;
    Clock::time_point arrives;
  };

  static std::size_t index(int id) { return static_cast<std::size_t>(id - 1); }
  [[nodiscard]] bool yields_to_guest(int id) const;
  [[nodiscard]] bool is_cut(int from, int to) const;
  std::optional<BrokenRule> hear_one(int id, const NodeInput& input, const Json& json,
                                     Clock::time_point now);

  std::vector<Seat> seats_;
  std::deque<Flight> flights_;  // messages in flight, in the order of their arrival
  std::set<int> minority_;
  std::chrono::milliseconds tick_, delay_;  // messages are delayed, so that people can watch them
};

}  // namespace grader::workshop
