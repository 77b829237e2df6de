// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/query/select_plan.hpp>

#include <patina/base/unexpected.hpp>
#include <server/query/tokens.hpp>
#include <server/raftstore/evaluate_plan.hpp>
#include <server/resp/data_commands.hpp>

#include <algorithm>
#include <utility>

namespace patina::sql {
namespace {

// Appends the item if it is new.
template <class T>
std::size_t place_in(std::vector<T>& items, const T& item) {
  const auto place =
      static_cast<std::size_t>(std::find(items.begin(), items.end(), item) - items.begin());
  if (place == items.size()) items.push_back(item);
  return place;
}

void narrow(cluster::KeyRange& keys, cluster::Comparison comparison, const std::string& key) {
  using enum cluster::Comparison;
  const std::string behind = key + '\0';
  if (comparison == equal || comparison == at_least || comparison == greater)
    keys.begin = std::max(keys.begin, comparison == greater ? behind : key);
  if (comparison == equal || comparison == at_most || comparison == less) {
    const std::string& end = comparison == less ? key : behind;
    if (!keys.end || end < *keys.end) keys.end = end;
  }
  // A request names at least one key. The conditions stay in the plan, and reject this one.
  if (keys.end && *keys.end <= keys.begin) keys.end = keys.begin + '\0';
}

// Goes on after an error, with column 0 for an unknown one, and reports the first.
class SelectPlanner {
 public:
  SelectPlanner(const Select& select, const Table& table) : select_(select), table_(table) {}

  Result<SelectPlan, std::string> plan() && {
    planned_.keys = table_.keys();
    for (const Term& term : select_.terms) add_term(term);
    for (const Predicate& predicate : select_.where) add_condition(predicate);
    choose_groups();
    for (const Term& term : terms_) add_output(term);
    for (const SortKey& key : select_.order_by)
      planned_.plan.order.push_back({cell_for(sorted_by(key.term)), key.is_descending});
    // It is its measures that make a plan group its rows.
    if (is_grouped_ && planned_.plan.measures.empty()) planned_.plan.measures.emplace_back();
    planned_.limit = select_.limit;
    if (planned_.sums.empty()) planned_.plan.limit = select_.limit;
    if (error_) return unexpected(std::move(*error_));
    return std::move(planned_);
  }

 private:
  void fail(std::string sentence) {
    if (!error_) error_ = std::move(sentence);
  }

  std::uint64_t column_of(const std::string& name) {
    if (name == "*") return 0;  // count(*) counts keys
    const Result<std::uint64_t, std::string> column = table_.column(name);
    if (column.has_value()) return column.value();
    fail(column.error());
    return 0;
  }

  void add_term(const Term& term) {
    if (term.column != "*" || term.aggregate) return terms_.push_back(term);
    for (const std::string& name : table_.columns) terms_.push_back({name, std::nullopt, name});
    if (terms_.size() > list_items_max)
      fail("a result has at most " + std::to_string(list_items_max) + " columns");
  }

  void add_condition(const Predicate& predicate) {
    cluster::Condition condition{column_of(predicate.column), predicate.comparison,
                                 predicate.with.cell};
    if (table_.column(lower(predicate.with.unquoted)).has_value())
      fail("a column is compared with a constant, not with the column " + predicate.with.unquoted +
           ". If that is a text, put the whole statement in double quotes");
    const std::optional<std::string> key = table_.key_of(predicate.with);
    if (condition.column == 0 && key) {
      if (key->size() > resp::key_bytes_max)
        return fail("a key has at most " + std::to_string(resp::key_bytes_max) + " bytes");
      condition.with = *key;
      narrow(planned_.keys, condition.comparison, *key);
    }
    planned_.plan.where.push_back(std::move(condition));
  }

