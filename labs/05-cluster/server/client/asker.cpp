// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/client/asker.hpp>

#include <patina/cluster/calls.hpp>
#include <patina/cluster/region_map.hpp>
#include <patina/codecs/question_codecs.hpp>
#include <patina/timer.hpp>
#include <server/client/routing.hpp>

namespace patina::cluster {

// How often an RPC that waits for its answer checks whether the called node is down or has
// restarted.
constexpr std::chrono::milliseconds health_check_period{40};

const KeyRange* unread_keys(const Reply& reply) {
  const auto* const trouble = std::get_if<Trouble>(&reply);
  const bool is_unfinished =
      trouble != nullptr && trouble->kind == Trouble::Kind::not_ready && !trouble->regions.empty();
  return is_unfinished ? &trouble->regions.front().keys : nullptr;
}

Asker::Asker(Calls& calls, Driver& driver, std::vector<NodeId> nodes, Patience patience)
    : calls_(calls),
      driver_(driver),
      nodes_(std::move(nodes)),
      patience_(patience),
      map_(std::make_unique<RegionMap>()) {}

Asker::~Asker() = default;

void Asker::set_nodes(std::vector<NodeId> nodes) {
  if (!nodes.empty()) nodes_ = std::move(nodes);
}

bool Asker::is_before(Time deadline) const { return driver_.now() < deadline; }

bool Asker::is_idle_for(Time::duration time) const { return !is_before(busy_until_ + time); }

Time Asker::deadline() const { return driver_.now() + patience_.request; }

Task<Result<Reply, Asker::Lost>> Asker::ask_map(Question question, Time deadline) {
  Attempt attempt;
  while (driver_.now() < deadline) {
    const NodeId node = choose(map_leader_, attempt);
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
    if (!is_news || avoids(map_leader_, attempt)) co_await pause(attempt);
  }
  co_return unexpected(Lost{attempt.what});
}

Task<void> Asker::look_up(FindRegion wanted, Time deadline, Attempt& attempt) {
  Result<Reply, Lost> reply = co_await ask_map(std::move(wanted), deadline);
  if (!reply.has_value()) {
    attempt.what = reply.error().why;
    co_return;
  }
  const auto* const route = std::get_if<Route>(&reply.value());
  if (route == nullptr || !map_->report(*route)) co_await pause(attempt);
}

Task<std::optional<Reply>> Asker::ask_region(const Route& route, Question question, Time deadline,
                                             Attempt& attempt) {
  const NodeId node = choose(route.leader, attempt);
  std::optional<Reply> reply = co_await ask_node(node, question, deadline, attempt);
  if (!reply) {
    map_->forget(route.region.group);
    map_->report({route.region, raft::no_node});
    co_return std::nullopt;
  }
  const auto* const trouble = std::get_if<Trouble>(&*reply);
  if (trouble == nullptr) {
    if (route.leader != node) map_->report({route.region, node});
    // A scan reuses the Attempt for its next RPC, so a success resets it.
    if (patience_.fails_over_fast) attempt = {.needs_leader = attempt.needs_leader};
    co_return reply;
  }
  if (unread_keys(*reply) != nullptr) co_return reply;
  const Retry retry = on_region_error(*trouble, route, *map_);
  attempt.is_final = retry == Retry::never;
  if (attempt.is_final) co_return reply;
  const bool is_bad_guess = trouble->kind == Trouble::Kind::unknown_region && node != route.leader;
  if (is_bad_guess && is_hurried(attempt) && attempt.nodes_asked < std::ssize(nodes_))
    co_return std::nullopt;
  if (retry == Retry::after_backoff || avoids(trouble->leader, attempt))
    co_await pause(attempt, trouble->kind == Trouble::Kind::overloaded);
  co_return std::nullopt;
}

Task<std::optional<Reply>> Asker::ask_replica(NodeId node, Question question, Time deadline,
                                              Attempt& attempt) {
  std::optional<Reply> reply = co_await ask_node(node, question, deadline, attempt);
  if (reply && std::holds_alternative<Trouble>(*reply)) reply.reset();
  co_return reply;
}

// A request is "hurried" for as long as a failover may take: it retries at short, fixed intervals
// and skips nodes that are down. After that it backs off exponentially, and ignores the failure
// detector.
bool Asker::is_hurried(const Attempt& attempt) const {
  static constexpr int polls_max = 100;
  return patience_.fails_over_fast && attempt.polls < polls_max;
}

bool Asker::avoids(NodeId node, const Attempt& attempt) const {
  return is_hurried(attempt) && health_.is_down(node);
}

Task<void> Asker::pause(Attempt& attempt, bool is_overloaded) {
  const bool polls = is_hurried(attempt) && !is_overloaded;
  attempt.polls += polls ? 1 : 0;
  const int doublings = polls ? 0 : std::min(attempt.pauses++, 4);
  co_await sleep_for(patience_.pause * (1 << doublings));
}

NodeId Asker::choose(NodeId leader, Attempt& attempt) {
  NodeId node = leader;
  for (std::size_t i = 0; i < nodes_.size() && (node == raft::no_node || avoids(node, attempt));
       ++i)
    node = nodes_[static_cast<std::size_t>(attempt.nodes_asked++) % nodes_.size()];
  return node;
}

Time Asker::end_of_attempt(Time deadline) const {
  return std::min(deadline, driver_.now() + patience_.attempt);
}

Task<std::optional<Reply>> Asker::ask_node(NodeId node, const Question& question, Time deadline,
                                           Attempt& attempt) {
  if (!may_call(node)) {
    attempt.what = "node " + raft::to_string(node) + " does not answer";
    co_await pause(attempt);
    co_return std::nullopt;
  }
  const Time end = end_of_attempt(deadline);
  std::string bytes = to_bytes(question);
  if (bytes.size() > payload_bytes_max) {
    attempt.what = "a request has at most " + std::to_string(payload_bytes_max) + " bytes";
    co_return Trouble{Trouble::Kind::failed, {}, {}, attempt.what};
  }
  auto call = calls_.call(node, std::move(bytes), end);
  Result<std::string, CallError> answer = unexpected(CallError::timed_out);
  if (is_hurried(attempt) && !health_.is_down(node)) {
    const std::uint64_t restarts = health_.restarts(node);
    while (!health_.is_down(node) && health_.restarts(node) == restarts) {
      busy_until_ = driver_.now() + health_check_period;
      auto ended = co_await timeout(health_check_period, call);
      if (!ended.has_value()) continue;
      answer = std::move(ended.value());
      break;
    }
  } else {
    answer = co_await std::move(call);
  }
  if (!answer.has_value()) {
    attempt.what = "node " + raft::to_string(node) + " does not answer";
    co_return std::nullopt;
  }
  health_.on_heard(node);
  std::optional<Reply> reply = from_bytes<Reply>(answer.value());
  if (!reply) attempt.what = "node " + raft::to_string(node) + " speaks another protocol";
  if (reply)
    if (const auto* trouble = std::get_if<Trouble>(&*reply))
      attempt.what = "node " + raft::to_string(node) + ": " +
                     (trouble->what.empty() ? std::string(name_of(trouble->kind)) : trouble->what);
  co_return reply;
}

}  // namespace patina::cluster
