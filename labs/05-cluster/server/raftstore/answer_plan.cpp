// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/answer_plan.hpp>

#include <patina/mvcc/client.hpp>
#include <server/raftstore/evaluate_plan.hpp>

namespace patina::cluster {

namespace {

// A null takes one byte in a value, and forty in memory.
bool has_too_many_cells(std::string_view value) {
  constexpr std::uint64_t cells_max = 256;
  return value.starts_with('\0') && ByteReader(value.substr(1)).number() > cells_max;
}

// Puts each upper half that the plan measures behind the key, and renumbers the plan's columns.
void add_upper_halves(Plan& plan, std::vector<Row>& rows) {
  std::vector<std::uint64_t> halved;
  for (const Measure& each : plan.measures)
    if (each.column >= upper_half) halved.push_back(each.column - upper_half);
  if (halved.empty()) return;
  for (Row& row : rows) {
    Row halves(halved.size());
    for (std::size_t i = 0; i < halved.size(); ++i)
      if (const auto* const whole = std::get_if<std::int64_t>(&cell_of(row, halved[i])))
        halves[i] = *whole >> 32;
    row.insert(row.begin() + 1, halves.begin(), halves.end());
  }
  std::uint64_t next_half = 1;
  const auto moved = [&](std::uint64_t column) { return column == 0 ? 0 : column + halved.size(); };
  for (Condition& each : plan.where) each.column = moved(each.column);
  for (std::uint64_t& each : plan.columns) each = moved(each);
  for (Measure& each : plan.measures)
    each.column = each.column >= upper_half ? next_half++ : moved(each.column);
}

Reply page_of(Plan plan, mvcc::Scan::Answer scanned) {
  PlanPage page;
  page.blockers = mvcc::blockers_of(scanned);
  if (!page.blockers.empty()) return page;
  if (scanned.has_more && !scanned.rows.empty()) page.next = scanned.rows.back().key + '\0';
  std::vector<Row> rows;
  for (mvcc::Scan::Row& each : scanned.rows) {
    ++page.rows_read;
    page.bytes_read += each.key.size() + each.value.size();
    std::optional<Row> row;
    if (!has_too_many_cells(each.value)) row = row_of(each.key, std::move(each.value));
    if (!row) {
      Trouble damaged;
      damaged.kind = Trouble::Kind::failed;
      damaged.what = "the value of " + each.key + " is no row: leave that key out of the range";
      return damaged;
    }
    rows.push_back(std::move(*row));
  }
  add_upper_halves(plan, rows);
  page.rows = evaluate_plan(plan, rows);
  return page;
}

}  // namespace

Task<Reply> answer_plan(Replica& replica, AskPlan asked) {
  const std::uint64_t limit = std::max<std::uint64_t>(asked.rows_max, 1);  // or it never ends
  mvcc::Scan scan{asked.keys.begin, asked.keys.end, asked.at, limit, false, asked.passes};
  AskRegion question{asked.group, asked.epoch, std::move(scan)};
  Reply reply = co_await replica.ask(std::move(question));
  auto* const answer = std::get_if<mvcc::Answer>(&reply);
  if (answer == nullptr) co_return reply;
  co_return page_of(std::move(asked.plan), std::move(std::get<mvcc::Scan::Answer>(*answer)));
}

}  // namespace patina::cluster
