// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/raft_transport.hpp>

#include <patina/cluster/calls.hpp>
#include <server/raftstore/membership.hpp>
#include <server/raftstore/peer_gate.hpp>
#include <server/raftstore/snapshot_sender.hpp>

namespace patina::cluster {

namespace {

// Raft asserts these conditions, so a malformed message from the network would crash the node.
// Check them before Raft sees the message.
bool is_well_formed(GroupId group, const raft::Message& message) {
  if (message.type == raft::MessageType::install_snapshot)
    return group == map_group && message.snapshot != nullptr;
  raft::Index index = message.log_index;
  for (const raft::Entry& entry : message.entries) {
    if (entry.index != ++index) return false;
    const bool is_configuration = entry.kind == raft::EntryKind::configuration;
    if (is_configuration && !raft::Configuration::decode(entry.data)) return false;
  }
  return true;
}

}  // namespace

void RaftTransport::send(std::vector<Outgoing> messages) {
  // Once a batch reaches this size, it is sent and a new one begins.
  const std::size_t batch_bytes_max = 2 * context_.config.rpc.batch_bytes;
  std::map<NodeId, ByteWriter> batches;
  for (Outgoing& each : messages) {
    const NodeId to = each.message.to;
    if (!gate_.is_open(to)) continue;
    if (each.message.type == raft::MessageType::install_snapshot && each.group != map_group) {
      if (is_alive(to)) snapshots_.send(each.group, to, std::move(each.message));
      continue;
    }
    ByteWriter& batch = batches[to];
    if (const std::optional<Boot> boot = batch.size() == 0 ? gate_.boot() : std::nullopt) {
      batch.byte(detail::boot_stamp);
      batch.number(boot->id);
      batch.number(boot->log_position);
    }
    batch.byte(detail::raft_message);
    batch.number(each.group.value());
    put(batch, each.message);
    if (batch.size() < batch_bytes_max) continue;
    context_.calls.tell(to, std::move(batch).take());
    batches.erase(to);
  }
  for (auto& [to, batch] : batches) context_.calls.tell(to, std::move(batch).take());
}

void RaftTransport::receive(NodeId from, const std::string& batch) {
  last_heard_[from] = context_.driver.now();
  gate_.on_heard(from);
  if (!gate_.is_open(from)) return;
  NodeHealth& health = context_.client.asker().health();
  health.on_heard(from);
  ByteReader reader(batch);
  while (!reader.is_at_end()) {
    const std::uint8_t kind = reader.byte();
    if (kind == detail::goodbye) return health.on_goodbye(from);
    if (kind == detail::boot_stamp) {
      const std::uint64_t boot_id = reader.number();
      if (!gate_.witness(from, boot_id, reader.number())) return;
      health.on_boot(from, boot_id);
      last_raft_batch_[from] = last_heard_[from];
      continue;
    }
    const GroupId group{reader.number()};
    if (kind == detail::no_such_group) {
      on_missing_group(from, group);
      continue;
    }
    const raft::Message message = get_message(reader);
    if (!reader.is_whole() || !is_well_formed(group, message)) break;
    const bool is_from_leader = message.type == raft::MessageType::append_entries;
    if (is_from_leader) membership_.on_leader_message(group);
    if (!message.entries.empty() && group != map_group && context_.store.is_backlogged()) continue;
    if (context_.groups.find(group) != nullptr) {
      context_.groups.step(group, message);
    } else if (is_from_leader || lacks_replica_to_vote(group, message)) {
      ByteWriter answer;
      answer.byte(detail::no_such_group);
      answer.number(group.value());
      context_.calls.tell(from, std::move(answer).take());
    }
  }
  context_.work.set();
}

// Is this a request for a pre-vote in a region that this node has never held? The answer
// no_such_group then makes the sender send a snapshot. Regions that this node has left are
// excluded, because two removed replicas could otherwise recreate each other forever.
bool RaftTransport::lacks_replica_to_vote(GroupId group, const raft::Message& message) const {
  return message.type == raft::MessageType::pre_vote && !context_.groups.left().contains(group);
}

void RaftTransport::on_missing_group(NodeId from, GroupId group) {
  const raft::Node* const node = context_.groups.find(group);
  if (node == nullptr) return;
  const raft::Glance seen = node->glance();
  const bool is_leader = seen.role == raft::Role::leader;
  if (!is_leader && seen.leader != raft::no_node) return;
  raft::Message install;
  install.type = raft::MessageType::install_snapshot;
  install.from = context_.config.id;
  install.to = from;
  install.term = is_leader ? seen.term : raft::Term{};
  snapshots_.send(group, from, std::move(install));
}

// An outdated peer gets pings too. Otherwise it would tell its clients that this node is
// unreachable, and not why it is refused.
void RaftTransport::ping_all() {
  for (const NodeId node : context_.config.nodes)
    if (node != context_.config.id && (gate_.may_call(node) || gate_.probes().is_outdated(node)))
      context_.calls.tell(node, {});
}

bool RaftTransport::is_alive(NodeId node) const {
  if (context_.client.asker().health().is_stopping(node)) return false;
  const NodeConfig& config = context_.config;
  const Time past = context_.driver.now() - 2 * config.tick * config.election_ticks;
  const auto heard = last_heard_.find(node);
  return node == config.id || (heard != last_heard_.end() && heard->second >= past);
}

bool RaftTransport::takes_part(NodeId peer) const {
  const Time past = context_.driver.now() - context_.config.tick * context_.config.election_ticks;
  const auto batch = last_raft_batch_.find(peer);
  return batch != last_raft_batch_.end() && batch->second >= past;
}

std::vector<NodeId> RaftTransport::silent() const {
  std::vector<NodeId> nodes;
  for (const NodeId node : context_.config.nodes)
    if (!is_alive(node)) nodes.push_back(node);
  return nodes;
}

}  // namespace patina::cluster
