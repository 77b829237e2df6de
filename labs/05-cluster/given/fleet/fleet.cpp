// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/fleet/fleet.hpp>

#include <patina/cluster/command.hpp>

namespace patina::cluster {

Fleet::Fleet(std::uint64_t nodes, const Limits& limits, std::uint64_t seed)
    : limits_(limits), random_(base::Random::stream(seed, "fleet")) {
  raft::Configuration members;
  for (std::uint64_t id = 1; id <= nodes; ++id) {
    machines_[NodeId{id}];
    if (id <= limits.replicas) members.voters.emplace_back(id);
  }
  for (const NodeId node : members.voters) add(node, {first_region, {}, Epoch{1}}, {}, members);
}

void Fleet::pass(Time time) {
  for (const Time end = now_ + time; now_ < end;) {
    now_ += tick;
    for (auto& [id, machine] : machines_) {
      if (!machine.is_up) continue;
      machine.heard = now_;
      for (auto& [group, replica] : machine.replicas) {
        replica.raft().tick();
        work(id, replica);
      }
    }
    deliver();
    if (now_ % Time(1000) != Time(0)) continue;
    clean_up();
    for (const Directive& each : planner_(picture(), limits_)) follow(each);
    asked_.clear();
  }
}

void Fleet::split(const std::string& key) {
  for (const RegionSeen& seen : picture().regions)
    if (seen.region.keys.has(key))
      follow({{Instruction::Kind::split, seen.region.group, seen.region.epoch, seen.members,
               raft::no_node, key},
              {}});
}

bool Fleet::put(const std::string& key, const std::string& value) {
  FleetReplica* const leader = leader_of(key);
  if (leader == nullptr || !leader->put(key, value)) return false;
  asked_[leader->region().group].push_back(key);
  return true;
}

std::optional<std::string> Fleet::get(const std::string& key) {
  const FleetReplica* const leader = leader_of(key);
  if (leader == nullptr || leader->rows().count(key) == 0) return std::nullopt;
  return leader->rows().at(key);
}

void Fleet::silence(NodeId node) { machines_.at(node).is_up = false; }

void Fleet::wake(NodeId node) { machines_.at(node).is_up = true; }

Picture Fleet::picture() const {
  Picture picture;
  for (const auto& [id, machine] : machines_) picture.nodes.push_back({id, now_ - machine.heard});
  for (const auto& [group, best] : best_replicas()) {
    const raft::Status status = best->raft().status();
    RegionSeen& seen = picture.regions.emplace_back();
    seen.region = best->region();
    if (status.role == raft::Role::leader) seen.leader = status.id;
    seen.members = status.configuration;
    for (const raft::PeerStatus& peer : status.peers)
      if (seen.members.is_learner(peer.id) && peer.match_index + 10 > status.commit)
        seen.caught_up.push_back(peer.id);
    if (const auto asked = asked_.find(group); asked != asked_.end()) seen.asked = asked->second;
    seen.requests = seen.asked.size();
  }
  return picture;
}

std::map<GroupId, const FleetReplica*> Fleet::best_replicas() const {
  std::map<GroupId, const FleetReplica*> best;
  const auto rank = [](const FleetReplica& replica) {
    const raft::Glance seen = replica.raft().glance();
    return std::pair(seen.role == raft::Role::leader, seen.term);
  };
  for (const auto& [id, machine] : machines_) {
    if (!machine.is_up) continue;
    for (const auto& [group, replica] : machine.replicas) {
      const FleetReplica*& known = best[group];
      if (known == nullptr || rank(replica) > rank(*known)) known = &replica;
    }
  }
  return best;
}

FleetReplica* Fleet::leader_of(const std::string& key) {
  for (const RegionSeen& seen : picture().regions)
    if (seen.leader != raft::no_node && seen.region.keys.has(key))
      return &machines_.at(seen.leader).replicas.at(seen.region.group);
  return nullptr;
}

FleetReplica& Fleet::add(NodeId node, Region region, FleetRows rows,
                         const raft::Configuration& members) {
  raft::Config config;
  config.id = node;
  config.seed = random_.next();
  config.features = raft::all_features();
  Machine& machine = machines_.at(node);
  const GroupId group = region.group;
  FleetReplica replica(config, std::move(region), std::move(rows), members, machine.votes[group]);
  return machine.replicas.emplace(group, std::move(replica)).first->second;
}

void Fleet::work(NodeId id, FleetReplica& replica) {
  FleetReplica::Work done = replica.work();
  for (raft::Message& message : done.messages)
    letters_.push_back(
        {now_ + tick * random_.below(2), replica.region().group, std::move(message)});
  for (const auto& [key, value] : done.acknowledged) acknowledged_.insert_or_assign(key, value);
  for (auto& [region, rows] : done.births)
    if (machines_.at(id).replicas.count(region.group) == 0)
      add(id, region, std::move(rows), born_on_.at(region.group));
}

void Fleet::deliver() {
  for (Letter& letter : std::exchange(letters_, {})) {
    const NodeId to = letter.message.to;
    Machine& machine = machines_.at(to);
    if (letter.at > now_) {
      letters_.push_back(std::move(letter));
      continue;
    }
    const bool is_of_leader = letter.message.type == raft::MessageType::append_entries ||
                              letter.message.type == raft::MessageType::install_snapshot;
    const auto found = machine.replicas.find(letter.group);
    const bool is_bare = found == machine.replicas.end() || found->second.is_bare();
    if (!machine.is_up || (is_bare && !is_of_leader)) continue;
    FleetReplica& replica = found != machine.replicas.end()
                                ? found->second
                                : add(to, {letter.group, {"", ""}, Epoch{}}, {}, {});
    replica.raft().step(letter.message);
    work(to, replica);
  }
}

void Fleet::follow(const Directive& directive) {
  const Instruction& given = directive.given;
  for (const RegionSeen& seen : picture().regions) {
    if (seen.region.group != given.group || seen.leader == raft::no_node) continue;
    const auto members = next_members(given, seen);
    if (!members || seen.members.is_joint()) return;
    raft::Node& leader = machines_.at(seen.leader).replicas.at(given.group).raft();
    raft::Proposed done;
    if (given.kind == Instruction::Kind::lead) {
      done = leader.transfer(given.node);
    } else if (given.kind == Instruction::Kind::split) {
      const GroupId right{++last_group_};
      born_on_[right] = seen.members;
      const raft::Bytes command = encode(Command{given.epoch, Divide{given.at, right}});
      done = leader.propose({&command, 1});
    } else {
      done = leader.change(directive.members.value_or(*members));
    }
    if (done.is_taken()) ++followed_[given.kind];
  }
}

void Fleet::clean_up() {
  for (const RegionSeen& seen : picture().regions) {
    if (seen.leader == raft::no_node || seen.members.is_joint()) continue;
    const GroupId group = seen.region.group;
    const raft::Glance leader = machines_.at(seen.leader).replicas.at(group).raft().glance();
    if (leader.commit != leader.last.index) continue;
    for (auto& [id, machine] : machines_) {
      const auto found = machine.replicas.find(group);
      if (!machine.is_up || found == machine.replicas.end() || seen.members.has(id)) continue;
      const raft::Glance here = found->second.raft().glance();
      machine.votes[group] = {here.term, here.vote, {}};
      machine.replicas.erase(found);
    }
  }
}

}  // namespace patina::cluster
