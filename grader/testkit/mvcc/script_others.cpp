// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/script_others.hpp>

namespace testkit::mvcc {

std::string first_key(const Command& command) {
  return command.words.empty() ? "" : command.words[0];
}

std::string status(ScriptStore& store, const Command& command) {
  const patina::mvcc::Timestamp reader{command.number("reader", 0)};
  const auto answer = store.apply(patina::mvcc::check_status(
      *store.view(),
      {first_key(command), command.start(), reader,
       patina::mvcc::make_timestamp(command.number("after", 0)), command.has("overdue")}));
  using State = patina::mvcc::CheckStatus::State;
  if (answer.state == State::committed) return "committed at " + to_string(answer.commit);
  if (answer.state == State::rolled_back) return "rolled back";
  if (answer.state == State::unknown) return "neither locked nor decided yet";
  const bool may_pass = reader != patina::mvcc::Timestamp{} && answer.min_commit > reader;
  return "under way" + (may_pass ? ", and commits behind " + to_string(reader) : std::string());
}

std::string rollback(ScriptStore& store, const Command& command) {
  const auto answer =
      store.apply(patina::mvcc::rollback(*store.view(), {command.start(), command.words}));
  return answer.committed ? "too late: committed at " + to_string(*answer.committed)
                          : "rolled back";
}

std::string resolve(ScriptStore& store, const Command& command) {
  const auto commit = command.has_commit() ? std::optional(command.commit()) : std::nullopt;
  store.apply(patina::mvcc::resolve(*store.view(), {command.start(), commit, command.words}));
  return "done";
}

std::string heartbeat(ScriptStore& store, const Command& command) {
  const auto answer = store.apply(patina::mvcc::heartbeat(
      *store.view(), {first_key(command), command.start(), command.number("ttl", 1000)}));
  return answer.ttl_ms ? "lives " + std::to_string(*answer.ttl_ms) + " ms" : "it has no lock there";
}

Verbs script_others() {
  Verbs verbs = script_phases();
  verbs.insert(
      {{"status", status}, {"rollback", rollback}, {"resolve", resolve}, {"heartbeat", heartbeat}});
  return verbs;
}

}  // namespace testkit::mvcc
