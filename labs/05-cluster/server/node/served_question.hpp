// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ServedQuestion: what a node tells of a question that another node, or itself, has asked.
//
// Interface:
//   kind_of(question)          its name for people and metrics: "prewrite", "timestamps"
//   transaction_of(question)   the start timestamp by which all nodes name its transaction; 0: it
//                              is of none
//   epoch_of(question)         the epoch of the region that it is for
//   QuestionWatch              measures a question, and tells when its Task ends, in whatever way:
//                              the asker may have given up, and such questions are the slowest
// Thread rule: the executor's thread.
#pragma once

#include <patina/async/driver.hpp>
#include <patina/cluster/questions.hpp>

#include <cstdint>
#include <functional>
#include <iterator>
#include <limits>
#include <string_view>
#include <type_traits>
#include <utility>
#include <variant>

namespace patina::cluster {

struct ServedQuestion {
  NodeId from;
  std::string_view kind;
  mvcc::Timestamp transaction;
  Time::duration took{};
  bool is_answered = false;
};

inline std::string_view kind_of(const Question& question) {
  static constexpr std::string_view requests[] = {
      "get",     "scan",      "prewrite",          "commit", "rollback", "check-status",
      "resolve", "heartbeat", "check-secondaries", "hold",   "release",  "collect"};
  static constexpr std::string_view others[] = {
      "request", "split", "timestamps", "find-region", "report-region",  "new-group",
      "page",    "plan",  "read-point", "members",     "describe-region"};
  static_assert(std::size(requests) == std::variant_size_v<mvcc::Request>);
  static_assert(std::size(others) == std::variant_size_v<Question>);
  const auto* const asked = std::get_if<AskRegion>(&question);
  return asked != nullptr ? requests[asked->request.index()] : others[question.index()];
}

inline mvcc::Timestamp transaction_of(const Question& question) {
  const auto* const asked = std::get_if<AskRegion>(&question);
  if (asked == nullptr) return {};
  return std::visit(
      [](const auto& request) {
        if constexpr (requires { request.start; })
          return request.start;
        else
          return mvcc::Timestamp{};
      },
      asked->request);
}

// The newest epoch there can be, if the question is for no region.
inline Epoch epoch_of(const Question& question) {
  if (const auto* const ask = std::get_if<AskRegion>(&question)) return ask->epoch;
  if (const auto* const ask = std::get_if<AskPlan>(&question)) return ask->epoch;
  return Epoch{std::numeric_limits<std::uint64_t>::max()};
}

class QuestionWatch {
 public:
  using Hear = std::function<void(const ServedQuestion&)>;

  // Without a listener it does nothing.
  QuestionWatch(const Hear& hear, Driver& driver, NodeId from, const Question& question)
      : hear_(hear), driver_(driver) {
    if (!hear_) return;
    served_ = {from, kind_of(question), transaction_of(question)};
    begun_ = driver_.now();
  }
  QuestionWatch(const QuestionWatch&) = delete;
  QuestionWatch& operator=(const QuestionWatch&) = delete;
  ~QuestionWatch() {
    if (!hear_) return;
    served_.took = driver_.now() - begun_;
    hear_(served_);
  }
  void answered() { served_.is_answered = true; }

 private:
  const Hear& hear_;
  Driver& driver_;
  ServedQuestion served_;
  Time begun_{};
};

}  // namespace patina::cluster
