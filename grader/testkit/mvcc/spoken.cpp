// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/spoken.hpp>

namespace testkit::mvcc {

std::string moment_of(patina::mvcc::Timestamp timestamp) {
  const std::uint64_t ms = milliseconds_of(timestamp);
  const std::uint64_t count =
      timestamp.value() & ((std::uint64_t{1} << patina::mvcc::timestamp_count_bits) - 1);
  std::string text = "@" + std::to_string(ms < world_began_ms ? ms : ms - world_began_ms);
  return count == 0 ? text : text + "+" + std::to_string(count);
}

std::string list_of(const std::vector<std::string>& keys) {
  std::string text;
  for (const std::string& key : keys) text += " " + key;
  return text;
}

namespace {

struct RequestWords {
  std::string operator()(const patina::mvcc::Get& asked) const {
    return "Get " + asked.key + " " + moment_of(asked.at);
  }
  std::string operator()(const patina::mvcc::Scan& asked) const {
    return "Scan from \"" + asked.begin + "\" " + moment_of(asked.at);
  }
  std::string operator()(const patina::mvcc::Prewrite& asked) const {
    std::string text = "Prewrite";
    for (const patina::mvcc::Mutation& each : asked.mutations) text += " " + each.key;
    return text + of(asked.start);
  }
  std::string operator()(const patina::mvcc::Commit& asked) const {
    return "Commit" + list_of(asked.keys) + of(asked.start) + " " + moment_of(asked.commit);
  }
  std::string operator()(const patina::mvcc::Rollback& asked) const {
    return "Rollback" + list_of(asked.keys) + of(asked.start);
  }
  std::string operator()(const patina::mvcc::CheckStatus& asked) const {
    return "CheckStatus " + asked.primary + of(asked.start);
  }
  std::string operator()(const patina::mvcc::Resolve& asked) const {
    return "Resolve" + list_of(asked.keys) + of(asked.start) +
           (asked.commit ? " committed " + moment_of(*asked.commit) : " rolled back");
  }
  std::string operator()(const patina::mvcc::Heartbeat& asked) const {
    return "Heartbeat " + asked.primary + of(asked.start);
  }
  std::string operator()(const patina::mvcc::Hold& asked) const {
    return "Hold " + asked.key + of(asked.start);
  }
  std::string operator()(const patina::mvcc::Release& asked) const {
    return "Release" + list_of(asked.keys) + of(asked.start);
  }
  std::string operator()(const patina::mvcc::Collect& asked) const {
    static constexpr const char* words[] = {"close", "locks", "remove"};
    return std::string("Collect ") + words[static_cast<int>(asked.step)] + " from \"" +
           asked.begin + "\" " + moment_of(asked.safepoint);
  }
  std::string operator()(const patina::mvcc::CheckSecondaries& asked) const {
    return "CheckSecondaries" + list_of(asked.keys) + of(asked.start);
  }

