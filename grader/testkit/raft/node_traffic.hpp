// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// NodeTraffic: what a node's messages tell about the state that tasks 3f to 3i add.
//
// The learner designs that state, so a report cannot read it. It shows instead what the node has
// sent and received: sessions (3f), unanswered messages (3g), snapshot chunks (3h) and echoed
// rounds (3i). A node without these features gets no details.
//
// Interface:
//   on_tick(), on_received(), on_sent()   record the node's inputs and outputs
//   text_of(message), text_of(commands)   describe these, with the fields that matter to the node's
//                                         features
//   details(node, status)                 extra lines about the node's state, each starting with a
//                                         line break
// Thread rule: one thread.
#pragma once

#include <patina/raft/config.hpp>
#include <patina/raft/node.hpp>

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace testkit::raft {

class NodeTraffic {
 public:
  explicit NodeTraffic(const patina::raft::Config& config);

  void on_tick() { ++now_; }
  void on_received(const patina::raft::Message& message, patina::raft::Term own_term);
  void on_sent(const patina::raft::Ready& ready);

  void show_rounds() { shows_rounds_ = true; }
  bool shows_time() const { return config_.features.async || config_.features.lease; }

  std::string text_of(const patina::raft::Message& message) const;
  std::string text_of(std::span<const patina::raft::Bytes> commands) const;
  std::string details(const patina::raft::Node& node, const patina::raft::Status& status) const;

 private:
  struct Batch {
    patina::raft::Index last;
    std::uint64_t bytes = 0;
  };
  struct Piece {
    std::uint64_t offset = 0;
    std::uint64_t round = 0;
    patina::raft::Ticks sent_at = 0;
  };
  struct Link {
    std::optional<std::uint64_t> session;
    std::vector<Batch> batches;
    std::optional<Piece> piece;
    std::uint64_t round_echoed = 0;
  };

  void on_sent(const patina::raft::Message& message);
  std::string peer_details(const patina::raft::PeerStatus& peer, const Link& link) const;
  std::string limits_text(const patina::raft::Node& node, const patina::raft::Status& status) const;

  patina::raft::Config config_;
  bool shows_rounds_;
  patina::raft::Ticks now_ = 0;
  std::optional<patina::raft::Ticks> heard_leader_at_;
  patina::raft::Term led_term_;  // the term of leadership that links_ describes
  std::map<patina::raft::NodeId, Link> links_;
  std::map<std::uint64_t, patina::raft::Ticks> round_sent_at_;
};

}  // namespace testkit::raft
