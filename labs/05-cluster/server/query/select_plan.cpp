// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/query/select_plan.hpp>

#include <patina/base/unexpected.hpp>
#include <server/query/tokens.hpp>
#include <server/raftstore/sql_columns.hpp>
#include <server/resp/data_commands.hpp>

#include <algorithm>
#include <utility>

namespace patina::sql {
namespace {

// Returns the item's index, after appending the item if it is new.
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
  // The conditions may leave no key at all, but a request's range must not be empty. So keep a
  // range of one key, which the plan's conditions then filter out.
  if (keys.end && *keys.end <= keys.begin) keys.end = keys.begin + '\0';
}

// Builds a SelectPlan. After an error it continues, with column 0 in place of an unknown column,
// and reports the first error at the end.
class SelectPlanner {
 public:
  SelectPlanner(const Select& select, const Table& table) : select_(select), table_(table) {}

  Result<SelectPlan, std::string> plan() && {
    planned_.keys = table_.keys();
    for (const Term& term : select_.terms) add_term(term);
    for (const Predicate& predicate : select_.where) add_condition(predicate);
    choose_groups();
    for (const Term& term : terms_) planned_.outputs.push_back(output_for(term));
    add_order();
    // A plan groups its rows only if it has a measure (an aggregate), so add one if there is none.
    if (is_grouped_ && planned_.plan.measures.empty()) planned_.plan.measures.emplace_back();
    planned_.limit = select_.limit;
    if (planned_.sums.empty() && planned_.order.empty()) planned_.plan.limit = select_.limit;
    if (error_) return unexpected(std::move(*error_));
    return std::move(planned_);
  }

 private:
  using Kind = cluster::Measure::Kind;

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

  std::uint64_t integer_key() const {
    return cluster::integer_key | table_.key_digits << 8 | table_.prefix().size();
  }

  // Returns the column that the regions read for a term. For the key, this may be a derived column
  // that holds the key as an integer (sql_columns.hpp).
  std::uint64_t source_of(const Term& term) {
    const std::uint64_t column = column_of(term.column);
    if (column != 0 || term.aggregate == Kind::count) return column;
    return table_.key_digits > 0 || term.aggregate == Kind::sum ? integer_key() : 0;
  }

  // Can this condition on the key be checked by comparing the stored keys as text?
  bool compares_as_text(const Predicate& predicate) const {
    using enum cluster::Comparison;
    // A text such as '4.0' may mean the integer key 4, which a text comparison would miss.
    if (table_.key_digits > 0 && cluster::is_number_in_text(table_.key_cell(predicate.with)))
      return false;
    if (predicate.comparison == equal || predicate.comparison == unequal) return true;
    const auto* const text = std::get_if<std::string>(&predicate.with.cell);
    const std::string& typed = text != nullptr ? *text : predicate.with.unquoted;
    return table_.key_digits == 0 && (text != nullptr || (typed.size() > 1 && typed[0] == '0'));
  }

  // Can this condition limit the end of the key range? Every integer below a padded bound also
  // sorts before it as text. Lower bounds do not work: a greater integer with more digits than the
  // padding may sort before the bound, as "100" does before "99".
  bool is_upper_bound(const cluster::Condition& condition) const {
    using enum cluster::Comparison;
    const auto* const bound = std::get_if<std::int64_t>(&condition.with);
    return (condition.comparison == less || condition.comparison == at_most) && bound != nullptr &&
           *bound >= 0 && std::to_string(*bound).size() <= table_.key_digits;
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
    if (predicate.is_null_test)
      condition = {condition.column | cluster::null_test, cluster::Comparison::equal, 1};
    if (table_.column(lower(predicate.with.unquoted)).has_value())
      fail("a column is compared with a constant, not with the column " + predicate.with.unquoted +
           ". A text needs single quotes");
    const std::optional<std::string> key = table_.key_of(predicate.with);
    if (condition.column == 0 && key && !compares_as_text(predicate)) {
      condition.column = integer_key() | (table_.key_digits == 0 ? cluster::text_order : 0);
      condition.with = table_.key_cell(predicate.with);
      if (is_upper_bound(condition)) narrow(planned_.keys, condition.comparison, *key);
    } else if (condition.column == 0 && key) {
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
      place_in(planned_.plan.columns, source_of(term));
    }
  }

  // Resolves an alias, a title or a position (as in ORDER BY 2) to the result column that it names.
  // Any other term is returned as it is.
  const Term& sorted_by(const Term& term) {
    for (const Term& each : terms_)
      if (each.has_alias && each.title == term.title) return each;
    for (std::size_t i = 0; i < terms_.size(); ++i)
      if (term.title == terms_[i].title || term.column == std::to_string(i + 1)) return terms_[i];
    if (term.title.empty())
      fail("the result has no column " + term.column + ": its columns are numbered 1 to " +
           std::to_string(terms_.size()));
    return term;
  }

  void add_order() {
    bool has_average = false;
    for (const SortKey& key : select_.order_by) {
      planned_.order.push_back({output_for(sorted_by(key.term)), key.is_descending});
      has_average = has_average || planned_.order.back().by.average;
    }
    if (has_average) return;
    for (const SelectPlan::Order& each : std::exchange(planned_.order, {}))
      planned_.plan.order.push_back({each.by.cell, each.is_descending});
  }

  SelectPlan::Output output_for(const Term& term) {
    SelectPlan::Output output{term.title, cell_for(term)};
    const std::uint64_t column = source_of(term);
    if (term.aggregate == Kind::sum) {
      const std::size_t upper_cell = measure(Kind::sum, column | cluster::upper_half);
      if (term.is_average)
        output.average = SelectPlan::Average{upper_cell, measure(Kind::count, column)};
      else
        planned_.sums.push_back({term.title, output.cell, upper_cell});
    } else if (column == 0) {
      output.prefix_bytes = table_.prefix().size();
    } else if (column == integer_key()) {
      output.key_digits = table_.key_digits;
    }
    return output;
  }

  std::size_t cell_for(const Term& term) {
    cluster::Plan& plan = planned_.plan;
    const std::uint64_t column = source_of(term);
    if (!term.aggregate) {
      if (is_grouped_ && std::count(plan.columns.begin(), plan.columns.end(), column) == 0)
        fail(term.column + " has many values in a group: aggregate it, or add it to " +
             (select_.is_distinct ? "the result" : "GROUP BY"));
      return place_in(plan.columns, column);
    }
    if (!is_grouped_) fail("ORDER BY " + term.title + " needs a GROUP BY");
    return measure(*term.aggregate, column);
  }

  std::size_t measure(cluster::Measure::Kind kind, std::uint64_t column) {
    return planned_.plan.columns.size() + place_in(planned_.plan.measures, {kind, column});
  }

  const Select& select_;
  const Table& table_;
  std::vector<Term> terms_;  // the result's columns, with * expanded
  bool is_grouped_ = false;
  SelectPlan planned_;
  std::optional<std::string> error_;
};

}  // namespace

Result<SelectPlan, std::string> plan_select(const Select& select, const Table& table) {
  return SelectPlanner(select, table).plan();
}

}  // namespace patina::sql
