// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/node/served_question.hpp>

namespace patina::cluster {

std::string_view kind_of(const Question& question) {
  static constexpr std::string_view requests[] = {
      "get",     "scan",      "prewrite",          "commit", "rollback", "check-status",
      "resolve", "heartbeat", "check-secondaries", "hold",   "release",  "collect"};
  static constexpr std::string_view others[] = {
      "request",         "split",        "timestamps", "find-region",     "report-region",
      "new-group",       "page",         "plan",       "read-point",      "members",
      "describe-region", "greet",        "join-node",  "remove-node",     "oldest-transaction",
      "report-wait",     "declare-zone", "placement",  "announce-restore"};
  static_assert(std::size(requests) == std::variant_size_v<mvcc::Request>);
  static_assert(std::size(others) == std::variant_size_v<Question>);
  const auto* const asked = std::get_if<AskRegion>(&question);
  if (asked != nullptr && asked->batch_get) return "get";  // a batch get is sent as a Scan
  return asked != nullptr ? requests[asked->request.index()] : others[question.index()];
}

mvcc::Timestamp transaction_of(const Question& question) {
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

Epoch epoch_of(const Question& question) {
  if (const auto* const ask = std::get_if<AskRegion>(&question)) return ask->epoch;
  if (const auto* const ask = std::get_if<AskPlan>(&question)) return ask->epoch;
  return Epoch{std::numeric_limits<std::uint64_t>::max()};
}

QuestionWatch::QuestionWatch(const Hear& hear, Driver& driver, NodeId from,
                             const Question& question)
    : hear_(hear), driver_(driver) {
  if (!hear_) return;
  served_ = {from, kind_of(question), transaction_of(question)};
  begun_ = driver_.now();
}

QuestionWatch::~QuestionWatch() {
  if (!hear_) return;
  served_.took = driver_.now() - begun_;
  hear_(served_);
}

void QuestionWatch::answered() { served_.is_answered = true; }

}  // namespace patina::cluster
