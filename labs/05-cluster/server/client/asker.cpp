// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/client/asker.hpp>

#include <patina/cluster/calls.hpp>
#include <patina/cluster/region_map.hpp>
#include <patina/timer.hpp>
#include <server/client/routing.hpp>

namespace patina::cluster {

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

Time Asker::deadline() const { return driver_.now() + patience_.request; }

Task<Result<Reply, Asker::Lost>> Asker::ask_map(Question question, Time deadline) {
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
  const NodeId node = route.leader != raft::no_node ? route.leader : someone(attempt);
  std::optional<Reply> reply = co_await ask_node(node, question, deadline, attempt);
  if (!reply) {
    map_->forget(route.region.group);
    map_->report({route.region, raft::no_node});
    co_return std::nullopt;
  }
  const auto* const trouble = std::get_if<Trouble>(&*reply);
  if (trouble == nullptr) {
    if (route.leader != node) map_->report({route.region, node});
    co_return reply;
  }
  const Retry retry = on_region_error(*trouble, route, *map_);
  attempt.is_final = retry == Retry::never;
  if (attempt.is_final) co_return reply;
  if (retry == Retry::after_backoff) co_await pause(attempt);
  co_return std::nullopt;
}

Task<std::optional<Reply>> Asker::ask_replica(NodeId node, Question question, Time deadline,
                                              Attempt& attempt) {
  std::optional<Reply> reply = co_await ask_node(node, question, deadline, attempt);
  if (reply && std::holds_alternative<Trouble>(*reply)) reply.reset();
  co_return reply;
}

Task<void> Asker::pause(Attempt& attempt) {
  const int doublings = std::min(attempt.pauses++, 4);
  co_await sleep_for(patience_.pause * (1 << doublings));
}

NodeId Asker::someone(Attempt& attempt) {
  return nodes_[static_cast<std::size_t>(attempt.nodes_asked++) % nodes_.size()];
}

Time Asker::end_of_attempt(Time deadline) const {
  return std::min(deadline, driver_.now() + patience_.attempt);
}

Task<std::optional<Reply>> Asker::ask_node(NodeId node, const Question& question, Time deadline,
                                           Attempt& attempt) {
  const Time end = end_of_attempt(deadline);
  std::string bytes = to_bytes(question);
  if (bytes.size() > payload_bytes_max) {
    attempt.what = "a request has at most " + std::to_string(payload_bytes_max) + " bytes";
    co_return Trouble{Trouble::Kind::failed, {}, {}, attempt.what};
  }
  Result<std::string, CallError> answer = co_await calls_.call(node, std::move(bytes), end);
  if (!answer.has_value()) {
    attempt.what = "node " + raft::to_string(node) + " does not answer";
    co_return std::nullopt;
  }
  std::optional<Reply> reply = from_bytes<Reply>(answer.value());
  if (!reply) attempt.what = "node " + raft::to_string(node) + " speaks another protocol";
  if (reply)
    if (const auto* trouble = std::get_if<Trouble>(&*reply))
      attempt.what = "node " + raft::to_string(node) + ": " +
                     (trouble->what.empty() ? std::string(name_of(trouble->kind)) : trouble->what);
  co_return reply;
}

}  // namespace patina::cluster
