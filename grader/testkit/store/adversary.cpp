// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "adversary.hpp"

#include <utility>

namespace testkit::store {

Adversary::Adversary(Walk& walk, const patina::base::Random& random, bool has_cas)
    : walk_(walk),
      dice_(random),
      weights_(draw_weights(dice_, has_cas)),
      workload_(walk, dice_, weights_),
      traffic_(walk, dice_, weights_) {}

void Adversary::play() {
  while (walk_.effort() < weights_.effort && steps_ < weights_.effort)
    play_phase(draw_phase(dice_, weights_, walk_.nodes(), phase_, traffic_.has_stalled()));
  play_phase(draw_last_phase(dice_, walk_.nodes(), phase_));
  audit();
}

void Adversary::play_phase(const WalkPhase& phase) {
  const sim::ActorId former_replier = last_replier_;
  phase_ = phase;
  begin_phase();
  const auto is_over = [this] {
    return progress_.cut_at != 0 || progress_.replies >= phase_.replies ||
           progress_.timeouts > phase_.timeouts_max || walk_.effort() > 2 * weights_.effort;
  };
  for (std::uint32_t step = 0; step < phase_.steps_max && !is_over(); ++step) {
    disturb();
    const bool is_never_silent = steps_ > progress_.urged_at + 15 * walk_.nodes();
    if (!is_over() && (is_never_silent || !advance())) urge();
  }
  if (progress_.cut_at != 0 && phase_.ends_in_stall) return stall(progress_.cut_at);
  if (progress_.cut_at != 0) return cut_off(progress_.cut_at);
  if (progress_.replies > 0) after_reply(former_replier);
}

void Adversary::begin_phase() {
  const bool follows_reply = progress_.replies > 0;
  progress_ = {};
  progress_.client = workload_.any_client();
  progress_.urged_at = steps_;
  progress_.is_request_next = dice_.percent(odds::request_first);
  traffic_.hold_all();
  traffic_.connect(phase_.group);
  if (dice_.percent(weights_.backlog)) traffic_.release_backlog();
  for (sim::ActorId node = 1; node <= walk_.nodes(); ++node) {
    if (!phase_.group[node]) continue;
    if (dice_.percent(weights_.crash_at_sync)) take({Kind::crash_at_sync, node, dice_.one_to(3)});
    if (dice_.percent(weights_.crash)) take({Kind::crash, node});
  }
  if (dice_.percent(follows_reply ? odds::resume_after_reply : odds::resume_early))
    resume(phase_.group);
}

// Interrupts the node's round by holding back the messages that it sent, or all answers to them.
void Adversary::stall(sim::ActorId node) {
  favour(node);
  phase_.rival = node;
  if (phase_.goal != WalkGoal::answer) return traffic_.stall_links_from(node);
  traffic_.stall_links_to(node);
  for (std::uint32_t step = 0; step < 2 * walk_.nodes() && advance(); ++step)
    traffic_.stall_links_to(node);
  if (dice_.percent(odds::crash_after_stalled_answer))
    take({Kind::crash, dice_.other_member_of(phase_.group, node)});
}

void Adversary::resume(NodeSet receivers) {
  for (const std::size_t message : traffic_.resume(receivers)) deliver(message);
}

// Isolates the node in a minority, where it leaves unfinished work that few nodes know of.
void Adversary::cut_off(sim::ActorId node) {
  favour(node);
  if (dice_.percent(odds::late_cut)) {
    for (std::uint32_t steps = dice_.one_to(walk_.nodes()); steps > 0; --steps) advance();
  }
  NodeSet minority;
  minority.set(node);
  if (walk_.nodes() > 3 && dice_.percent(odds::cut_off_two))
    minority.set(dice_.other_member_of(phase_.group, node));
  traffic_.connect(minority);
  std::uint32_t writes = dice_.one_of({0, 0, 0, 1, 4});
  if (phase_.goal == WalkGoal::broadcast) writes = dice_.one_of({0, 0, 1, 1, 4});
  for (; writes > 0; --writes) ask_at_once(workload_.request(workload_.any_client(), node, true));
  drain();
  if (dice_.percent(odds::resume_at_cut)) resume(minority);
  if (dice_.percent(weights_.echo)) echo(node);
  // After a reply, leave the minority out, to see whether the other nodes contradict that reply.
  if (progress_.replies > 0 || dice_.percent(odds::exclude_minority)) phase_.shunned = minority;
  if (phase_.rival == 0 || dice_.percent(odds::replace_rival)) phase_.rival = node;
}

void Adversary::after_reply(sim::ActorId former_replier) {
  if (dice_.percent(traffic_.has_stalled() ? odds::exclude_replier_for_stalled
                                           : odds::exclude_replier))
    phase_.shunned.set(last_replier_);
  if (former_replier != 0 && former_replier != last_replier_ &&
      dice_.percent(odds::ask_former_replier)) {
    ask_at_once(workload_.request(workload_.any_client(), former_replier));
    if (dice_.percent(weights_.echo)) echo(former_replier);
  }
  if (dice_.percent(weights_.echo / 2)) echo(dice_.member_of(phase_.group));
}

void Adversary::audit() {
  for (const WalkStep& get : workload_.audit(phase_.favourite)) take(get);
  drain();
  take({Kind::time_out, phase_.favourite});
  drain();
}

void Adversary::disturb() {
  if (traffic_.has_ready() && dice_.percent(weights_.hurry)) urge();
  if (dice_.percent(weights_.old_message))
    deliver(dice_.percent(odds::old_message_was_held)
                ? traffic_.any_held()
                : traffic_.any_old(dice_.member_of(phase_.group)));
  if (dice_.percent(weights_.stray_crash)) take({Kind::crash, dice_.member_of(phase_.group)});
  if (dice_.percent(weights_.stray_timer)) {
    const sim::ActorId node = dice_.one_to(walk_.nodes());
    take(dice_.percent(odds::timer_overtakes) ? WalkStep{Kind::fire_early, node, dice_.below(8)}
                                              : WalkStep{Kind::time_out, node});
  }
  if (dice_.percent(weights_.stray_request)) {
    const sim::ActorId node = dice_.percent(odds::stray_request_to_favourite)
                                  ? phase_.favourite
                                  : dice_.one_to(walk_.nodes());
    take(workload_.request(workload_.any_client(), node));
  }
}

bool Adversary::advance() {
  if (traffic_.has_ready()) {
    deliver(traffic_.next_ready());
    return true;
  }
  const sim::ActorId first = dice_.below(walk_.nodes());
  for (std::uint32_t i = 0; i < walk_.nodes(); ++i) {
    const sim::ActorId node = (first + i) % walk_.nodes() + 1;
    if (!phase_.group[node] || !walk_.node(node).may_be_batching()) continue;
    take({Kind::tick, node});
    return true;
  }
  return false;
}

void Adversary::drain() {
  for (std::uint32_t step = 0; step < 20 * walk_.nodes(); ++step)
    if (!advance()) return;
}

void Adversary::urge() {
  progress_.urged_at = steps_;
  const bool is_request = std::exchange(progress_.is_request_next, !progress_.is_request_next);
  if (!is_request || !phase_.has_requests) return time_out();
  progress_.told.reset();
  progress_.follows_timeout = false;
  take(workload_.request(progress_.client, phase_.favourite, phase_.goal != WalkGoal::replies));
}

void Adversary::time_out() {
  if (++progress_.timeouts > phase_.timeouts_max) return;
  // Try another favourite: this one's log may be too old to win, or its peers may need timeouts.
  if (progress_.timeouts_of_favourite >= 3 ||
      (progress_.is_ignored && dice_.percent(odds::replace_ignored_favourite)))
    favour(dice_.other_member_of(phase_.group, phase_.favourite));
  const sim::ActorId node = phase_.favourite;
  const bool may_be_patient =
      progress_.timeouts > 4 || (has_needed_heartbeats_ && node != last_replier_);
  const bool skips_heartbeats = std::exchange(progress_.follows_absent, false) ||
                                (may_be_patient && dice_.percent(odds::skip_heartbeats));
  ++progress_.timeouts_of_favourite;
  progress_.is_ignored = true;
  progress_.follows_timeout = true;
  take({Kind::time_out, node, skips_heartbeats ? 250U : 0U});
  if (walk_.node(node).has_acted_after_heartbeats()) has_needed_heartbeats_ = true;
  if (dice_.percent(weights_.echo / 5)) echo(node);
}

void Adversary::favour(sim::ActorId node) {
  phase_.favourite = node;
  progress_.timeouts_of_favourite = 0;
  progress_.is_ignored = false;
}

void Adversary::ask_at_once(const WalkStep& request) {
  take(request);
  deliver(walk_.messages().size() - 1);
}

void Adversary::deliver(std::optional<std::size_t> message) {
  if (!message) return;
  const WalkStep delivery = walk_.messages()[*message].delivery;
  const bool is_request = walk_.messages()[*message].from > walk_.nodes();
  take(delivery);
  if (is_request && walk_.node(delivery.actor).may_be_batching() &&
      dice_.percent(odds::flush_batch))
    take({Kind::tick, delivery.actor});
}

// Redelivers recent messages (an echo). A buggy node may take an old answer for a new one.
void Adversary::echo(sim::ActorId node) {
  is_echoing_ = true;
  for (const std::size_t message : traffic_.recent(node)) deliver(message);
  is_echoing_ = false;
}

void Adversary::take(WalkStep step) {
  step.number = ++steps_;
  walk_.take(step);
  const NodeSet receivers = unobserved_receivers(step.actor);
  const bool is_broadcast = receivers.count() > 1 && (receivers & ~phase_.group).any();
  if (is_broadcast && step.kind != Kind::time_out) maybe_change_quorum(step.actor, receivers);
  while (observed_ < walk_.messages().size()) observe(observed_++, step.kind);
  if (receivers.any() && step.kind != Kind::crash && dice_.percent(weights_.crash_after_send))
    take({Kind::crash, step.actor});
}

NodeSet Adversary::unobserved_receivers(sim::ActorId sender) const {
  NodeSet peers;
  if (sender > walk_.nodes()) return peers;
  for (std::size_t index = observed_; index < walk_.messages().size(); ++index) {
    const sim::ActorId to = walk_.messages()[index].to;
    if (to != sender && to <= walk_.nodes()) peers.set(to);
  }
  return peers;
}

// May swap an outside node into the group, so that it gets the sender's current round of messages
// without having seen the previous round. This is done only while links are stalled. At other
// times, a newly joined node would repair an inconsistency before any client could see it.
void Adversary::maybe_change_quorum(sim::ActorId sender, NodeSet receivers) {
  if (!traffic_.has_stalled() || !phase_.group[sender] || progress_.cut_at != 0) return;
  if (!dice_.percent(weights_.new_quorum)) return;
  favour(sender);
  const sim::ActorId leaver = dice_.other_member_of(phase_.group, sender);
  phase_.group.set(dice_.member_of(receivers & ~phase_.group));
  phase_.group.reset(leaver);
  traffic_.connect(phase_.group);
}

void Adversary::observe(std::size_t index, Kind cause) {
  const WalkMessage& message = walk_.messages()[index];
  if (message.to > walk_.nodes()) return observe_answer(index);
  if (message.from > walk_.nodes()) return traffic_.add(index);
  // Ignore self-addressed messages, and answers to redelivered messages, which are mostly refusals.
  if (message.from == message.to || is_echoing_) return;
  traffic_.add(index);
  if (!phase_.group[message.from]) return;
  if (message.to == phase_.favourite) progress_.is_ignored = false;
  if (reaches_goal(message, cause))
    progress_.cut_at = phase_.goal == WalkGoal::answer ? message.to : message.from;
}

bool Adversary::reaches_goal(const WalkMessage& message, Kind cause) {
  if (phase_.goal == WalkGoal::replies) return false;
  if (phase_.goal == WalkGoal::answer) {
    if (cause == Kind::time_out || message.to != phase_.favourite) return false;
    return dice_.percent(progress_.follows_timeout ? odds::stall_after_timeout
                                                   : odds::stall_at_this_answer);
  }
  if (phase_.goal == WalkGoal::broadcast)
    return cause != Kind::time_out && !phase_.group[message.to] &&
           dice_.percent(odds::cut_at_this_broadcast);
  const Request* const request = walk_.clients().open_request(progress_.client);
  const std::string& bytes = static_cast<const PeerPayload&>(*message.payload).data;
  if (request == nullptr || request->value.empty() ||
      bytes.find(request->value) == std::string::npos)
    return false;
  return progress_.told.set(message.to).count() > 1 || dice_.percent(odds::cut_at_first_copy);
}

// Delivers most answers to clients at once. A request that ends sooner overlaps with fewer other
// requests, so the linearizability check accepts fewer orders and finds more bugs.
void Adversary::observe_answer(std::size_t index) {
  const WalkMessage& message = walk_.messages()[index];
  const auto& answer = static_cast<const ClientPayload&>(*message.payload);
  const Request* const request = walk_.clients().open_request(message.to);
  if (request == nullptr || request->id != answer.request.id) return;
  if (dice_.percent(weights_.delay)) return traffic_.hold(index);
  if (answer.reply) {
    ++progress_.replies;
    progress_.timeouts = 0;
    progress_.is_request_next = true;
    last_replier_ = message.from;
    workload_.note_reply(*request);
    if (phase_.group[message.from]) favour(message.from);
  } else if (!phase_.group[answer.redirect_to]) {
    progress_.follows_absent = true;
    if (dice_.percent(odds::hold_redirect)) return traffic_.hold(index);
  }
  take(message.delivery);
}

}  // namespace testkit::store