  void choose_groups() {
    is_grouped_ = !select_.group_by.empty() ||
                  std::any_of(terms_.begin(), terms_.end(),
                              [](const Term& term) { return term.aggregate.has_value(); });
    if (select_.is_distinct && is_grouped_) fail("DISTINCT goes without aggregates and GROUP BY");
    is_grouped_ = is_grouped_ || select_.is_distinct;
    for (const Term& each : select_.is_distinct ? terms_ : select_.group_by) {
      const Term& term = table_.column(each.column).has_value() ? each : sorted_by(each);
      if (term.aggregate) fail("GROUP BY takes columns, and " + term.title + " is an aggregate");
      place_in(planned_.plan.columns, column_of(term.column));
    }
  }

  // What a position, or the title of a result's column, stands for.
  const Term& sorted_by(const Term& term) {
    for (std::size_t i = 0; i < terms_.size(); ++i)
      if (term.title == terms_[i].title || term.column == std::to_string(i + 1)) return terms_[i];
    if (term.title.empty())
      fail("the result has no column " + term.column + ": its columns are numbered 1 to " +
           std::to_string(terms_.size()));
    return term;
  }

  void add_output(const Term& term) {
    using Kind = cluster::Measure::Kind;
    const bool is_key =
        column_of(term.column) == 0 && term.aggregate != Kind::count && term.aggregate != Kind::sum;
    planned_.outputs.push_back({term.title, cell_for(term), is_key ? table_.prefix().size() : 0});
  }

  std::size_t cell_for(const Term& term) {
    cluster::Plan& plan = planned_.plan;
    const std::uint64_t column = column_of(term.column);
    if (!term.aggregate) {
      if (is_grouped_ && std::count(plan.columns.begin(), plan.columns.end(), column) == 0)
        fail(term.column + " has many values in a group: aggregate it, or add it to " +
             (select_.is_distinct ? "the result" : "GROUP BY"));
      return place_in(plan.columns, column);
    }
    if (!is_grouped_) fail("ORDER BY " + term.title + " needs a GROUP BY");
    const std::size_t cell = measure(*term.aggregate, column);
    if (term.aggregate == cluster::Measure::Kind::sum)
      planned_.sums.push_back(
          {term.title, cell, measure(*term.aggregate, column | cluster::upper_half)});
    return cell;
  }

  std::size_t measure(cluster::Measure::Kind kind, std::uint64_t column) {
    return planned_.plan.columns.size() + place_in(planned_.plan.measures, {kind, column});
  }

  const Select& select_;
  const Table& table_;
  std::vector<Term> terms_;  // of the result, with * spelled out
  bool is_grouped_ = false;
  SelectPlan planned_;
  std::optional<std::string> error_;
};

// The true sum is upper * 2^32 + lower, where `lower` sums the unsigned lower halves. With fewer
// than 2^32 rows `lower` is below 2^64, so the sum modulo 2^64 gives it away.
bool has_overflowed(std::int64_t wrapped, std::int64_t upper) {
  const std::uint64_t lower_sum =
      static_cast<std::uint64_t>(wrapped) - (static_cast<std::uint64_t>(upper) << 32);
  const std::uint64_t true_upper = static_cast<std::uint64_t>(upper) + (lower_sum >> 32);
  return static_cast<std::int64_t>(true_upper) != wrapped >> 32;
}

}  // namespace

std::optional<std::string> SelectPlan::overflow_in(const cluster::Row& row) const {
  for (const Sum& sum : sums) {
    const auto* const wrapped = std::get_if<std::int64_t>(&cluster::cell_of(row, sum.cell));
    const auto* const upper = std::get_if<std::int64_t>(&cluster::cell_of(row, sum.upper_cell));
    if (wrapped != nullptr && upper != nullptr && has_overflowed(*wrapped, *upper))
      return sum.title;
  }
  return std::nullopt;
}

cluster::Cell SelectPlan::Output::of(const cluster::Row& row) const {
  cluster::Cell shown = cluster::cell_of(row, cell);
  if (auto* const text = std::get_if<std::string>(&shown)) text->erase(0, prefix_bytes);
  return shown;
}

Result<SelectPlan, std::string> plan_select(const Select& select, const Table& table) {
  return SelectPlanner(select, table).plan();
}

}  // namespace patina::sql
