// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// NodeReferee: judges one node of the finale by its own inputs and outputs alone, so that nobody is
// blamed for a neighbour's mistake.
//
// Interface:
//   NodeReferee referee(id, nodes)   judges node `id` in a cluster of `nodes` nodes
//   referee.judge(input, report)     returns the rule that the report breaks, if any
//   may_relay(input, message)        true iff a correct node may send such a message after this
//                                    input. Other messages only add traffic, and are dropped
//   report_of(json, id, nodes)       parses a report; throws a Refusal if it is malformed
//
// Two leaders in one term would need two majorities, and these share a node. So either a node has
// voted twice, or a leader has miscounted its votes. The referee detects both mistakes in the node
// that makes them, before its messages are relayed.
// Thread rule: one thread.
#pragma once

#include <grader/workshop/wire.hpp>

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace grader::workshop {

// The finale uses only the features of task 3a, so all logs are empty, and a message needs no other
// fields than these.
struct RaftMessage {
  enum class Type : std::uint8_t { request_vote, vote_response, append_entries, append_response };
  Type type{};
  int from = 0, to = 0;
  std::int64_t term = 0;
  bool is_granted = false;
};

struct NodeInput {
  enum class Kind : std::uint8_t { start, tick, step };
  Kind kind{};
  RaftMessage message = {};
};

struct NodeReport {
  std::string role = "follower";
  std::int64_t term = 0;
  int vote = 0;
  std::int64_t elapsed_ticks = 0, timeout_ticks = 0;
  std::vector<RaftMessage> sent;
};

struct BrokenRule {
  std::string rule, sentence;
};

NodeReport report_of(const Json& json, int id, int nodes);
bool may_relay(const NodeInput& input, const RaftMessage& message);

class NodeReferee {
 public:
  NodeReferee(int id, int nodes) : id_(id), nodes_(nodes) {}

  std::optional<BrokenRule> judge(const NodeInput& input, const NodeReport& report);
  // Returns how many votes the node has won in its current term.
  [[nodiscard]] std::size_t votes() const { return supporters_.size(); }

 private:
  std::optional<BrokenRule> judge_term(const NodeInput& input, const NodeReport& report);
  std::optional<BrokenRule> judge_message(const NodeInput& input, const NodeReport& report,
                                          const RaftMessage& sent);
  std::optional<BrokenRule> vote_for(int candidate);

  int id_, nodes_;
  std::int64_t term_ = 0;
  int vote_ = 0;              // the candidate that the node voted for in term_, or 0
  std::set<int> supporters_;  // the nodes that voted for this node in term_
  int ticks_ = 0;             // ticks since the node last had to reset its election timer
};

}  // namespace grader::workshop
