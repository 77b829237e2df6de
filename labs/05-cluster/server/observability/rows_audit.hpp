// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What the rows of a node say: do they keep the rules of records.hpp, and what has a transaction
// left here?
//
// Interface:
//   audit_rows(view, from, rows_max)              breaches of the rules, each as a sentence
//   rows_of(view, transaction, from, rows_max)    its locks, records and long values, as sentences
//   RowsPage                                      the sentences, and the key to go on with
//
// Both look at whole keys from `from` on, and end behind the one with which they have seen rows_max
// rows. So the caller can let others work between two pages, each with a view of its own. The rules
// are those of one key, since other nodes may be ahead or behind with other regions:
//   - each row can be read;
//   - a key has one record of a transaction at most;
//   - a put or an erase was committed after it began, and a rollback stands where it began;
//   - a long value has its record or its lock, and each of these that needs a long value has it.
// Thread rule: pure functions.
#pragma once

#include <patina/storage/engine.hpp>
#include <server/observability/key_rows.hpp>
#include <server/observability/text.hpp>

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace patina::seeing {

struct RowsPage {
  std::vector<std::string> findings;
  std::uint64_t rows = 0;           // that were looked at
  std::optional<std::string> next;  // the key to go on with; none: that was the last one
};

namespace detail {

template <class Look>
RowsPage walk(const storage::View& view, std::string_view from, std::uint64_t rows_max,
              const Look& look) {
  RowsPage page;
  KeyWalk walk(view, from);
  while (std::optional<std::string> key = walk.key()) {
    if (page.rows >= rows_max) {
      page.next = std::move(key);
      break;
    }
    const KeyRows rows = walk.take(std::move(*key));
    page.rows += rows.count;
    look(rows, page.findings);
  }
  return page;
}

inline void audit_records(const KeyRows& rows, const auto& say) {
  std::set<mvcc::Timestamp> seen;
  std::set<mvcc::Timestamp> long_values = rows.values;
  const auto needs_value = [&](mvcc::Timestamp start, const char* who) {
    if (long_values.erase(start) == 0)
      say(std::string(who) + " of transaction " + to_string(start) + " has lost its long value");
  };
  for (const auto& [at, record] : rows.records) {
    const std::string whose = "transaction " + to_string(record.start);
    if (!seen.insert(record.start).second) say(whose + " has two records");
    const bool is_rollback = record.kind == mvcc::RecordKind::rollback;
    if (is_rollback && at != record.start) say("the rollback of " + whose + " is out of place");
    if (!is_rollback && at <= record.start) say(whose + " was committed before it began");
    if (record.kind == mvcc::RecordKind::put && !record.short_value)
      needs_value(record.start, "the record");
  }
  if (rows.lock && rows.lock->kind == mvcc::LockKind::put && !rows.lock->short_value)
    needs_value(rows.lock->start, "the lock");
  for (const mvcc::Timestamp left : long_values)
    say("a long value of transaction " + to_string(left) + " has neither record nor lock");
}

}  // namespace detail

inline RowsPage audit_rows(const storage::View& view, std::string_view from,
                           std::uint64_t rows_max) {
  return detail::walk(view, from, rows_max,
                      [](const KeyRows& rows, std::vector<std::string>& findings) {
                        const auto say = [&](const std::string& what) {
                          findings.push_back("key " + shown_key(rows.key) + ": " + what);
                        };
                        if (rows.unreadable > 0)
                          say(std::to_string(rows.unreadable) + " rows can't be read");
                        detail::audit_records(rows, say);
                      });
}

inline RowsPage rows_of(const storage::View& view, mvcc::Timestamp transaction,
                        std::string_view from, std::uint64_t rows_max) {
  return detail::walk(
      view, from, rows_max, [&](const KeyRows& rows, std::vector<std::string>& findings) {
        const std::string key = "key " + shown_key(rows.key) + ": ";
        if (rows.lock && rows.lock->start == transaction)
          findings.push_back(key + "locked for a " + std::string(name_of(rows.lock->kind)) +
                             "; the lock on " + shown_key(rows.lock->primary) + " decides");
        for (const auto& [at, record] : rows.records) {
          if (record.start != transaction) continue;
          const bool is_rollback = record.kind == mvcc::RecordKind::rollback;
          findings.push_back(key + (is_rollback ? std::string("rolled back")
                                                : std::string(name_of(record.kind)) +
                                                      ", committed at " + to_string(at)));
        }
      });
}

}  // namespace patina::seeing
