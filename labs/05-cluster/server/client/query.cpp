// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/client/query.hpp>

#include <patina/async/patience.hpp>
#include <patina/cluster/region_map.hpp>
#include <patina/mvcc/client.hpp>
#include <patina/mvcc/settle.hpp>
#include <server/client/plan_cursor.hpp>

namespace patina::cluster {

namespace {

// Checks a page from another node: each row must have as many cells as the plan asks for.
bool fits(const Plan& plan, const PlanPage& page) {
  const std::size_t cells = plan.columns.size() + plan.measures.size();
  return std::all_of(page.rows.begin(), page.rows.end(),
                     [cells](const Row& row) { return row.size() == cells; });
}

// Requests the next page, and retries until a region returns it or the deadline passes. Afterwards
// `asked` holds the request that the page answers.
Task<Result<PlanPage, mvcc::Unreachable>> ask_page(Asker& asker, const PlanCursor& pages,
                                                   AskPlan& asked) {
  const Time deadline = asker.deadline();
  Attempt attempt;
  while (asker.is_before(deadline)) {
    const Route* const found = asker.map().find(pages.next());
    if (found == nullptr) {
      FindRegion wanted{pages.next()};
      co_await asker.look_up(std::move(wanted), deadline, attempt);
      continue;
    }
    const Route route = *found;
    AskPlan next = pages.question(route.region);
    next.passes = std::move(asked.passes);
    next.rows_max = asked.rows_max;
    asked = std::move(next);
    Question question = asked;
    std::optional<Reply> reply =
        co_await asker.ask_region(route, std::move(question), deadline, attempt);
    if (!reply) continue;
    auto* const page = std::get_if<PlanPage>(&*reply);
    if (page == nullptr) break;
    if (fits(asked.plan, *page)) co_return std::move(*page);
    attempt.what = "a node has answered another plan";
    break;
  }
  co_return unexpected(mvcc::Unreachable{attempt.what, attempt.is_final});
}

}  // namespace

Task<Result<std::vector<Row>, mvcc::Unreachable>> query(ClusterService& service, Plan plan,
                                                        KeyRange keys, mvcc::Timestamp at,
                                                        std::uint64_t rows_max) {
  const QueryRequest request{std::move(plan), std::move(keys), service, rows_max, {}};
  co_return co_await query(service.asker(), request, at);
}

Task<Result<std::vector<Row>, mvcc::Unreachable>> query(Asker& asker, const QueryRequest& request,
                                                        mvcc::Timestamp at) {
  PlanCursor pages(request.plan, request.keys, at);
  AskPlan asked;
  asked.rows_max = request.rows_max;
  const mvcc::Patience for_each_page(mvcc::TransactionOptions().patience);
  mvcc::Patience patience = for_each_page;
  while (!pages.is_done()) {
    auto page = co_await ask_page(asker, pages, asked);
    if (!page.has_value()) co_return unexpected(page.error());
    if (page->blockers.empty()) {
      if (request.on_page)
        if (auto error = request.on_page(asked.group, *page)) co_return unexpected(*error);
      pages.take(asked, std::move(*page));
      patience = for_each_page;
      continue;
    }
    const auto settled = co_await mvcc::settle(request.transactions, page->blockers, at);
    if (!settled.has_value()) co_return unexpected(settled.error());
    asked.passes.insert(asked.passes.end(), settled->passes.begin(), settled->passes.end());
    if (!settled->live) continue;
    const bool is_patient = co_await patience.pause(settled->wait);
    if (!is_patient) co_return unexpected(mvcc::Unreachable{settled->live->key + " stays locked"});
  }
  co_return pages.result();
}

}  // namespace patina::cluster
