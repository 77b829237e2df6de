// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// WalkNode: a node in a walk (walk.hpp). It sits between the node of node.hpp and its simulated
// process. It passes disk accesses on to the simulator, sends messages through the walk's network,
// and holds back timers until a step fires them.
//
// The node's clock serves only to order its own timers. It advances only in steps that fire them.
// Thread rule: one thread. A WalkNode lives from a start to the next crash.
#pragma once

#include <deque>
#include <set>

#include "walk_network.hpp"

namespace testkit::store {

class WalkNode final : public sim::Actor, private sim::Process {
 public:
  WalkNode(sim::Process& process, sim::World& world, WalkNetwork& network, std::uint32_t nodes,
           std::uint32_t clients);
  ~WalkNode() override;

  void start() override;
  void receive(sim::ActorId from, const sim::PayloadPtr& payload) override;
  void timer(sim::TimerTag tag) override;

  // These perform the steps of the same names in walk_step.hpp. tick() and time_out() return their
  // cost, in units of about one event.
  // REQUIRES: has_timers().
  std::uint64_t tick();
  std::uint64_t time_out(std::uint32_t heartbeats);
  void fire_early(std::uint32_t nth);

  bool has_timers() const { return !timers_.empty(); }
  // Returns true iff the node seems to be waiting for a short timer before it handles its last
  // input.
  bool may_be_batching() const;
  bool has_acted_after_heartbeats() const { return has_acted_after_heartbeats_; }
  std::optional<WalkMessage> take_message_to_itself();

 private:
  struct Timer {
    sim::Time::rep due_us = 0;
    sim::TimerTag tag = 0;
  };

  sim::ActorId id() const override { return process_.id(); }
  sim::Time now() const override { return sim::Time(now_us_); }
  void send(sim::ActorId to, sim::PayloadPtr payload) override;
  sim::TimerId set_timer(sim::Duration after, sim::TimerTag tag) override;
  void cancel_timer(sim::TimerId) override {}  // the Host interface cannot cancel timers
  patina::storage::Directory& files() override { return process_.files(); }
  patina::base::Random& random() override { return process_.random(); }
  void note(std::string text) override { process_.note(std::move(text)); }

  std::uint64_t fire_until_send(sim::Time::rep end_us);
  bool is_repeated_heartbeat(sim::ActorId to, const sim::Payload& payload);

  sim::Process& process_;
  sim::World& world_;
  WalkNetwork& network_;
  const std::uint32_t nodes_;
  sim::Time::rep now_us_ = 0;
  std::vector<Timer> timers_;  // sorted; the timer that is due next is at the back
  std::deque<WalkMessage> to_itself_;
  bool is_ending_ = false;
  bool has_sent_ = false;
  bool may_have_work_ = false;
  bool has_acted_after_heartbeats_ = false;
  // Set only during a time_out() that skips heartbeats. It holds the receiver and the length of
  // each message sent so far.
  std::optional<std::set<std::pair<sim::ActorId, std::size_t>>> heartbeats_;
  std::unique_ptr<sim::Actor> node_;
};

}  // namespace testkit::store
