// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/answer_plan.hpp>

#include <patina/mvcc/client.hpp>
#include <server/raftstore/scan_steps.hpp>
#include <server/raftstore/sql_columns.hpp>
#include <server/raftstore/store_context.hpp>

namespace patina::cluster {

namespace {

// Limits the memory of a decoded row: a null takes one byte in a stored value, but forty in memory.
bool has_too_many_cells(std::string_view value) {
  constexpr std::uint64_t cells_max = 256;
  return value.starts_with('\0') && ByteReader(value.substr(1)).number() > cells_max;
}

Reply page_of(Plan plan, mvcc::Scan::Answer scanned, const std::optional<KeyRange>& unread) {
  PlanPage page;
  page.blockers = mvcc::blockers_of(scanned);
  if (!page.blockers.empty()) return page;
  if (unread) page.next = unread->begin;
  if (scanned.has_more && !scanned.rows.empty()) page.next = scanned.rows.back().key + '\0';
  std::vector<Row> rows;
  for (mvcc::Scan::Row& each : scanned.rows) {
    ++page.rows_read;
    page.bytes_read += each.key.size() + each.value.size();
    const bool is_raw = !each.value.starts_with('\0');
    std::optional<Row> row;
    if (!has_too_many_cells(each.value)) row = row_of(each.key, std::move(each.value));
    if (!row)
      return trouble_of(Trouble::Kind::failed,
                        "the value of " + each.key + " is no row: leave that key out of the range");
    if (std::optional<std::string> why = sql_objection(plan, *row, is_raw))
      return trouble_of(Trouble::Kind::failed, std::move(*why));
    rows.push_back(std::move(*row));
  }
  add_derived_columns(plan, rows);
  page.rows = evaluate_plan(plan, rows);
  return page;
}

}  // namespace

Task<Reply> answer_plan(Replica& replica, AskPlan asked) {
  // A limit of 0 would make no progress.
  const std::uint64_t limit = std::max<std::uint64_t>(asked.rows_max, 1);
  mvcc::Scan scan{asked.keys.begin, asked.keys.end, asked.at, limit, false, asked.passes};
  const std::optional<KeyRange> unread = narrow_scan(replica.store(), scan, first_step_keys(scan));
  AskRegion question{asked.group, asked.epoch, std::move(scan)};
  Reply reply = co_await replica.ask(std::move(question));
  auto* const answer = std::get_if<mvcc::Answer>(&reply);
  if (answer == nullptr) co_return reply;
  auto& scanned = std::get<mvcc::Scan::Answer>(*answer);
  co_return page_of(std::move(asked.plan), std::move(scanned), unread);
}

}  // namespace patina::cluster
