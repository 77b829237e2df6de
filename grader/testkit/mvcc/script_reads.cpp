// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/script_reads.hpp>

namespace testkit::mvcc {

std::string told(const patina::mvcc::Blocker& blocker) {
  return blocker.key + " is locked by " + to_string(blocker.lock.start) + ", primary " +
         blocker.lock.primary;
}

std::vector<patina::mvcc::Timestamp> passes_of(const Command& command) {
  if (!command.has("passes")) return {};
  return {Command::moment(command.options.at("passes"))};
}

void note_read(ScriptStore& store, patina::mvcc::Timestamp at) {
  if (at != patina::mvcc::newest) store.newest_read = std::max(store.newest_read, at);
}

std::string get(ScriptStore& store, const Command& command) {
  note_read(store, command.start());
  const std::string key = command.words.empty() ? "" : command.words[0];
  const auto answer =
      read(*store.view(), patina::mvcc::Get{key, command.start(), passes_of(command)});
  if (answer.blocker) return "blocked: " + told(*answer.blocker);
  return answer.value ? short_text(*answer.value) : "no value";
}

std::string scan(ScriptStore& store, const Command& command) {
  note_read(store, command.start());
  patina::mvcc::Scan scan;
  scan.at = command.start();
  if (!command.words.empty()) scan.begin = command.words[0];
  if (command.words.size() > 1) scan.end = command.words[1];
  scan.limit = command.number("limit", scan.limit);
  scan.is_backward = command.has("backward");
  scan.passes = passes_of(command);
  const patina::mvcc::Scan::Answer answer = read(*store.view(), scan);
  std::string text;
  for (const auto& [key, value, blocker] : answer.rows)
    text += (text.empty() ? "" : "; ") + (blocker ? told(*blocker) : key + "=" + short_text(value));
  return (text.empty() ? "no keys" : text) + (answer.has_more ? "; and more" : "");
}

Verbs script_reads() { return {{"get", get}, {"scan", scan}}; }

}  // namespace testkit::mvcc
