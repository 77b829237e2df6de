// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "node_picture.hpp"

#include <algorithm>
#include <cstdint>

namespace testkit::raft {
namespace {

constexpr std::uint64_t pictured_entries_max = 10;
constexpr std::size_t pictured_peers_max = 6;
constexpr std::size_t change_columns_max = 54;

std::string entry_position(const patina::raft::LastEntry& entry) {
  return to_string(entry.index) + ":" + to_string(entry.term);
}

std::string node_or_nobody(patina::raft::NodeId node) {
  return node == patina::raft::no_node ? "nobody" : "node " + to_string(node);
}

std::string pictured_log(const NodePicture& picture) {
  const patina::raft::Status& status = picture.status;
  std::string text;
  if (status.snapshot_index != patina::raft::Index{})
    text = " snapshot of " + entry_position({status.snapshot_index, status.snapshot_term});
  if (status.last.index > status.snapshot_index + picture.log_end.size()) text += " ...";
  for (const patina::raft::LastEntry& entry : picture.log_end) text += " " + entry_position(entry);
  return text.empty() ? "empty" : text.substr(1);
}

// Returns true iff the members are just the voters 1 to n, as in most tests. A report does not
// print such a configuration, because the list of peers already shows it.
bool has_plain_members(const patina::raft::Configuration& members) {
  return !members.is_joint() && members.learners.empty() && !members.voters.empty() &&
         members.voters.back() == patina::raft::NodeId{members.voters.size()};
}

}  // namespace

NodePicture picture_of(const patina::raft::Node& node) {
  NodePicture picture{node.status(), {}, {}};
  const std::uint64_t last = picture.status.last.index.value();
  const std::uint64_t base =
      std::max(picture.status.snapshot_index.value(), last - std::min(last, pictured_entries_max));
  for (patina::raft::Index index{base + 1}; index.value() <= last; ++index)
    picture.log_end.push_back({index, node.entry(index).term});
  return picture;
}

std::string state_text(const NodePicture& picture) {
  const patina::raft::Status& status = picture.status;
  std::string text = node_or_nobody(status.id) + ": " + std::string(name_of(status.role)) +
                     " in term " + to_string(status.term);
  if (status.role != patina::raft::Role::leader)
    text += ", voted for " + node_or_nobody(status.vote);
  text += ", commit " + to_string(status.commit);
  const std::string log = "log (index:term) " + pictured_log(picture);
  text += (text.size() + log.size() < 72 ? ", " : "\n  ") + log;
  if (!has_plain_members(status.configuration))
    text += "\n  members: " + std::string(status.configuration.encode().view());
  if (status.role != patina::raft::Role::leader) return text;
  for (std::size_t i = 0; i < std::min(status.peers.size(), pictured_peers_max); ++i)
    text += "\n  peer " + to_string(status.peers[i].id) + ": match_index " +
            to_string(status.peers[i].match_index) + ", next_index " +
            to_string(status.peers[i].next_index);
  return text;
}

std::string change_text(const NodePicture& before, const NodePicture& after) {
  std::string text;
  const auto add = [&](const std::string& name, const std::string& was, const std::string& is) {
    if (was == is) return;
    const std::string change = name + " " + was + " -> " + is;
    const std::size_t column = text.size() - (text.rfind('\n') + 1);
    if (!text.empty()) text += column + change.size() < change_columns_max ? ", " : ",\n    ";
    text += change;
  };
  const patina::raft::Status& was = before.status;
  const patina::raft::Status& is = after.status;
  add("role", std::string(name_of(was.role)), std::string(name_of(is.role)));
  add("term", to_string(was.term), to_string(is.term));
  add("vote", node_or_nobody(was.vote), node_or_nobody(is.vote));
  add("leader", node_or_nobody(was.leader), node_or_nobody(is.leader));
  add("last entry", entry_position(was.last), entry_position(is.last));
  add("snapshot", to_string(was.snapshot_index), to_string(is.snapshot_index));
  add("commit", to_string(was.commit), to_string(is.commit));
  add("members", std::string(was.configuration.encode().view()),
      std::string(is.configuration.encode().view()));
  for (const patina::raft::PeerStatus& peer : is.peers) {
    const auto old = std::find_if(was.peers.begin(), was.peers.end(),
                                  [&](const auto& each) { return each.id == peer.id; });
    if (old == was.peers.end()) continue;
    const std::string name = "peer " + to_string(peer.id) + "'s ";
    add(name + "match_index", to_string(old->match_index), to_string(peer.match_index));
    add(name + "next_index", to_string(old->next_index), to_string(peer.next_index));
  }
  return text;
}

}  // namespace testkit::raft
