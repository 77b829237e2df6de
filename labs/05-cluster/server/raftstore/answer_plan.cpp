// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/answer_plan.hpp>

#include <patina/mvcc/client.hpp>
#include <server/raftstore/evaluate_plan.hpp>

namespace patina::cluster {

namespace {

Reply page_of(const Plan& plan, mvcc::Scan::Answer scanned) {
  PlanPage page;
  page.blockers = mvcc::blockers_of(scanned);
  if (!page.blockers.empty()) return page;
  if (scanned.has_more && !scanned.rows.empty()) page.next = scanned.rows.back().key + '\0';
  std::vector<Row> rows;
  for (mvcc::Scan::Row& each : scanned.rows) {
    std::optional<Row> row = row_of(each.key, std::move(each.value));
    if (!row) {
      Trouble damaged;
      damaged.kind = Trouble::Kind::failed;
      damaged.what = "the value of " + each.key + " is no row";
      return damaged;
    }
    rows.push_back(std::move(*row));
  }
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
  co_return page_of(asked.plan, std::move(std::get<mvcc::Scan::Answer>(*answer)));
}

}  // namespace patina::cluster
