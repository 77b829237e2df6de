// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "node_traffic.hpp"

#include <algorithm>
#include <cstddef>
#include <string_view>

namespace testkit::raft {
namespace {

namespace core = patina::raft;
using core::MessageType;

constexpr std::size_t detailed_peers_max = 4;

std::string count_of(std::uint64_t count, std::string_view noun) {
  return std::to_string(count) + " " + std::string(noun) + (count == 1 ? "" : "s");
}

std::uint64_t entry_bytes(const core::Message& message) {
  std::uint64_t bytes = 0;
  for (const core::Entry& entry : message.entries) bytes += entry.data.size();
  return bytes;
}

bool is_from_leader(const core::Message& message) {
  return message.type == MessageType::append_entries ||
         message.type == MessageType::install_snapshot;
}

bool is_echo(const core::Message& message) {
  return message.type == MessageType::append_response ||
         message.type == MessageType::chunk_response;
}

}  // namespace

NodeTraffic::NodeTraffic(const core::Config& config)
    : config_(config), shows_rounds_(config.features.async || config.features.lease) {}

void NodeTraffic::on_received(const core::Message& message, core::Term own_term) {
  if (is_from_leader(message) && message.term >= own_term) heard_leader_at_ = now_;
  if (!is_echo(message) || message.term != led_term_) return;
  Link& link = links_[message.from];
  link.round_echoed = std::max(link.round_echoed, message.round);
  std::erase_if(link.batches, [&](const Batch& batch) {
    return message.is_granted && batch.last <= message.log_index;
  });
}

void NodeTraffic::on_sent(const core::Ready& ready) {
  for (const core::Message& message : ready.now) on_sent(message);
  for (const core::Message& message : ready.after_persist) on_sent(message);
}

void NodeTraffic::on_sent(const core::Message& message) {
  if (!is_from_leader(message)) return;
  if (message.term != led_term_) links_.clear();
  led_term_ = message.term;
  const core::Features& features = config_.features;
  Link& link = links_[message.to];
  if (features.membership) link.session = message.session;
  if (features.lease) round_sent_at_.emplace(message.round, now_);
  if (features.async && message.type == MessageType::install_snapshot)
    link.piece = Piece{message.offset, message.round, now_};
  if (!features.flow || message.entries.empty()) return;
  // If entries are sent again, the peer has rejected the earlier messages that carried them. Those
  // messages no longer count as in flight.
  std::erase_if(link.batches, [&](const Batch& batch) { return batch.last > message.log_index; });
  link.batches.push_back({message.entries.back().index, entry_bytes(message)});
}

std::string NodeTraffic::text_of(const core::Message& message) const {
  std::string text = core::describe(message);
  if (config_.features.flow && !message.entries.empty())
    text += ", " + count_of(entry_bytes(message), "byte");
  if (!message.chunk.is_empty()) text += ", " + count_of(message.chunk.size(), "byte");
  if (shows_rounds_ && message.round != 0)
    text += (message.chunk.is_empty() ? " round " : ", round ") + std::to_string(message.round);
  if (config_.features.membership && (is_from_leader(message) || is_echo(message)))
    text += " session " + std::to_string(message.session);
  if (message.is_transfer) text += " is_transfer";
  return text;
}

std::string NodeTraffic::text_of(std::span<const core::Bytes> commands) const {
  std::string text = count_of(commands.size(), "command");
  if (!config_.features.flow) return text;
  std::uint64_t bytes = 0;
  for (const core::Bytes& command : commands) bytes += command.size();
  return text + " of " + count_of(bytes, "byte");
}

std::string NodeTraffic::details(const core::Node& node, const core::Status& status) const {
  const bool leads = status.role == core::Role::leader;
  std::string text;
  if (config_.features.lease || (leads && config_.features.async))
    text += "\n  now is tick " + std::to_string(now_);
  if (config_.features.lease && !leads)
    text += heard_leader_at_
                ? "; it last heard a leader at tick " + std::to_string(*heard_leader_at_)
                : "; it has heard no leader since its start at tick 0";
  if (config_.features.lease)
    text += "\n  election_ticks_min " + std::to_string(config_.election_ticks_min) +
            ", clock_drift_ticks_max " + std::to_string(config_.clock_drift_ticks_max);
  if (!leads) return text;
  if (config_.features.flow) text += limits_text(node, status);
  if (status.term != led_term_) return text;
  for (std::size_t i = 0; i < std::min(status.peers.size(), detailed_peers_max); ++i)
    if (const auto link = links_.find(status.peers[i].id); link != links_.end())
      text += peer_details(status.peers[i], link->second);
  return text;
}

// Lists only the limits that the test has changed from their defaults.
std::string NodeTraffic::limits_text(const core::Node& node, const core::Status& status) const {
  const core::Config usual;
  std::string text;
  const auto add = [&text](std::string_view name, std::uint64_t limit, std::uint64_t usual_limit) {
    if (limit != usual_limit) text += "\n  " + std::string(name) + " is " + std::to_string(limit);
  };
  add("message_entries_max", config_.message_entries_max, usual.message_entries_max);
  add("message_bytes_max", config_.message_bytes_max, usual.message_bytes_max);
  add("inflight_messages_max", config_.inflight_messages_max, usual.inflight_messages_max);
  add("inflight_bytes_max", config_.inflight_bytes_max, usual.inflight_bytes_max);
  add("uncommitted_bytes_max", config_.uncommitted_bytes_max, usual.uncommitted_bytes_max);
  if (config_.uncommitted_bytes_max == usual.uncommitted_bytes_max) return text;
  std::uint64_t bytes = 0;
  for (core::Index i = std::max(status.commit, status.snapshot_index) + 1; i <= status.last.index;
       ++i)
    bytes += node.entry(i).data.size();
  return text + "; the entries after commit hold " + count_of(bytes, "byte");
}

std::string NodeTraffic::peer_details(const core::PeerStatus& peer, const Link& link) const {
  const std::string name = "\n  peer " + to_string(peer.id);
  std::string text;
  if (link.session) text += name + " was last sent session " + std::to_string(*link.session);
  std::uint64_t bytes = 0;
  for (const Batch& batch : link.batches) bytes += batch.bytes;
  if (config_.features.flow)
    text += name + " has " + count_of(link.batches.size(), "unacknowledged message") + " with " +
            count_of(bytes, "byte");
  if (link.piece)
    text += name + " was last sent a piece at tick " + std::to_string(link.piece->sent_at) +
            ": offset " + std::to_string(link.piece->offset) + ", round " +
            std::to_string(link.piece->round);
  if (const auto sent = round_sent_at_.find(link.round_echoed); sent != round_sent_at_.end())
    text += name + " has echoed round " + std::to_string(sent->first) +
            ", which was sent at tick " + std::to_string(sent->second);
  return text;
}

}  // namespace testkit::raft
