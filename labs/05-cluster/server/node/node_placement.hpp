// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Node, part 6: where replicas should be, and who leads. Belongs to server/node/node.hpp, which
// includes it.
//
// Every second, the leader of a region describes it to the leader of the map group, and hears what
// to change (advisor.hpp). Without a planner in NodeConfig, none of this happens.
// Thread rule: the executor's thread.
#pragma once

#include <server/node/node_port.hpp>

namespace patina::cluster {

inline void Node::place_replicas() {
  const Time now = around_.driver.now();
  advisor_.look(now, map_server_.door().glance().term);
  std::erase_if(retired_, [now](const Retired& each) { return each.until < now; });
  look_for_leaders();
  for (const auto& [group, replica] : replicas_)
    if (replica->serves() && asking_.insert(group).second)
      executor_.spawn(ask_advice(group)).detach();
}

inline RegionSeen Node::describe(const Replica& replica) {
  static constexpr std::uint64_t latest = 10;  // entries that a learner may lack
  const raft::Status status = groups_.find(replica.region().group)->status();
  RegionSeen seen;
  seen.region = replica.region();
  seen.leader = config_.id;
  seen.members = status.configuration;
  for (const raft::PeerStatus& peer : status.peers)
    if (seen.members.is_learner(peer.id) && peer.match_index > raft::Index{} &&
        peer.match_index + latest > status.commit)
      seen.caught_up.push_back(peer.id);
  asked_[replica.region().group].tell(seen, around_.driver.now());
  if (seen.requests <= config_.limits.requests_max) seen.asked.clear();  // nobody will cut it
  return seen;
}

inline Task<void> Node::ask_advice(GroupId group) {
  const Replica* const here = replica(group);
  if (here != nullptr && here->serves()) {
    Question news = DescribeRegion{describe(*here)};
    Result<Reply, mvcc::Unreachable> reply = co_await service_.ask_map(std::move(news));
    auto* const advice = reply.has_value() ? std::get_if<Advice>(&reply.value()) : nullptr;
    if (advice != nullptr && advice->directive) co_await follow(std::move(*advice->directive));
  }
  asking_.erase(group);
}

inline Task<void> Node::follow(Directive directive) {
  using Kind = Instruction::Kind;
  const Instruction& given = directive.given;
  Replica* const here = replica(given.group);
  if (here == nullptr || !here->serves()) co_return;
  raft::Node& node = *groups_.find(given.group);
  const raft::Configuration members = node.status().configuration;
  const std::optional<raft::Configuration> next =
      config_.planner.members_after(given, here->region().epoch, members);
  if (!next || members.is_joint()) co_return;
  if (given.kind == Kind::lead) {
    here->door().hand_over(given.node);
  } else if (given.kind == Kind::split) {
    SplitRegion cut{given.group, given.epoch, given.at};
    static_cast<void>(co_await split(std::move(cut)));
  } else {  // a refusal needs no answer: the next plan begins with what is there
    static_cast<void>(node.change(directive.members.value_or(*next)));
  }
  work_.set();
}

inline Task<Reply> Node::advise(RegionSeen seen) {
  GroupDoor& door = map_server_.door();
  if (!door.leads()) co_return door.why_not();
  if (!config_.planner) co_return Advice{};
  const GroupId group = seen.region.group;
  advisor_.look(around_.driver.now(), door.glance().term);
  advisor_.take(std::move(seen));
  if (advisor_.must_plan(around_.driver.now())) {
    const bool is_leader = co_await door.confirmed();
    if (!is_leader) co_return door.why_not();
    advisor_.plan(config_, heard_, around_.driver.now());
  }
  co_return Advice{advisor_.advice(group)};
}

}  // namespace patina::cluster
