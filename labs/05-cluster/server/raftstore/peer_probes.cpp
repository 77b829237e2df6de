// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/peer_probes.hpp>

#include <patina/cluster/calls.hpp>
#include <patina/codecs/question_codecs.hpp>

#include <utility>

namespace patina::cluster {

std::string outdated_text(const std::vector<NodeId>& nodes) {
  std::string ids;
  for (const NodeId node : nodes) ids += (ids.empty() ? "" : ", ") + raft::to_string(node);
  return (nodes.size() == 1 ? "node " + ids + " runs" : "nodes " + ids + " run") +
         " a release before 0.7.0, which cannot work with 0.8.0. Upgrade every node to 0.7.0 " +
         "first, or stop all nodes and start them all with the new release";
}

Task<bool> PeerProbes::probe(NodeId peer) {
  if (passed_.contains(peer)) co_return true;
  std::string question(survey_tag);
  const Time deadline = context_.driver.now() + context_.config.patience.request;
  const auto answer = co_await context_.calls.call(peer, std::move(question), deadline);
  if (!answer.has_value()) co_return false;
  if (from_bytes<Reply>(answer.value())) {
    reached_.erase(peer);
    outdated_.insert(peer);
    co_return false;
  }
  outdated_.erase(peer);
  reached_.insert(peer);
  passed_.insert(peer);
  co_return true;
}

std::vector<NodeId> PeerProbes::outdated_members() const {
  std::vector<NodeId> nodes = context_.config.nodes;
  std::erase_if(nodes, [this](NodeId node) { return !is_outdated(node); });
  return nodes;
}

std::optional<NodeError> PeerProbes::lack_of_quorum() const {
  const std::vector<NodeId> nodes = outdated_members();
  if (2 * nodes.size() < context_.config.nodes.size()) return std::nullopt;
  return NodeError{NodeError::Kind::foreign, outdated_text(nodes)};
}

// An outdated node shows the error's text to its clients.
Task<std::string> PeerProbes::turn_away(NodeId peer) const {
  std::string why;
  if (is_outdated(peer)) why = outdated_text(std::vector<NodeId>(1, peer));
  const Reply reply = trouble_of(Trouble::Kind::unknown_region, std::move(why));
  co_return to_bytes(reply);
}

}  // namespace patina::cluster
