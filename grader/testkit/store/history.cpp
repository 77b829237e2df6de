// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "history.hpp"

namespace testkit::store {

namespace {

std::optional<std::string> unless_empty(const std::string& value) {
  return value.empty() ? std::nullopt : std::optional(value);
}

}  // namespace

std::string unique_value(const Request& request) {
  return "c" + std::to_string(request.client) + "." + std::to_string(request.id);
}

std::uint32_t record_request(linearizable::KvHistory& history, const Request& request,
                             std::uint64_t event) {
  using Kind = linearizable::Request::Kind;
  constexpr Kind kinds[] = {Kind::get, Kind::put, Kind::swap};
  // To the checker, a key with the empty value is missing.
  const bool erases = request.operation == Operation::put && request.value.empty();
  const Kind kind = erases ? Kind::erase : kinds[static_cast<int>(request.operation)];
  const std::uint32_t call =
      history.asks(static_cast<std::uint32_t>(request.client),
                   {kind, request.key, request.value, unless_empty(request.expected)}, event);
  history.set_request_id(call, request.id);
  return call;
}

linearizable::Answer answer_for_checker(const Request& request, const Reply& reply) {
  linearizable::Answer answer;
  if (request.operation == Operation::get) answer.value = unless_empty(reply.value);
  if (request.operation == Operation::cas) answer.is_swapped = reply.is_swapped;
  return answer;
}

void note_seen_value(std::string& seen, const Request& request, const Reply& reply) {
  if (request.operation == Operation::get) {
    seen = reply.value;
  } else if (request.operation == Operation::put || reply.is_swapped) {
    seen = request.value;
  }
}

void judge_history(sim::Run& run, const linearizable::KvHistory& history,
                   const linearizable::Budget& budget) {
  const linearizable::Judgement judgement = history.judge(budget);
  if (judgement.verdict == linearizable::Verdict::broken)
    run.fail("design.linearizable", judgement.text, judgement.events);
}

}  // namespace testkit::store
