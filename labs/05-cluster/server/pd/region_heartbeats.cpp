// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/pd/region_heartbeats.hpp>

#include <server/pd/caught_up.hpp>
#include <server/pd/safe_change.hpp>

namespace patina::cluster {

void RegionHeartbeats::send_all() {
  for (const auto& [group, replica] : replicas_.all())
    if (replica->serves() && membership_.begin_query(group))
      context_.executor.spawn(send(group)).detach();
}

void RegionHeartbeats::on_request(GroupId group, std::string key) {
  load_[group].note(std::move(key));
}

void RegionHeartbeats::forget(GroupId group) {
  load_.erase(group);
  commits_.erase(group);
}

RegionSeen RegionHeartbeats::describe(const Replica& replica) {
  static constexpr std::uint64_t lag_max = 10;  // a learner that lags by less counts as caught up
  const raft::Status status = context_.groups.find(replica.region().group)->status();
  RegionSeen seen;
  seen.region = replica.region();
  seen.leader = context_.config.id;
  seen.members = status.configuration;
  for (const raft::PeerStatus& peer : status.peers)
    if (seen.members.is_learner(peer.id) && peer.match_index > raft::Index{} &&
        peer.match_index + lag_max > status.commit)
      seen.caught_up.push_back(peer.id);
  load_[replica.region().group].tell(seen, context_.driver.now());
  if (seen.requests <= context_.config.limits.requests_max) seen.asked.clear();  // it is not hot
  return seen;
}

Task<void> RegionHeartbeats::send(GroupId group) {
  const Replica* const here = replicas_.find(group);
  if (here != nullptr && here->serves()) {
    const raft::Index commit =
        std::exchange(commits_[group], context_.groups.find(group)->glance().commit);
    Question heartbeat = DescribeRegion{describe(*here)};
    Result<Reply, mvcc::Unreachable> reply = co_await context_.client.ask_map(std::move(heartbeat));
    auto* const advice = reply.has_value() ? std::get_if<Advice>(&reply.value()) : nullptr;
    if (advice != nullptr && advice->directive)
      co_await execute(std::move(*advice->directive), commit);
  }
  membership_.end_query(group);
}

Task<void> RegionHeartbeats::execute(Directive directive, raft::Index earlier_commit) {
  using Kind = Instruction::Kind;
  const Instruction& given = directive.given;
  Replica* const here = replicas_.find(given.group);
  if (here == nullptr || !here->serves()) co_return;
  raft::Node& node = *context_.groups.find(given.group);
  const raft::Configuration members = node.status().configuration;
  const std::optional<raft::Configuration> next =
      context_.config.planner.members_after(given, here->region().epoch, members);
  if (!next || members.is_joint()) co_return;
  if (given.kind == Kind::lead) {
    if (context_.client.asker().health().is_down(given.node)) co_return;
    // A transfer blocks writes until its target has caught up, and the planner does not know who
    // lags: a zone that has just come back, or a node that leads nothing because its disk hangs.
    if (has_caught_up(node.status(), given.node, earlier_commit))
      here->door().hand_over(given.node);
  } else if (given.kind == Kind::split) {
    SplitRegion request{given.group, given.epoch, given.at};
    static_cast<void>(co_await splitter_.split(std::move(request)));
  } else {
    raft::Configuration wanted = directive.members.value_or(*next);
    const std::size_t copies = copies_to_keep(context_.config, given.group);
    co_await change_safely(context_, given.group, std::move(wanted), copies);
  }
  context_.work.set();
}

}  // namespace patina::cluster
