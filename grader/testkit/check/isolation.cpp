// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/check/isolation.hpp>

#include "isolation_links.hpp"
#include "isolation_versions.hpp"

#include <algorithm>
#include <stdexcept>
#include <utility>

namespace testkit::isolation {

namespace {

void refuse_if_too_large(const IsolationHistory& history) {
  std::size_t values = 0;
  for (const TransactionRecord& transaction : history.transactions())
    for (const Operation& operation : transaction.operations) values += operation.values.size();
  const auto refuse = [](std::size_t count, const std::string& what, std::size_t limit) {
    if (count > limit)
      throw std::length_error("a history of " + std::to_string(count) + " " + what +
                              " is too large to be judged: the limit is " + std::to_string(limit));
  };
  refuse(history.transactions().size(), "transactions", transactions_max);
  refuse(values, "values", values_max);
}

// Does this one need nothing but the answers?
bool is_of_reads(const Look& look) {
  return look.has_snapshots && !look.has_timestamps && !look.has_times;
}

// From the plainest reasons to all of them: what breaks by few is told by few.
std::vector<Look> looks_at(const IsolationHistory& history, Level level) {
  const bool is_strict = level == Level::strict_snapshot || level == Level::strict_serializable;
  const bool is_serial = level == Level::serializable || level == Level::strict_serializable;
  const auto& all = history.transactions();
  const bool has_timestamps = std::any_of(all.begin(), all.end(), [](const TransactionRecord& one) {
    return one.start_timestamp || one.commit_timestamp;
  });
  const bool has_calls = std::any_of(
      all.begin(), all.end(), [](const TransactionRecord& one) { return one.began.has_value(); });
  std::vector<Look> looks(3);
  looks[1].has_reads = looks[2].has_reads = looks[2].has_misses = true;
  const auto add = [&](bool Look::*what) {
    looks.push_back(looks.back());
    looks.back().*what = true;
  };
  if (has_timestamps) add(&Look::has_timestamps);
  if (is_strict) add(&Look::has_times);
  looks.back().is_thorough = true;
  Look serial = looks.back();
  serial.has_snapshots = false;
  if (is_strict && has_calls) add(&Look::has_calls);
  if (is_serial) looks.push_back(serial);
  return looks;
}

}  // namespace

std::optional<Violation> check_isolation(const IsolationHistory& history, Level level) {
  refuse_if_too_large(history);
  const Versions versions(history);
  if (versions.found()) return versions.found();
  std::vector<Step> smallest;
  Look found_by;
  for (const Look& look : looks_at(history, level)) {
    if (!smallest.empty() && (smallest.size() <= 2 || !is_of_reads(look))) break;
    if (look.has_calls)
      if (std::optional<Violation> overlap = overlapping_writers(versions)) return overlap;
    std::vector<Step> steps = cycle(versions, look);
    if (steps.empty() || (!smallest.empty() && steps.size() >= smallest.size())) continue;
    smallest = std::move(steps);
    found_by = look;
  }
  if (smallest.empty()) return std::nullopt;
  return tell(versions, found_by, smallest);
}

}  // namespace testkit::isolation
