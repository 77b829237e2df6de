// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/observability/rows_audit.hpp>

#include <server/observability/key_rows.hpp>
#include <server/observability/text.hpp>

#include <set>
#include <utility>

namespace patina::seeing {
namespace detail {
namespace {

template <class Look>
RowsPage walk(const storage::View& view, std::string_view from, mvcc::Timestamp* version,
              std::uint64_t rows_max, const Look& look) {
  RowsPage page;
  KeyWalk walk(view, from);
  while (std::optional<std::string> key = walk.key()) {
    if (page.rows >= rows_max) {
      page.next = std::move(key);
      break;
    }
    // `*version` is a position within the key `from`. If GC has removed that key, begin the next
    // key at its newest version.
    if (version != nullptr && *key != from) *version = mvcc::newest;
    if (version != nullptr && (*version != mvcc::newest || walk.has_more_than(*key, rows_max))) {
      const KeyRows part = walk.take_part(*key, *version, rows_max);
      page.rows += part.count;
      look(part, page.findings);
      page.next = *version == mvcc::newest ? *key + '\0' : *key;
      break;
    }
    const KeyRows rows = walk.take(std::move(*key));
    page.rows += rows.count;
    look(rows, page.findings);
  }
  if (const auto failure = view.failure()) return {{failure->what}, page.rows, std::nullopt};
  return page;
}

void audit_records(const KeyRows& rows, const auto& say) {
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

}  // namespace
}  // namespace detail

RowsPage audit_rows(const storage::View& view, std::string_view from, std::uint64_t rows_max) {
  return audit_step(view, from, nullptr, rows_max);
}

RowsPage audit_step(const storage::View& view, std::string_view from, mvcc::Timestamp* version,
                    std::uint64_t rows_max) {
  return detail::walk(view, from, version, rows_max,
                      [](const KeyRows& rows, std::vector<std::string>& findings) {
                        const auto say = [&](const std::string& what) {
                          findings.push_back("key " + shown_key(rows.key) + ": " + what);
                        };
                        if (rows.unreadable > 0)
                          say(std::to_string(rows.unreadable) + " rows can't be read");
                        detail::audit_records(rows, say);
                      });
}

RowsPage rows_of(const storage::View& view, mvcc::Timestamp transaction, std::string_view from,
                 std::uint64_t rows_max) {
  return rows_of_step(view, transaction, from, nullptr, rows_max);
}

RowsPage rows_of_step(const storage::View& view, mvcc::Timestamp transaction, std::string_view from,
                      mvcc::Timestamp* version, std::uint64_t rows_max) {
  return detail::walk(
      view, from, version, rows_max, [&](const KeyRows& rows, std::vector<std::string>& findings) {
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
