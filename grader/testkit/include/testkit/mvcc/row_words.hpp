// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// An engine's rows for a report, one on each line, in the notation of table.hpp. A row that is
// stored under the wrong kind of key, or that does not decode, says so.
//
// Interface:
//   rows_text(view, before)   `before` has the old values of the rows that the last write touched;
//                             + and - mark what differs, and these rows are the last to be left out
//   batch_text(batch)         its first changes
// It decodes with the code under judgement (4a), so only a note's `describe` calls it.
// Thread rule: one thread.
#pragma once

#include <patina/storage/engine.hpp>

#include <optional>
#include <string>
#include <vector>

namespace testkit::mvcc {

std::string rows_text(const patina::storage::View& view,
                      const std::optional<std::vector<patina::storage::Change>>& before);
std::string batch_text(const patina::storage::Batch& batch);

}  // namespace testkit::mvcc
