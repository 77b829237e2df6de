// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Node, part 5: replicas that come to this node, and replicas that leave it. Belongs to
// server/node/node.hpp, which includes it.
//
// A replica comes with the rows of its region, from the leader (node_port.hpp). Until then this
// node gives no vote in the group.
//
// Raft tells a removed node nothing. So a replica that hears no leader for some seconds asks the
// leader, whom the map group knows, for the members. If it is none of them, it leaves:
//   1. at once, it takes part in nothing any more;
//   2. in one transaction of SQLite, its rows go, and a note says that it has left, with its vote
//      and its last entry;
//   3. then the log may forget its entries, but not its vote.
// After a crash before 2 it is here as before, and asks again.
//
// Why nothing is lost:
//   - the answer is of a leader that led after the question. If a leader has spoken to the replica
//     since, it may have been added again, and stays. Before that, it has acknowledged nothing new;
//   - a node gives no second vote in a term, even if the region comes back in this term;
//   - a replica that comes back has lost what it had acknowledged. Old rows may still be on their
//     way, or come from a leader of the past. So this node takes only a state that is as new as the
//     last entry that it had, and no candidate with less gets its vote.
// Thread rule: the executor's thread.
#pragma once

#include <server/node/node_port.hpp>

namespace patina::cluster {

// Does the log change the members after the last applied entry?
inline bool Node::has_change_to_come(const Replica& replica) const {
  const raft::Node& node = *groups_.find(replica.region().group);
  for (raft::Index i = replica.applied().index + 1; i <= node.glance().last.index; ++i)
    if (node.entry(i).kind == raft::EntryKind::configuration) return true;
  return false;
}

// Rows come only if no other region here has their keys. Where the parent still has them, a split
// will make the region, in its time.
inline bool Node::may_come(const Region& region) const {
  const auto overlaps = [&region](const Region& here) { return here.keys.overlaps(region.keys); };
  if (std::any_of(arriving_.begin(), arriving_.end(),
                  [&](const auto& each) { return overlaps(each.second.region); }))
    return false;
  return replica(region.group) != nullptr ||
         std::none_of(replicas_.begin(), replicas_.end(),
                      [&](const auto& each) { return overlaps(each.second->region()); });
}

// Whoever hears that it is no member gives up its rows. So this answer needs no lease, but the
// other nodes, and no change that is under way.
inline Task<Reply> Node::tell_members(GroupId group) {
  Replica* const here = replica(group);
  if (here == nullptr) co_return detail::trouble(Trouble::Kind::unknown_region);
  if (!here->door().leads()) co_return here->door().why_not();
  const bool is_leader = co_await here->door().confirmed_by_others();
  if (!is_leader || !here->door().leads()) co_return here->door().why_not();
  if (has_change_to_come(*here)) co_return detail::trouble(Trouble::Kind::not_ready);
  co_return here->members();
}

inline void Node::look_for_leaders() {
  static constexpr int patience_seconds = 3;
  for (const auto& [group, replica] : replicas_) {
    int& lonely = lonely_[group];
    lonely = replica->door().glance().leader == raft::no_node ? lonely + 1 : 0;
    if (lonely >= patience_seconds && asking_.insert(group).second)
      executor_.spawn(ask_to_stay(group)).detach();
  }
}

inline Task<void> Node::ask_to_stay(GroupId group) {
  const std::uint64_t words = words_[group];
  const std::optional<raft::Configuration> members = co_await ask_members(group);
  asking_.erase(group);
  if (!members || members->has(config_.id) || replica(group) == nullptr) co_return;
  const bool has_heard = words_[group] != words;
  if (!has_heard && arriving_.count(group) == 0) co_await leave(group);
}

inline Task<std::optional<raft::Configuration>> Node::ask_members(GroupId group) {
  Question where = FindRegion{replica(group)->region().keys.begin};
  const Result<Reply, mvcc::Unreachable> found = co_await service_.ask_map(std::move(where));
  const auto* const route = found.has_value() ? std::get_if<Route>(&found.value()) : nullptr;
  if (route == nullptr || route->region.group != group || route->leader == raft::no_node)
    co_return std::nullopt;
  std::string question = to_bytes(Question(AskMembers{group}));
  const Time deadline = around_.driver.now() + config_.patience.attempt;
  const auto answer = co_await calls_.call(route->leader, std::move(question), deadline);
  const auto reply = answer.has_value() ? from_bytes<Reply>(answer.value()) : std::nullopt;
  const auto* const members = reply ? std::get_if<raft::Configuration>(&*reply) : nullptr;
  if (members == nullptr) co_return std::nullopt;
  co_return *members;
}

inline Task<void> Node::leave(GroupId group) {
  Replica& leaving = *replica(group);
  const auto cleared = rows_.write(clearing(*rows_.view(), leaving.region().keys));
  PATINA_ASSERT(cleared.has_value(), "rows leave the memory of the engine");
  leaving.door().close();
  groups_.remove(group);
  // Its tasks have deadlines: by then they have ended.
  retired_.push_back({around_.driver.now() + 3 * config_.patience.request,
                      std::move(replicas_.extract(group).mapped()),
                      follower_reads_.extract(group)});
  for (auto* const indexes : {&durable_, &flushing_}) indexes->erase(group);
  bytes_in_.erase(group);
  asked_.erase(group);
  lonely_.erase(group);
  const bool is_durable = co_await flusher_.flushed();
  if (is_durable) groups_.forget(group);
  work_.set();
}

// After a restart. Adds to `known` nothing that has left; returns false if a note is damaged.
inline bool Node::forget_left(const storage::Notes& notes, std::map<GroupId, ReplicaNote>& known) {
  // Older programs kept an empty region on nodes without replicas.
  std::erase_if(known, [this](const auto& each) {
    const ReplicaNote& note = each.second;
    const bool is_empty = note.applied.index == raft::Index{} && !note.members.has(config_.id);
    if (is_empty) asleep_.erase(each.first);
    return is_empty;
  });
  for (const auto& [name, note] : notes) {
    if (!name.starts_with("left/") || notes.count("region/" + name.substr(5)) > 0) continue;
    ByteReader reader(note);
    const GroupId group{reader.number()};
    const raft::HardState vote = get_hard_state(reader);
    raft::LastEntry last{raft::Index{reader.number()}, {}};
    last.term = raft::Term{reader.number()};
    if (!reader.is_whole()) return false;
    known.erase(group);
    asleep_.erase(group);
    groups_.forget(group, vote, last);
  }
  return true;
}

}  // namespace patina::cluster
