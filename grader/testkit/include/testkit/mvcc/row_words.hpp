// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Formats an engine's rows for a report, one per line, in the notation of table.hpp. The text
// points out a row that is stored under the wrong kind of key, or that cannot be decoded.
//
// Interface:
//   rows_text(view, before)   all rows. `before` has the old values of the rows that the last write
//                             touched, and + and - mark the changes. If not all rows fit, the
//                             changed rows are shown in preference to the others
//   rows_text(.., around)     if there are too many rows, shows those near this encoded key
//   batch_text(batch)         the first few changes of the batch
//   lookup_text(lookup)       the call, and the row that it found
// These functions use the learner's decoders (4a), which may crash. So call them only from a note's
// `describe` function, which runs in a child process.
// Thread rule: one thread.
#pragma once

#include <patina/storage/engine.hpp>

#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace testkit::mvcc {

// One read from an engine: a call on a View, or on one of that View's cursors.
struct Lookup {
  const char* call;
  patina::storage::Family family;
  std::optional<std::string> key;                            // the argument, if the call has one
  std::optional<std::pair<std::string, std::string>> found;  // a row's key and value
};

std::string rows_text(const patina::storage::View& view,
                      const std::optional<std::vector<patina::storage::Change>>& before,
                      const std::string& around = "");
std::string batch_text(const patina::storage::Batch& batch);
std::string lookup_text(const Lookup& lookup);

}  // namespace testkit::mvcc
