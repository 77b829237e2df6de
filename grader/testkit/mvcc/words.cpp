// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/words.hpp>

namespace testkit::mvcc {

std::string printable(std::string_view bytes) {
  static constexpr char digits[] = "0123456789abcdef";
  std::string text;
  for (const char c : bytes) {
    const auto byte = static_cast<unsigned char>(c);
    if (byte >= 0x20 && byte < 0x7f)
      text += c;
    else
      text.append({'\\', digits[byte / 16], digits[byte % 16]});
  }
  return text;
}

std::string short_text(std::string_view value) {
  if (value.size() < 20 || value.find_first_not_of(value[0]) != value.npos) return printable(value);
  return printable(value.substr(0, 1)) + "*" + std::to_string(value.size());
}

std::string long_text(const std::string& word) {
  const std::size_t star = word.find('*');
  return star == word.npos ? word : std::string(std::stoul(word.substr(star + 1)), word[0]);
}

std::string describe(const patina::mvcc::Lock& lock) {
  const std::string_view kind = is_held(lock) ? "held" : name_of(lock.kind);
  std::string text = "lock " + std::string(kind) + " " + to_string(lock.start);
  if (lock.short_value) text += " " + short_text(*lock.short_value);
  return text;
}

std::string describe(const patina::mvcc::Record& record) {
  std::string text = std::string(name_of(record.kind)) + " " + to_string(record.start);
  if (record.short_value) text += " " + short_text(*record.short_value);
  return text;
}

std::string in_full(patina::mvcc::Timestamp timestamp) {
  if (timestamp == patina::mvcc::newest) return "newest";
  const std::uint64_t ms = milliseconds_of(timestamp);
  const std::uint64_t count = timestamp.value() - patina::mvcc::make_timestamp(ms).value();
  return "@" + (ms == 0 ? "" : std::to_string(ms) + "+") + std::to_string(count);
}

std::string in_full(const patina::mvcc::Lock& lock) {
  std::string text = "lock " + std::string(name_of(lock.kind)) + " " + to_string(lock.start);
  if (lock.short_value) text += " \"" + short_text(*lock.short_value) + "\"";
  text += " (primary \"" + short_text(lock.primary) + "\", ttl_ms " + std::to_string(lock.ttl_ms) +
          ", min_commit " + in_full(lock.min_commit);
  if (!lock.secondaries) return text + ")";
  text += ", secondaries:";
  for (const std::string& key : *lock.secondaries) text += " " + printable(key);
  return text + ")";
}

std::string in_full(const patina::mvcc::Blocker& blocker) {
  return "blocked at " + printable(blocker.key) + " by " + in_full(blocker.lock);
}

std::string in_full(const patina::mvcc::Get::Answer& answer) {
  const std::string value = answer.value ? "\"" + short_text(*answer.value) + "\"" : "no value";
  return answer.blocker ? value + ", " + in_full(*answer.blocker) : value;
}

std::string in_full(const patina::mvcc::Scan::Row& row) {
  const std::string text = printable(row.key) + "=" + short_text(row.value);
  return row.blocker ? text + " " + in_full(*row.blocker) : text;
}

std::string in_full(const patina::mvcc::Prewrite::Conflict& conflict) {
  return "conflict at " + printable(conflict.key) + " with " + to_string(conflict.with) +
         ", committed " + in_full(conflict.committed);
}

std::string in_full(const patina::mvcc::Prewrite::Answer& answer) {
  std::string text;
  if (answer.committed) text += "; committed " + in_full(*answer.committed);
  if (answer.conflict) text += "; " + in_full(*answer.conflict);
  for (const patina::mvcc::Blocker& blocker : answer.blockers) text += "; " + in_full(blocker);
  if (answer.min_commit) text += "; min_commit " + in_full(*answer.min_commit);
  return text.empty() ? "locked (an empty answer)" : text.substr(2);
}

std::string in_full(patina::mvcc::CheckSecondaries::State state) {
  static constexpr const char* names[] = {"locked", "missing", "two_phase", "rolled_back",
                                          "committed"};
  return names[static_cast<int>(state)];
}

}  // namespace testkit::mvcc
