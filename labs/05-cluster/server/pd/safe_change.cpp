// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/pd/safe_change.hpp>

#include <patina/cluster/calls.hpp>
#include <patina/codecs/question_codecs.hpp>
#include <patina/timer.hpp>
#include <server/pd/caught_up.hpp>

#include <algorithm>
#include <iterator>
#include <memory>
#include <set>

namespace patina::cluster {

namespace {

using NodeSet = std::set<NodeId>;

struct RollCall {
  GroupId group;
  std::vector<NodeId> asked;
  std::size_t enough = 0;
  std::vector<NodeId> required{};
  raft::Index commit{};  // the index that a healthy voter must have reached

  bool is_met_by(const NodeSet& nodes) const {
    return nodes.size() >= enough && std::ranges::includes(nodes, required);
  }
};

// Sends `node` an RPC that only a leader serves. A follower refuses it and names its leader, which
// proves that it follows this node. A node that has lost its replica names no leader, whatever it
// has acknowledged before.
Task<void> probe(const StoreContext& context, GroupId group, NodeId node, Time deadline,
                 std::shared_ptr<NodeSet> followers) {
  std::string question =
      to_bytes(group == map_group ? Question(FindRegion{}) : Question(AskMembers{group}));
  const auto answer = co_await context.calls.call(node, std::move(question), deadline);
  const auto reply = answer.has_value() ? from_bytes<Reply>(answer.value()) : std::nullopt;
  const auto* const trouble = reply ? std::get_if<Trouble>(&*reply) : nullptr;
  if (trouble != nullptr && trouble->leader == context.config.id) followers->insert(node);
}

// Probes the nodes in `call.asked`. Returns the healthy ones as soon as they satisfy `call`, or
// after the timeout of one RPC.
Task<NodeSet> healthy_voters(const StoreContext& context, const RollCall& call) {
  const NodeId own = context.config.id;
  const Time deadline = context.driver.now() + context.config.patience.attempt;
  const auto followers = std::make_shared<NodeSet>();
  for (const NodeId node : call.asked)
    if (node != own)
      context.executor.spawn(probe(context, call.group, node, deadline, followers)).detach();
  NodeSet healthy;
  while (const raft::Node* const leader = context.groups.find(call.group)) {
    const raft::Status status = leader->status();
    for (const NodeId node : call.asked)
      if (node == own || (followers->contains(node) && has_caught_up(status, node, call.commit)))
        healthy.insert(node);
    if (call.is_met_by(healthy) || context.driver.now() >= deadline) break;
    co_await sleep_for(std::chrono::milliseconds(10));
  }
  co_return healthy;
}

// Is it safe to change the group's voters to `voters`? The new set is probed after the old one, so
// that its answers are fresh when the change is proposed.
Task<bool> is_safe(const StoreContext& context, GroupId group, const raft::Status& status,
                   const std::vector<NodeId>& voters, std::size_t copies) {
  const std::vector<NodeId>& old_voters = status.configuration.voters;
  if (voters == old_voters) co_return true;
  RollCall after{group, voters, voters.size() / 2 + 1, {}, status.commit};
  std::ranges::set_difference(voters, old_voters, std::back_inserter(after.required));
  if (!std::ranges::includes(voters, old_voters)) {
    const RollCall before{group, old_voters, std::min(copies, old_voters.size())};
    const NodeSet healthy = co_await healthy_voters(context, before);
    after.enough = std::max(after.enough, std::min(copies, healthy.size()));
  }
  const NodeSet healthy = co_await healthy_voters(context, after);
  co_return after.is_met_by(healthy);
}

Task<void> change_if_safe(const StoreContext& context, GroupId group, raft::Status before,
                          raft::Configuration next, std::size_t copies) {
  const bool may_change = co_await is_safe(context, group, before, next.voters, copies);
  raft::Node* const node = context.groups.find(group);
  if (!may_change || node == nullptr) co_return;
  const raft::Status now = node->status();
  if (now.term != before.term || now.configuration != before.configuration) co_return;
  static_cast<void>(node->change(next));
  context.work.set();
}

}  // namespace

std::size_t copies_to_keep(const NodeConfig& config, GroupId group) {
  return config.planner && group != map_group ? config.limits.replicas : Limits().replicas;
}

Task<void> change_safely(const StoreContext& context, GroupId group, raft::Configuration next,
                         std::size_t copies) {
  return change_if_safe(context, group, context.groups.find(group)->status(), std::move(next),
                        copies);
}

}  // namespace patina::cluster
