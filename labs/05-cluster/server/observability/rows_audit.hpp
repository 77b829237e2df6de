// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What the rows of a node say: do they keep the rules of records.hpp, and what has a transaction
// left here?
//
// Interface:
//   audit_rows(view, from, rows_max)              breaches of the rules, each as a sentence
//   rows_of(view, transaction, from, rows_max)    its locks, records and long values, as sentences
//   RowsPage                                      the sentences, and the key to go on with
//   audit_step(...), rows_of_step(...)            the same, but a page may end within a key
//
// Both look at whole keys from `from` on, and end after the one with which they have seen rows_max
// rows. So the caller can let others work between two pages, each with a view of its own. The rules
// are those of one key, since other nodes may be ahead or behind with other regions:
//   - each row can be read;
//   - a key has one record of a transaction at most;
//   - a put or an erase was committed after it began, and a rollback stands where it began;
//   - a long value has its record or its lock, and each of these that needs a long value has it.
// If the view fails, its error is the page's only sentence, and the page is the last one.
// Thread rule: pure functions.
#pragma once

#include <patina/mvcc/timestamp.hpp>
#include <patina/storage/engine.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patina::seeing {

struct RowsPage {
  std::vector<std::string> findings;
  std::uint64_t rows = 0;           // that were looked at
  std::optional<std::string> next;  // the key to go on with; none: that was the last one
};

RowsPage audit_rows(const storage::View& view, std::string_view from, std::uint64_t rows_max);

RowsPage rows_of(const storage::View& view, mvcc::Timestamp transaction, std::string_view from,
                 std::uint64_t rows_max);

// These take a key with more than rows_max versions in parts, and apply the rules to each part.
// `version` says where to go on within page.next: start with mvcc::newest, and pass it in again.
// If it is null, keys stay whole.
RowsPage audit_step(const storage::View& view, std::string_view from, mvcc::Timestamp* version,
                    std::uint64_t rows_max);
RowsPage rows_of_step(const storage::View& view, mvcc::Timestamp transaction, std::string_view from,
                      mvcc::Timestamp* version, std::uint64_t rows_max);

}  // namespace patina::seeing
