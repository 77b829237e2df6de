// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/pd/node_changes.hpp>

#include <algorithm>

namespace patina::cluster {

namespace {

void insert_node(std::vector<NodeId>& nodes, NodeId node) {
  nodes.insert(std::lower_bound(nodes.begin(), nodes.end(), node), node);
}

}  // namespace

void NodeChanges::tick() {
  // Founders become learners only by zones, and must vote again when the cluster gives those up.
  const raft::Node* const pd = context_.groups.find(map_group);
  if (roster_.records().empty() && (pd == nullptr || pd->status().configuration.learners.empty()))
    return;
  std::map<GroupId, raft::Index> commits;
  for (const auto& [group, node] : context_.groups.all()) {
    if (node->glance().role != raft::Role::leader) continue;
    const raft::Status status = node->status();
    commits[group] = status.commit;
    if (status.configuration.is_joint() || !commits_.contains(group)) continue;
    // A refusal needs no answer: the next tick starts from the actual state.
    if (const auto next = next_members(group, status)) static_cast<void>(node->change(*next));
  }
  commits_ = std::move(commits);
  context_.work.set();
  for (const NodeRecord& record : roster_.records())
    if (record.state == NodeRecord::State::leaving && pd_.door().leads() &&
        !std::exchange(is_retiring_, true))
      context_.executor.spawn(retire(record.id)).detach();
}

bool NodeChanges::has_live_majority(const std::vector<NodeId>& voters) const {
  const auto is_alive = [this](NodeId node) { return transport_.is_alive(node); };
  return 2 * std::count_if(voters.begin(), voters.end(), is_alive) > std::ssize(voters);
}

std::optional<raft::Configuration> NodeChanges::next_members(GroupId group,
                                                             const raft::Status& status) {
  const std::vector<NodeId> leaving = roster_.leaving();
  const auto leaves = [&](NodeId node) {
    return std::count(leaving.begin(), leaving.end(), node) > 0;
  };
  const raft::Configuration& members = status.configuration;
  raft::Configuration next = members;
  std::erase_if(next.learners, leaves);
  std::erase_if(next.voters, leaves);
  const bool needs_heir = next.voters.empty();
  if (!has_live_majority(next.voters)) next.voters = members.voters;
  if (next != members) return next;
  if (group != map_group && context_.config.planner && !needs_heir) return std::nullopt;

  const bool votes_by_zone = group == map_group && !roster_.has_leaving(members) &&
                             context_.config.planner.places_by(roster_.zones());
  for (const raft::PeerStatus& peer : status.peers) {
    const bool is_fit = peer.match_index >= commits_.at(group) && transport_.is_alive(peer.id);
    if (!members.is_learner(peer.id) || !is_fit || votes_by_zone) continue;
    std::erase(next.learners, peer.id);
    insert_node(next.voters, peer.id);
    return has_live_majority(next.voters) ? std::optional(next) : std::nullopt;
  }
  std::vector<NodeId> wanted;
  for (const NodeRecord& record : roster_.records()) wanted.push_back(record.id);
  if (needs_heir && group != map_group && context_.config.planner)
    wanted = members.learners.empty() ? context_.config.nodes : std::vector<NodeId>();
  for (const NodeId node : wanted) {
    if (leaves(node) || members.has(node) || !transport_.is_alive(node)) continue;
    insert_node(next.learners, node);
    return next;
  }
  return std::nullopt;
}

Task<void> NodeChanges::retire(NodeId node) {
  bool is_out = !context_.groups.find(map_group)->status().configuration.has(node);
  std::optional<std::string> next_key = "";  // the regions have to cover all keys
  for (const Route& route : pd_.routes()) {
    is_out = is_out && next_key == route.region.keys.begin;
    if (!is_out) break;
    next_key = route.region.keys.end;
    is_out = co_await has_left(route, node);
  }
  NodeRecord removed{node, NodeRecord::State::removed, {}, 0};
  if (is_out && !next_key) static_cast<void>(co_await pd_.commit(std::move(removed)));
  is_retiring_ = false;
}

// The second question fails if the region has split since, because its child may have the node.
Task<bool> NodeChanges::has_left(Route route, NodeId node) {
  if (route.leader == raft::no_node) co_return false;
  Asker& asker = context_.client.asker();
  Attempt attempt;
  Question question = AskMembers{route.region.group};
  const std::optional<Reply> told =
      co_await asker.ask_replica(route.leader, std::move(question), asker.deadline(), attempt);
  const auto* const members = told ? std::get_if<raft::Configuration>(&*told) : nullptr;
  if (members == nullptr || members->has(node)) co_return false;
  question = AskReadPoint{route.region.group, route.region.epoch, {}};
  const std::optional<Reply> point =
      co_await asker.ask_replica(route.leader, std::move(question), asker.deadline(), attempt);
  co_return point.has_value();
}

}  // namespace patina::cluster
