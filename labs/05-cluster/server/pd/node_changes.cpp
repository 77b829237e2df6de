// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/pd/node_changes.hpp>

#include <server/pd/safe_change.hpp>

#include <algorithm>

namespace patina::cluster {

namespace {

void insert_node(std::vector<NodeId>& nodes, NodeId node) {
  nodes.insert(std::lower_bound(nodes.begin(), nodes.end(), node), node);
}

}  // namespace

void NodeChanges::tick() {
  // Zones can turn a founder into a learner of the placement driver. If the cluster then stops
  // using zones, that learner must be promoted again, even though no node has joined or left.
  const raft::Node* const pd = context_.groups.find(map_group);
  const bool has_learners = pd != nullptr && !pd->status().configuration.learners.empty();
  if (roster_.records().empty() && !has_learners && !are_regions_everywhere()) return;
  std::map<GroupId, raft::Index> commits;
  for (const auto& [group, node] : context_.groups.all()) {
    if (node->glance().role != raft::Role::leader) continue;
    const raft::Status status = node->status();
    commits[group] = status.commit;
    if (status.configuration.is_joint() || !commits_.contains(group)) continue;
    if (const auto next = next_members(group, status))
      context_.executor.spawn(change_safely(context_, group, *next, voters_min(group))).detach();
  }
  commits_ = std::move(commits);
  context_.work.set();
  for (const NodeRecord& record : roster_.records())
    if (record.state == NodeRecord::State::leaving && pd_.door().leads() &&
        !std::exchange(is_retiring_, true))
      context_.executor.spawn(retire(record.id)).detach();
}

// Should every node hold every region? Even a founder may then lack some regions, if the cluster
// once had a planner.
bool NodeChanges::are_regions_everywhere() const {
  return !context_.config.planner && context_.config.voters.empty();
}

// A group may drop below its replication factor only if the operator leaves too few nodes for it.
std::size_t NodeChanges::voters_min(GroupId group) const {
  const std::size_t copies = copies_to_keep(context_.config, group);
  return std::max<std::size_t>(1, std::min(copies, roster_.staying().size()));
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
  if (next != members) return next;
  std::erase_if(next.voters, leaves);
  const bool needs_heir = next != members && next.voters.size() < voters_min(group);
  // A planner, if there is one, picks the replacement nodes for a region. But it acts only on a
  // region whose leader is not leaving. So if all voters are leaving, add a replacement here.
  if (group == map_group || !context_.config.planner || next.voters.empty())
    if (auto larger = with_newcomer(group, status, needs_heir)) return larger;
  if (next == members || needs_heir) return std::nullopt;
  return next;
}

std::optional<raft::Configuration> NodeChanges::with_newcomer(GroupId group,
                                                              const raft::Status& status,
                                                              bool needs_heir) const {
  const raft::Configuration& members = status.configuration;
  raft::Configuration next = members;
  const bool votes_by_zone = group == map_group && !roster_.has_leaving(members) &&
                             context_.config.planner.places_by(roster_.zones());
  for (const raft::PeerStatus& peer : status.peers) {
    const bool is_fit = peer.match_index >= commits_.at(group) && transport_.is_alive(peer.id);
    if (!members.is_learner(peer.id) || !is_fit || votes_by_zone) continue;
    std::erase(next.learners, peer.id);
    insert_node(next.voters, peer.id);
    return next;
  }
  const auto is_alive = [this](NodeId node) { return transport_.is_alive(node); };
  const bool takes_any = needs_heir && std::ranges::none_of(members.learners, is_alive);
  const bool takes_joined = group == map_group || !context_.config.planner;
  for (const NodeId node : roster_.staying()) {
    const bool has_joined = std::ranges::count(roster_.records(), node, &NodeRecord::id) > 0;
    const bool is_wanted = takes_any || are_regions_everywhere() || (takes_joined && has_joined);
    if (!is_wanted || members.has(node) || !is_alive(node)) continue;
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

// Asks the leader for the region's members, and then checks the epoch with a second RPC. That RPC
// fails if the region has split meanwhile, in which case the new region may still include the node.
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
