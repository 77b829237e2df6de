// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "walk_node.hpp"

#include <algorithm>

#include "node.hpp"
#include "payloads.hpp"

namespace testkit::store {

namespace {

// How long a design may wait to fill a batch. A longer wait would miss the latency budget.
constexpr sim::Time::rep batch_wait_us_max = 15'000;
// One time_out step advances the clock by at most this much. A longer timeout needs several steps.
constexpr sim::Time::rep timeout_us_max = 5'000'000;
constexpr std::uint64_t silent_ticks_max = 10'000;
constexpr std::uint64_t silent_ticks_per_event = 64;

}  // namespace

WalkNode::WalkNode(sim::Process& process, sim::World& world, WalkNetwork& network,
                   std::uint32_t nodes, std::uint32_t clients)
    : process_(process),
      world_(world),
      network_(network),
      nodes_(nodes),
      node_(make_store_node(*this, nodes, clients)) {}

// A Server's destructor may call its Host after the walk has been destroyed. is_ending_ makes
// send() ignore such calls.
WalkNode::~WalkNode() {
  is_ending_ = true;
  node_.reset();
}

void WalkNode::start() { node_->start(); }

void WalkNode::timer(sim::TimerTag tag) { node_->timer(tag); }

void WalkNode::receive(sim::ActorId from, const sim::PayloadPtr& payload) {
  const std::size_t timers = timers_.size();
  has_sent_ = false;
  node_->receive(from, payload);
  if (!has_sent_ || timers_.size() > timers) may_have_work_ = true;
}

bool WalkNode::may_be_batching() const {
  return may_have_work_ && has_timers() && timers_.back().due_us <= now_us_ + batch_wait_us_max;
}

std::optional<WalkMessage> WalkNode::take_message_to_itself() {
  if (to_itself_.empty()) return std::nullopt;
  WalkMessage first = std::move(to_itself_.front());
  to_itself_.pop_front();
  return first;
}

std::uint64_t WalkNode::tick() { return fire_until_send(now_us_ + batch_wait_us_max); }

// Fires timers until the node sends a message that is not a repeated heartbeat, and skips at most
// `heartbeats` of those. The skipping is needed for designs in which every node sends heartbeats:
// such a node sends many heartbeats before it suspects that another node has failed.
std::uint64_t WalkNode::time_out(std::uint32_t heartbeats) {
  const sim::Time::rep end_us = now_us_ + timeout_us_max;
  const std::uint64_t syncs = world_.syncs(id());
  if (heartbeats > 0) heartbeats_.emplace();
  std::uint64_t effort = fire_until_send(end_us);
  const std::uint64_t events = world_.events();
  for (; heartbeats > 0 && has_timers() && now_us_ < end_us; --heartbeats) {
    if (world_.syncs(id()) != syncs || world_.events() != events) break;
    effort += 1 + fire_until_send(end_us);
  }
  has_acted_after_heartbeats_ = world_.events() != events;
  heartbeats_.reset();
  return effort;
}

std::uint64_t WalkNode::fire_until_send(sim::Time::rep end_us) {
  has_sent_ = may_have_work_ = false;
  std::uint64_t ticks = 0;
  do {
    const Timer next = timers_.back();
    timers_.pop_back();
    now_us_ = next.due_us;
    timer(next.tag);
  } while (!has_sent_ && ++ticks < silent_ticks_max && has_timers() &&
           timers_.back().due_us <= end_us);
  return ticks / silent_ticks_per_event;
}

void WalkNode::fire_early(std::uint32_t nth) {
  const auto early = timers_.begin() + nth % std::ssize(timers_);
  const sim::TimerTag tag = early->tag;
  timers_.erase(early);
  timer(tag);
}

// Guesses whether a message is a repeated heartbeat: that is assumed if this step has already sent
// the same receiver a message of the same length, not counting digits. A wrong guess is harmless,
// because it only drops a message, which any network may do.
bool WalkNode::is_repeated_heartbeat(sim::ActorId to, const sim::Payload& payload) {
  if (!heartbeats_ || to == id() || to > nodes_) return false;
  const auto is_text = [](char byte) { return byte < '0' || byte > '9'; };
  const auto length = std::ranges::count_if(static_cast<const PeerPayload&>(payload).data, is_text);
  return !heartbeats_->emplace(to, length).second;
}

void WalkNode::send(sim::ActorId to, sim::PayloadPtr payload) {
  if (is_ending_ || !world_.is_up(id())) return;  // nothing leaves a node that has crashed
  has_sent_ = true;
  if (is_repeated_heartbeat(to, *payload)) return;
  const WalkMessage& message = network_.send(id(), to, std::move(payload));
  if (to == id()) to_itself_.push_back(message);
}

sim::TimerId WalkNode::set_timer(sim::Duration after, sim::TimerTag tag) {
  const Timer added{now_us_ + after.count(), tag};
  timers_.push_back(added);
  for (std::size_t i = timers_.size() - 1; i > 0 && timers_[i - 1].due_us <= added.due_us; --i)
    std::swap(timers_[i - 1], timers_[i]);
  return 0;
}

}  // namespace testkit::store
