// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/workshop/referee.hpp>

#include <grader/course/catalogue.hpp>

namespace grader::workshop {
namespace {

using Type = RaftMessage::Type;

constexpr std::int64_t term_max = std::int64_t{1} << 48;
constexpr int election_ticks_min = 10;  // the default in lab 03's Config

bool is_message(const NodeInput& input, Type type) {
  return input.kind == NodeInput::Kind::step && input.message.type == type;
}

}  // namespace

// The sender of each message is set to `id` here, so that a node cannot impersonate another.
NodeReport report_of(const Json& json, int id, int nodes) {
  NodeReport report{text_in(json, "role"),
                    number_in(json, "term", 0, term_max),
                    static_cast<int>(number_in(json, "vote", 0, nodes)),
                    number_in(json, "elapsed", 0, term_max),
                    number_in(json, "timeout", 0, term_max),
                    {}};
  const auto sent = json.find("sent");
  const bool is_role =
      report.role == "follower" || report.role == "candidate" || report.role == "leader";
  if (!is_role || sent == json.end() || !sent->is_array() || std::ssize(*sent) > 2 * nodes)
    throw Refusal(400, say("workshop.http-malformed"));
  for (const Json& each : *sent)
    report.sent.push_back({static_cast<Type>(number_in(each, "type", 0, 3)), id,
                           static_cast<int>(number_in(each, "to", 1, nodes)),
                           number_in(each, "term", 0, term_max),
                           number_in(each, "granted", 0, 1) == 1});
  return report;
}

bool may_relay(const NodeInput& input, const RaftMessage& message) {
  if (message.to == message.from) return false;
  const bool is_reply = message.to == input.message.from;
  switch (message.type) {
    case Type::request_vote:
      return input.kind == NodeInput::Kind::tick;
    case Type::append_entries:
      return input.kind == NodeInput::Kind::tick || is_message(input, Type::vote_response);
    case Type::vote_response:
      return is_reply && is_message(input, Type::request_vote);
    case Type::append_response:
      return is_reply && is_message(input, Type::append_entries);
  }
  return false;
}

std::optional<BrokenRule> NodeReferee::judge(const NodeInput& input, const NodeReport& report) {
  if (auto broken = judge_term(input, report)) return broken;
  const bool is_current = input.message.term == term_;
  if (is_current && is_message(input, Type::append_entries)) ticks_ = 0;
  if (is_current && is_message(input, Type::vote_response) && input.message.is_granted)
    supporters_.insert(input.message.from);
  if (report.role != "follower") {
    if (auto broken = vote_for(id_)) return broken;
    supporters_.insert(id_);
  }
  if (report.role == "leader" && 2 * std::ssize(supporters_) <= nodes_)
    return BrokenRule{"raft.majority", say("workshop.miscount", term_, supporters_.size(), nodes_)};
  for (const RaftMessage& sent : report.sent)
    if (auto broken = judge_message(input, report, sent)) return broken;
  return std::nullopt;
}

std::optional<BrokenRule> NodeReferee::judge_term(const NodeInput& input,
                                                  const NodeReport& report) {
  // A restarted node may report a higher term than before, because it may have stored a term that
  // it never reported. Its term must not go down.
  if (input.kind == NodeInput::Kind::start) {
    ticks_ = 0;
    supporters_.clear();
    if (report.term < term_ || report.term > term_max / 2)
      return BrokenRule{"raft.term-order", say("workshop.wrong-term", report.term, term_)};
  } else if (input.kind == NodeInput::Kind::tick && report.term == term_ + 1) {
    const int waited = std::exchange(ticks_, 0) + 1;
    if (waited < election_ticks_min)
      return BrokenRule{"raft.waits", say("workshop.too-early", waited, election_ticks_min)};
  } else {
    ticks_ = std::min(ticks_ + (input.kind == NodeInput::Kind::tick ? 1 : 0), election_ticks_min);
    const std::int64_t expected = std::max(term_, input.message.term);
    if (report.term != expected)
      return BrokenRule{"raft.term-order", say("workshop.wrong-term", report.term, expected)};
  }
  if (std::exchange(term_, report.term) != report.term) {
    vote_ = 0;
    supporters_.clear();
  }
  return std::nullopt;
}

std::optional<BrokenRule> NodeReferee::judge_message(const NodeInput& input,
                                                     const NodeReport& report,
                                                     const RaftMessage& sent) {
  if (sent.term != term_)
    return BrokenRule{"raft.term-order", say("workshop.wrong-term", sent.term, term_)};
  if (sent.type == Type::append_entries && report.role != "leader")
    return BrokenRule{"raft.election-safety", say("workshop.false-heartbeat", report.role, term_)};
  if (sent.type == Type::request_vote) return vote_for(id_);
  if (sent.type != Type::vote_response || !sent.is_granted) return std::nullopt;
  if (!is_message(input, Type::request_vote) || input.message.term != term_)
    return BrokenRule{"raft.term-order", say("workshop.unasked-vote", sent.to, term_)};
  ticks_ = 0;
  return vote_for(sent.to);
}

std::optional<BrokenRule> NodeReferee::vote_for(int candidate) {
  if (vote_ != 0 && vote_ != candidate)
    return BrokenRule{"raft.one-vote", say("workshop.double-vote", term_, vote_, candidate)};
  vote_ = candidate;
  return std::nullopt;
}

}  // namespace grader::workshop
