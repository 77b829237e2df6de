// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/query/run_select.hpp>

#include <patina/mvcc/transaction.hpp>
#include <server/client/query.hpp>
#include <server/query/catalog.hpp>
#include <server/query/query_meter.hpp>
#include <server/query/select_plan.hpp>
#include <server/resp/footprint.hpp>
#include <server/resp/transaction_errors.hpp>

namespace patina::sql {
namespace {

constexpr std::uint64_t page_rows_max = 512;

std::string too_large() {
  return "ERR the result of a query takes at most " + std::to_string(result_bytes_max) +
         " bytes of memory: ask for fewer rows or groups, with WHERE or LIMIT";
}

// A callback for each page of a query's result. It fails the query if the result has become too
// large, or if the query has run for too long.
class PageWatch {
 public:
  PageWatch(const cluster::Plan& plan, const cluster::OpenTransaction& entry,
            resp::Footprint& footprint)
      : meter_(plan), entry_(entry), footprint_(footprint) {}

  std::optional<mvcc::Unreachable> operator()(cluster::GroupId group,
                                              const cluster::PlanPage& page) {
    meter_.take(group, page);
    const std::size_t bytes = std::max(meter_.result_bytes(), reserved_);
    if (entry_.is_too_old())
      error_ = "ERR a query runs for at most " +
               std::to_string(cluster::transaction_age_max.count()) +
               " minutes: narrow its range of keys";
    else if (bytes > result_bytes_max)
      error_ = too_large();
    else
      error_ = footprint_.add_reply(bytes - std::exchange(reserved_, bytes));
    if (error_) return refusal(*error_);
    return std::nullopt;
  }

  [[nodiscard]] const QueryCost& cost() const { return meter_.cost(); }
  [[nodiscard]] const std::optional<std::string>& error() const { return error_; }

 private:
  QueryMeter meter_;
  const cluster::OpenTransaction& entry_;
  resp::Footprint& footprint_;
  std::size_t reserved_ = 0;
  std::optional<std::string> error_;  // the error reply's text, including its code, such as ERR
};

std::string cell_reply(const cluster::Cell& cell, resp::Protocol protocol) {
  if (const auto* const text = std::get_if<std::string>(&cell)) return resp::bulk(*text);
  if (const auto* const integer = std::get_if<std::int64_t>(&cell)) return resp::number(*integer);
  return resp::nothing(protocol);
}

std::string cost_reply(const QueryCost& cost) {
  const std::pair<const char*, std::uint64_t> figures[] = {
      {"rows_read", cost.rows_read},
      {"bytes_read", cost.bytes_read},
      {"bytes_travelled", cost.bytes_travelled},
      {"regions", cost.regions},
      {"pages", cost.pages}};
  std::vector<std::string> replies;
  for (const auto& [name, figure] : figures) {
    replies.push_back(resp::bulk(name));
    replies.push_back(resp::number(static_cast<std::int64_t>(figure)));
  }
  return resp::list(replies);
}

std::string result_reply(const SelectPlan& planned, const std::vector<cluster::Row>& rows,
                         const QueryCost& cost, QueryContext context) {
  for (const cluster::Row& row : rows)
    if (const std::optional<std::string> sum = planned.overflow_in(row))
      return resp::error("ERR integer overflow: " + *sum + " does not fit into 64 bits");
  std::vector<std::string> titles;
  for (const SelectPlan::Output& each : planned.outputs) titles.push_back(resp::bulk(each.title));
  const auto count = static_cast<std::size_t>(std::min<std::uint64_t>(rows.size(), planned.limit));
  std::string reply = resp::list_of(3, resp::list(titles) + resp::list_of(count, ""));
  for (std::size_t i = 0; i < count; ++i) {
    reply += resp::list_of(titles.size(), "");
    for (const SelectPlan::Output& output : planned.outputs) {
      reply += cell_reply(output.of(rows[i]), context.protocol);
      if (reply.size() > result_bytes_max) return resp::error(too_large());
    }
  }
  reply += cost_reply(cost);
  if (const auto refused = context.footprint.add_reply(reply.size())) return resp::error(*refused);
  return reply;
}

}  // namespace

Task<std::string> run_select(const Select& select, QueryContext context) {
  const auto error_reply = [&context](const mvcc::Unreachable& error) {
    return resp::unreachable_reply(context.commands, error);
  };
  cluster::OpenTransaction entry(context.cluster.open_transactions());
  auto transaction = co_await mvcc::Transaction::begin(context.transactions);
  if (!transaction.has_value()) co_return error_reply(transaction.error());
  entry.begun(transaction->start());
  const auto found = co_await look_up(transaction.value(), select.table);
  if (!found.has_value()) co_return error_reply(found.error());
  if (!found->exists) co_return error_reply(no_such_table(select.table));
  const Result<SelectPlan, std::string> planned = plan_select(select, found->table);
  if (!planned.has_value()) co_return error_reply(refusal(planned.error()));

  PageWatch watch(planned->plan, entry, context.footprint);
  const cluster::QueryRequest request{planned->plan, planned->keys, context.transactions,
                                      page_rows_max, std::ref(watch)};
  auto rows = co_await cluster::query(context.cluster.asker(), request, transaction->start());
  context.footprint.clear_reply();
  if (watch.error()) co_return resp::error(*watch.error());
  if (!rows.has_value()) co_return error_reply(rows.error());
  planned->sort(rows.value());
  co_return result_reply(planned.value(), rows.value(), watch.cost(), context);
}

}  // namespace patina::sql
