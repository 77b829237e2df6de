// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "walk_restarts.hpp"

#include <algorithm>

namespace testkit::store {

namespace {

constexpr std::uint32_t urges_max = 5;  // the most requests and timeouts in one call of serve()
constexpr std::size_t old_answers_max = 12;
// A proposer may sync for a fast vote, a ballot, a promise and a classic vote.
constexpr std::uint32_t contested_syncs_max = 4;

}  // namespace

RestartEpisodes::RestartEpisodes(Walk& walk, const patina::base::Random& random, bool has_cas)
    : walk_(walk),
      dice_(random),
      weights_(draw_restart_weights(dice_, has_cas)),
      workload_(walk, dice_, weights_),
      traffic_(walk, dice_, weights_) {}

void RestartEpisodes::play() {
  while (walk_.effort() < weights_.effort && steps_ < weights_.effort) play_episode();
}

void RestartEpisodes::play_contested() {
  while (walk_.effort() < weights_.effort && steps_ < weights_.effort) play_contested_episode();
}

void RestartEpisodes::play_contested_episode() {
  const sim::ActorId node = dice_.one_to(walk_.nodes());
  const NodeSet only_node = NodeSet().set(node);
  const NodeSet first_group = majority_with(node, {});
  const sim::ActorId rival = dice_.other_member_of(first_group, node);
  // After a restart, neither node knows a leader to which it could redirect its request.
  for (const sim::ActorId each : {node, rival}) take({Kind::crash, each});
  begin_serving(first_group & ~only_node);
  take(draw_write(rival));
  drain(first_group & ~only_node);

  const WalkStep write = draw_write(node);
  answers_left_ = UINT32_MAX;
  take({Kind::crash_at_sync, node, dice_.one_to(contested_syncs_max)});
  serve_until_crash(node, first_group, write);
  serve(node, majority_with(node, first_group), workload_.request(write.actor, node, true));

  // The rival may first finish its own write, and the reply to that ends a call of serve().
  const std::vector<WalkStep> gets = workload_.audit(rival);
  const NodeSet witnesses = majority_with(rival, only_node);
  if (gets.empty()) return;
  serve(rival, witnesses, gets.front());
  if (walk_.clients().open_request(gets.front().actor) != nullptr)
    serve(rival, witnesses, gets.front());
}

void RestartEpisodes::play_episode() {
  const sim::ActorId node = dice_.one_to(walk_.nodes());
  const NodeSet only_node = NodeSet().set(node);
  if (dice_.percent(odds::serve_before_episode)) serve(node, all_nodes(), draw_write(node));
  if (dice_.percent(odds::short_life)) take({Kind::crash, node});

  const std::size_t life_began = walk_.messages().size();
  const NodeSet first_group =
      dice_.percent(odds::first_life_reaches_all) ? all_nodes() : majority_with(node, {});
  interrupt(node, first_group);
  std::vector<std::size_t> answers;
  for (std::size_t index = life_began; index < walk_.messages().size(); ++index) {
    const WalkMessage& sent = walk_.messages()[index];
    if (sent.to == node && sent.from != node && sent.from <= walk_.nodes())
      answers.push_back(index);
  }
  if (answers.size() > old_answers_max)
    answers.erase(answers.begin(), answers.end() - old_answers_max);

  const sim::ActorId other = dice_.other_member_of(all_nodes(), node);
  if (dice_.percent(odds::write_between_lives))
    serve(other, majority_with(other, only_node), draw_write(other));

  const bool is_alone = dice_.percent(odds::second_life_alone);
  if (is_alone || dice_.percent(odds::repeat_answers_in_group)) old_answers_ = answers;
  const NodeSet second_group = is_alone ? only_node : majority_with(node, first_group);
  const bool has_served =
      serve(node, second_group, workload_.request(workload_.any_client(), node));
  old_answers_.clear();
  if (!has_served) return;
  const sim::ActorId witness = dice_.other_member_of(first_group, node);
  ask_about_last_key(witness, majority_with(witness, only_node));
}

// Crashes the node just after it has sent something, so that its peers' answers come too late.
void RestartEpisodes::interrupt(sim::ActorId node, NodeSet group) {
  const bool crashes_at_sync = dice_.percent(odds::first_life_ends_at_sync);
  const auto peers = static_cast<std::uint32_t>(group.count() - 1);
  answers_left_ = crashes_at_sync ? UINT32_MAX : peers * dice_.below(3);
  if (crashes_at_sync) take({Kind::crash_at_sync, node, dice_.one_of({1, 1, 2, 2, 3})});
  serve_until_crash(node, group, draw_write(node));
}

// Afterwards the node's last messages arrive, but the answers to them do not.
void RestartEpisodes::serve_until_crash(sim::ActorId node, NodeSet group, const WalkStep& request) {
  victim_ = node;
  victim_starts_ = walk_.starts(node);
  serve(node, group, request);
  victim_ = 0;
  if (walk_.starts(node) == victim_starts_) take({Kind::crash, node});
  traffic_.stall_links_to(node);
  for (std::uint32_t step = 0; step < 4 * walk_.nodes(); ++step) {
    for (sim::ActorId peer = 1; peer <= walk_.nodes(); ++peer)
      if (peer != node && walk_.node(peer).may_be_batching()) take({Kind::tick, peer});
    traffic_.stall_links_to(node);
    if (!traffic_.has_ready()) return;
    take(walk_.messages()[traffic_.next_ready()].delivery);
  }
}

void RestartEpisodes::ask_about_last_key(sim::ActorId node, NodeSet group) {
  const std::vector<WalkStep> gets = workload_.audit(node);
  if (!gets.empty()) serve(node, group, gets.front());
}

void RestartEpisodes::begin_serving(NodeSet group) {
  traffic_.hold_all();
  traffic_.connect(group);
  has_reply_ = false;
}

bool RestartEpisodes::serve(sim::ActorId node, NodeSet group, const WalkStep& request) {
  begin_serving(group);
  for (std::uint32_t urge = 0; urge < urges_max && !is_over(); ++urge) {
    if (urge % 2 == 1) {
      take({Kind::time_out, node, urge > 1 ? 250U : 0U});
    } else if (walk_.clients().has_open_cas(request.actor)) {
      take({Kind::retry, request.actor, 0, node});
    } else {
      take(request);
    }
    drain(group);
    if (old_answers_.empty() || is_over()) continue;
    repeat_old_answers(node);
    drain(group);
  }
  return has_reply_;
}

bool RestartEpisodes::is_over() const {
  if (has_reply_) return true;
  return victim_ != 0 && walk_.starts(victim_) != victim_starts_;
}

void RestartEpisodes::drain(NodeSet group) {
  for (std::uint32_t step = 0; step < 12 * walk_.nodes() && !is_over(); ++step) {
    if (traffic_.has_ready()) {
      const WalkMessage message = walk_.messages()[traffic_.next_ready()];
      const bool is_answer = message.to == victim_ && message.from <= walk_.nodes();
      if (is_answer && answers_left_-- == 0) return take({Kind::crash, victim_});
      take(message.delivery);
      continue;
    }
    sim::ActorId node = 1;
    while (node <= walk_.nodes() && !(group[node] && walk_.node(node).may_be_batching())) ++node;
    if (node > walk_.nodes()) return;
    take({Kind::tick, node});
  }
}

// The answers are redelivered in their original order, so that the answers of one round can make
// the node begin the next round.
void RestartEpisodes::repeat_old_answers(sim::ActorId node) {
  for (const std::size_t index : old_answers_) {
    if (is_over()) return;
    take(walk_.messages()[index].delivery);
    if (walk_.node(node).may_be_batching()) take({Kind::tick, node});
  }
}

NodeSet RestartEpisodes::majority_with(sim::ActorId node, NodeSet avoided) {
  NodeSet group;
  group.set(node);
  while (group.count() <= walk_.nodes() / 2) {
    const NodeSet left = all_nodes() & ~group;
    group.set(dice_.member_of((left & ~avoided).any() ? left & ~avoided : left));
  }
  return group;
}

NodeSet RestartEpisodes::all_nodes() const { return NodeSet((1U << walk_.nodes()) - 1) << 1; }

WalkStep RestartEpisodes::draw_write(sim::ActorId node) {
  return workload_.request(workload_.any_client(), node, true);
}

void RestartEpisodes::take(WalkStep step) {
  step.number = ++steps_;
  walk_.take(step);
  while (observed_ < walk_.messages().size()) observe(observed_++);
}

// Redirects are never delivered, because the client would then leave the chosen node without a
// request to work on.
void RestartEpisodes::observe(std::size_t index) {
  const WalkMessage message = walk_.messages()[index];
  if (message.from == message.to) return;
  if (message.to <= walk_.nodes()) return traffic_.add(index);
  const auto& answer = static_cast<const ClientPayload&>(*message.payload);
  const Request* const request = walk_.clients().open_request(message.to);
  if (!answer.reply || request == nullptr || request->id != answer.request.id) return;
  has_reply_ = true;
  workload_.note_reply(*request);
  take(message.delivery);
}

}  // namespace testkit::store