 private:
  // A transaction is named by its start timestamp.
  static std::string of(patina::mvcc::Timestamp start) { return " of " + moment_of(start); }
};

}  // namespace

std::string words_of(const patina::mvcc::Request& request) {
  return std::visit(RequestWords(), request);
}

namespace {

struct AnswerWords {
  std::string operator()(const patina::mvcc::Get::Answer& told) const {
    if (told.blocker) return "locked by " + moment_of(told.blocker->lock.start);
    return told.value ? "\"" + *told.value + "\"" : "no such key";
  }
  std::string operator()(const patina::mvcc::Scan::Answer& told) const {
    std::size_t locked = 0;
    for (const patina::mvcc::Scan::Row& row : told.rows) locked += row.blocker.has_value() ? 1 : 0;
    return std::to_string(told.rows.size()) + " rows, " + std::to_string(locked) + " locked";
  }
  std::string operator()(const patina::mvcc::Prewrite::Answer& told) const {
    if (told.committed) return "committed " + moment_of(*told.committed);
    if (told.conflict) return "conflict at " + told.conflict->key;
    if (told.blockers.empty()) return "locked";
    return told.blockers[0].key + " locked by " + moment_of(told.blockers[0].lock.start);
  }
  std::string operator()(const patina::mvcc::Commit::Answer& told) const {
    static constexpr const char* words[] = {"committed", "rolled back", "too early"};
    return words[static_cast<int>(told.outcome)];
  }
  std::string operator()(const patina::mvcc::Rollback::Answer& told) const {
    return told.committed ? "committed " + moment_of(*told.committed) : "rolled back";
  }
  std::string operator()(const patina::mvcc::CheckStatus::Answer& told) const {
    static constexpr const char* words[] = {"live", "committed", "rolled back", "unknown"};
    return words[static_cast<int>(told.state)];
  }
  std::string operator()(const patina::mvcc::Resolve::Answer&) const { return "resolved"; }
  std::string operator()(const patina::mvcc::Heartbeat::Answer& told) const {
    return told.ttl_ms ? "lives for " + std::to_string(*told.ttl_ms) + "ms" : "no such lock";
  }
  std::string operator()(const patina::mvcc::Hold::Answer& told) const {
    static constexpr const char* words[] = {"held", "blocked", "changed", "ended", "deadlock"};
    return words[static_cast<int>(told.outcome)];
  }
  std::string operator()(const patina::mvcc::Release::Answer&) const { return "released"; }
  std::string operator()(const patina::mvcc::Collect::Answer& told) const {
    return std::to_string(told.removed) + " removed, " + std::to_string(told.locks.size()) +
           " locked" + (told.next ? ", more to do" : "");
  }
  std::string operator()(const patina::mvcc::CheckSecondaries::Answer& told) const {
    static constexpr const char* words[] = {"locked", "missing", "two phases", "rolled back",
                                            "committed"};
    return words[static_cast<int>(told.state)];
  }
};

}  // namespace

std::string words_of(const patina::mvcc::Answer& answer) {
  return std::visit(AnswerWords(), answer);
}

std::string details_of(const patina::mvcc::Request& request) {
  std::string text = words_of(request);
  if (const auto* const scan = std::get_if<patina::mvcc::Scan>(&request)) {
    if (scan->end) text += ", end \"" + *scan->end + "\"";
    if (scan->is_backward) text += ", backward";
    text += scan->since ? ", since " + moment_of(*scan->since)
                        : ", limit " + std::to_string(scan->limit);
    if (scan->since && !scan->passes.empty()) text += ", passes";
    for (const patina::mvcc::Timestamp passed : scan->passes)
      if (scan->since) text += " " + moment_of(passed);
  }
  if (const auto* const status = std::get_if<patina::mvcc::CheckStatus>(&request)) {
    if (status->reader != patina::mvcc::Timestamp())
      text += ", reader " + moment_of(status->reader);
    if (status->is_two_phase) text += ", is_two_phase";
  }
  std::visit(
      [&](const auto& asked) {
        if constexpr (requires { asked.ttl_ms; })
          text += ", ttl_ms " + std::to_string(asked.ttl_ms);
        if constexpr (requires { asked.is_whole; }) text += asked.is_whole ? ", is_whole" : "";
        if constexpr (requires { asked.secondaries; }) text += asked.secondaries ? ", async" : "";
        if constexpr (requires { asked.is_overdue; })
          text += asked.is_overdue ? ", is_overdue" : "";
      },
      request);
  return text;
}

std::string details_of(const patina::mvcc::Answer& answer) {
  const patina::mvcc::Timestamp none;
  std::string text = words_of(answer);
  if (const auto* const page = std::get_if<patina::mvcc::Collect::Answer>(&answer))
    if (page->next) text += " at \"" + *page->next + "\"";
  if (const auto* const status = std::get_if<patina::mvcc::CheckStatus::Answer>(&answer))
    if (status->secondaries) text += ", secondaries {" + list_of(*status->secondaries) + " }";
  std::visit(
      [&](const auto& told) {
        if constexpr (requires { told.commit; })
          text += told.commit == none ? "" : " " + moment_of(told.commit);
        if constexpr (requires { told.min_commit; }) {
          const patina::mvcc::Timestamp at = std::optional(told.min_commit).value_or(none);
          if (at != none) text += ", min_commit " + moment_of(at);
        }
      },
      answer);
  return text;
}

patina::mvcc::Timestamp transaction_of(const patina::mvcc::Request& request) {
  return std::visit(
      [](const auto& asked) {
        if constexpr (requires { asked.start; })
          return asked.start;
        else if constexpr (requires { asked.since; })
          return asked.since.value_or(asked.at);
        else if constexpr (requires { asked.at; })
          return asked.at;
        else
          return patina::mvcc::Timestamp();
      },
      request);
}

}  // namespace testkit::mvcc
