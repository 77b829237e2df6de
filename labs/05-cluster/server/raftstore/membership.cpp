// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/membership.hpp>

#include <patina/cluster/calls.hpp>
#include <patina/codecs/question_codecs.hpp>

namespace patina::cluster {

// A replica deletes its rows if this answer does not list it. So the leader confirms its leadership
// with a quorum, not by its lease, and refuses to answer while the members are changing.
Task<Reply> Membership::members(GroupId group) {
  Replica* const here = replicas_.find(group);
  if (here == nullptr) co_return trouble_of(Trouble::Kind::unknown_region);
  if (!here->door().leads()) co_return here->door().why_not();
  const bool is_leader = co_await here->door().confirmed_by_others();
  if (!is_leader || !here->door().leads()) co_return here->door().why_not();
  if (has_pending_change(*here)) co_return trouble_of(Trouble::Kind::not_ready);
  co_return here->members();
}

// Does the log change the members after the last applied entry?
bool Membership::has_pending_change(const Replica& replica) const {
  const raft::Node& node = *context_.groups.find(replica.region().group);
  for (raft::Index i = replica.applied().index + 1; i <= node.glance().last.index; ++i)
    if (node.entry(i).kind == raft::EntryKind::configuration) return true;
  return false;
}

void Membership::check_leaderless() {
  static constexpr int leaderless_s_max = 3;
  for (const auto& [group, replica] : replicas_.all()) {
    int& seconds = leaderless_s_[group];
    seconds = replica->door().glance().leader == raft::no_node ? seconds + 1 : 0;
    if (seconds >= leaderless_s_max && begin_query(group))
      context_.executor.spawn(leave_if_removed(group)).detach();
  }
}

Task<void> Membership::leave_if_removed(GroupId group) {
  const std::uint64_t messages_before = leader_messages_[group];
  const std::optional<raft::Configuration> current = co_await fetch_members(group);
  end_query(group);
  if (!current || current->has(context_.config.id) || replicas_.find(group) == nullptr) co_return;
  const bool has_heard = leader_messages_[group] != messages_before;
  if (!has_heard && !snapshots_.is_installing(group)) leave(group);
}

Task<std::optional<raft::Configuration>> Membership::fetch_members(GroupId group) {
  Question where = FindRegion{replicas_.find(group)->region().keys.begin};
  const Result<Reply, mvcc::Unreachable> found = co_await context_.client.ask_map(std::move(where));
  const auto* const route = found.has_value() ? std::get_if<Route>(&found.value()) : nullptr;
  if (route == nullptr || route->region.group != group || route->leader == raft::no_node)
    co_return std::nullopt;
  std::string question = to_bytes(Question(AskMembers{group}));
  const Time deadline = context_.driver.now() + context_.config.patience.attempt;
  const auto answer = co_await context_.calls.call(route->leader, std::move(question), deadline);
  const auto reply = answer.has_value() ? from_bytes<Reply>(answer.value()) : std::nullopt;
  const auto* const current = reply ? std::get_if<raft::Configuration>(&*reply) : nullptr;
  if (current == nullptr) co_return std::nullopt;
  co_return *current;
}

void Membership::leave(GroupId group) {
  storage::Ingest deletion = deletion_of(replicas_.find(group)->region().keys);
  replicas_.remove(group);
  leaderless_s_.erase(group);
  on_removed_(group);
  context_.flusher.ingest(std::move(deletion), {}, [this, group] {
    context_.groups.forget(group);
    context_.work.set();
  });
}

}  // namespace patina::cluster
