// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "walk.hpp"

namespace testkit::store {

namespace {

constexpr std::uint64_t restart_effort = 20;
constexpr int own_messages_per_step_max = 100;
// If a design answers each batch with another batch, duplicated messages make its traffic grow
// exponentially. So once this many bytes are delivered, all messages between nodes are dropped.
constexpr std::size_t delivered_bytes_max = std::size_t{16} << 20;

class WalkClient final : public sim::Actor {
 public:
  explicit WalkClient(WalkClients& all) : all_(all) {}

  void receive(sim::ActorId from, const sim::PayloadPtr& payload) override {
    all_.receive(from, static_cast<const ClientPayload&>(*payload));
  }
  void timer(sim::TimerTag) override {}

 private:
  WalkClients& all_;
};

}  // namespace

Walk::Walk(sim::Run& run, std::uint32_t nodes)
    : world_(run.world()),
      nodes_(nodes),
      network_(world_),
      clients_(run, network_, nodes),
      starts_(nodes + 1) {
  const auto make_node = [this](sim::Process& process) {
    ++starts_[process.id()];
    return std::make_unique<WalkNode>(process, world_, network_, nodes_, WalkClients::count);
  };
  const auto make_client = [this](sim::Process&) { return std::make_unique<WalkClient>(clients_); };
  for (std::uint32_t i = 1; i <= nodes; ++i) world_.add("n" + std::to_string(i), make_node);
  // Clients stay down until their first request, so that a report lists only those that were used.
  for (std::uint32_t i = 1; i <= WalkClients::count; ++i)
    world_.crash(world_.add("c" + std::to_string(i), make_client));
  world_.run_for({});
  for (sim::ActorId id = 1; id <= nodes; ++id) settle(id);
}

WalkNode& Walk::node(sim::ActorId id) const { return static_cast<WalkNode&>(*world_.actor(id)); }

std::uint64_t Walk::effort() const { return world_.events() + further_effort_; }

void Walk::take(const WalkStep& step) {
  if (!is_possible(step) || !world_.takes(WalkStep::stream, step.encode())) return;
  network_.begin_step(step.number);
  bring_up(step.actor);
  perform(step);
  if (step.actor <= nodes_) settle(step.actor);
}

bool Walk::is_possible(const WalkStep& step) const {
  using enum WalkStep::Kind;
  const bool is_node = step.actor >= 1 && step.actor <= nodes_;
  switch (step.kind) {
    case deliver: {
      const WalkMessage* const message = network_.find(step);
      if (message == nullptr || message->from == message->to) return false;
      if (is_node && message->from <= nodes_) return delivered_bytes_ < delivered_bytes_max;
      return !static_cast<const ClientPayload&>(*message->payload).has_arrived;
    }
    case tick:
    case time_out:
    case fire_early:
      return is_node && node(step.actor).has_timers();
    case crash:
    case crash_at_sync:
      return is_node;
    default:
      return clients_.allows(step);
  }
}

void Walk::perform(const WalkStep& step) {
  using enum WalkStep::Kind;
  switch (step.kind) {
    case deliver:
      return deliver_message(*network_.find(step));
    case tick:
    case time_out:
    case fire_early:
      return fire_timers(step);
    case crash:
      return world_.crash(step.actor);
    case crash_at_sync:
      return world_.crash_at_sync(step.actor, step.nth);
    default:
      return clients_.ask(step);
  }
}

void Walk::deliver_message(const WalkMessage& message) {
  if (message.from <= nodes_ && message.to <= nodes_)
    delivered_bytes_ += static_cast<const PeerPayload&>(*message.payload).data.size();
  network_.deliver(message);
}

void Walk::fire_timers(const WalkStep& step) {
  using enum WalkStep::Kind;
  const std::string_view text = step.kind == fire_early ? "early" : "";
  world_.perform({.kind = sim::EventKind::timer, .actor = step.actor, .text = text}, [&] {
    WalkNode& own = node(step.actor);
    if (step.kind == fire_early) return own.fire_early(step.nth);
    further_effort_ += step.kind == tick ? own.tick() : own.time_out(step.nth);
  });
}

void Walk::bring_up(sim::ActorId id) {
  while (!world_.is_up(id)) {  // it may crash again while it recovers
    world_.restart(id);
    world_.run_for({});
    if (id <= nodes_) further_effort_ += restart_effort;
  }
}

// Restarts the node if it has crashed, and delivers the messages that it has sent to itself. These
// do not cross the network, so they arrive exactly once and in order.
void Walk::settle(sim::ActorId id) {
  for (int delivered = 0;; ++delivered) {
    bring_up(id);
    if (delivered == own_messages_per_step_max) return;
    std::optional<WalkMessage> message = node(id).take_message_to_itself();
    if (!message) return;
    network_.deliver(std::move(*message));
  }
}

}  // namespace testkit::store
