// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/plan_cases.hpp>

#include <testkit/check.hpp>
#include <testkit/cluster/many_cases.hpp>
#include <testkit/cluster/orders.hpp>
#include <testkit/cluster/sql.hpp>
#include <testkit/reach.hpp>

#include <algorithm>
#include <cstddef>
#include <utility>

namespace testkit::cluster {
namespace {

const Reach plan_reach("5f plans", {"run", "merge", "finish"});

// A run of adjacent rows, and the result that the learner's code gives for them.
struct PlanPart {
  PlanRows rows;
  PlanRows result;
};

struct PlanSituation {
  const Plan& plan;
  const PlanRows& rows;

  Kinds kinds() const {
    Plan unlimited = plan;
    unlimited.limit = Plan::no_limit;
    const std::size_t size = page_result(unlimited, rows).size();
    const bool measures = !plan.measures.empty(), orders = !plan.order.empty();
    return {{"no rows", rows.empty()},
            {"no row counts", !rows.empty() && size == 0},
            {"several conditions hold", plan.where.size() > 1 && size > 0},
            {"neither columns nor measures", plan.columns.empty() && !measures && size > 0},
            {"measures without columns", plan.columns.empty() && measures && size > 0},
            {"measures of nothing", plan.columns.empty() && measures && size == 0},
            {"a limit of 0", plan.limit == 0 && size > 0},
            {"as many rows as the limit", plan.limit == size && size > 0},
            {"ordered rows beyond the limit", !measures && orders && size > plan.limit},
            {"unordered rows beyond the limit", !measures && !orders && size > plan.limit},
            {"ordered groups beyond the limit", measures && orders && size > plan.limit},
            {"over 32 ordered rows", !measures && orders && size > 32},
            {"over 32 ordered groups", measures && orders && size > 32}};
  }
};

class PlanCase {
 public:
  PlanCase(const PlanFunctions& functions, Plan plan)
      : functions_(functions), plan_(std::move(plan)) {
    step("the plan is " + printable(sql_of(plan_)));
  }

  // run(), merge() and finish() each return true iff the learner's result is right.
  bool run(PlanPart& part) const {
    step("run on " + shown(part.rows));
    plan_reach.count("run", PlanSituation{plan_, part.rows});
    part.result = functions_.run(plan_, part.rows);
    return is_right_before_finish(part, rule_of_run());
  }

  bool merge(PlanPart& left, PlanPart right) const {
    step("merge " + shown(left.result) + " with " + shown(right.result));
    left.rows.insert(left.rows.end(), right.rows.begin(), right.rows.end());
    plan_reach.count("merge", PlanSituation{plan_, left.rows});
    left.result = functions_.merge(plan_, std::move(left.result), std::move(right.result));
    return is_right_before_finish(left, "plan.pages");
  }

  bool finish(const PlanPart& all) const {
    step("finish " + shown(all.result));
    plan_reach.count("finish", PlanSituation{plan_, all.rows});
    return is_expected(functions_.finish(plan_, all.result), client_result(plan_, all.rows),
                       all.result.empty() ? "plan.measures" : "plan.first");
  }

 private:
  static std::string shown(const PlanRows& rows) { return printable(text_of(rows)); }

  static bool is_expected(const PlanRows& actual, const PlanRows& expected, const char* rule) {
    if (actual == expected) return true;
    check(false, rule, "the result is " + shown(expected) + "; actual: " + shown(actual));
    return false;
  }

  // An aggregate over no rows still has one result row, such as a count of 0. The contract requires
  // that row only from finish(), but run() and merge() may already return it.
  bool is_right_before_finish(const PlanPart& part, const char* rule) const {
    const PlanRows expected = page_result(plan_, part.rows);
    if (expected.empty() && !part.result.empty()) {
      Plan unlimited = plan_;
      unlimited.limit = Plan::no_limit;
      if (!plan_.measures.empty() && part.result == client_result(unlimited, {})) return true;
    }
    return is_expected(part.result, expected, rule);
  }

  // Names the rule that a wrong result of run() breaks. After shrinking, the plan has only the
  // clauses that are needed to trigger the mistake, so the remaining clause identifies the rule.
  const char* rule_of_run() const {
    if (!plan_.where.empty()) return "plan.where";
    if (!plan_.measures.empty()) return "plan.measures";
    return plan_.order.empty() && plan_.limit == Plan::no_limit ? "plan.columns" : "plan.first";
  }

  const PlanFunctions& functions_;
  Plan plan_;
};

void play_plan_case(const PlanFunctions& functions, Dice& dice) {
  const std::size_t row_count = dice.one_in(20) ? 40 + dice.size(300) : dice.below(10);
  std::vector<PlanPart> parts(1 + dice.below(4));
  const PlanDraws draws(dice, row_count);
  const PlanCase drawn(functions, draws.plan(dice, row_count));
  for (std::size_t page = 0, key = 0; page < parts.size(); ++page) {
    const std::size_t end =
        page + 1 == parts.size() ? row_count : key + dice.below(row_count - key + 1);
    while (key < end) parts[page].rows.push_back(draws.row(dice, order_key(key++)));
    if (!drawn.run(parts[page])) return;
  }
  while (parts.size() > 1) {
    const auto left = parts.begin() + static_cast<std::ptrdiff_t>(dice.below(parts.size() - 1));
    if (!drawn.merge(left[0], std::move(left[1]))) return;
    parts.erase(left + 1);
  }
  drawn.finish(parts.front());
}

// Tests a plan with one condition and nothing else. A complete random plan would seldom compare a
// particular pair of cells with a particular operator.
void play_condition_case(const PlanFunctions& functions, Dice& dice) {
  PlanPart part;
  const std::size_t row_count = 1 + dice.below(6);
  const PlanDraws draws(dice, row_count);
  Plan plan;
  plan.where = {{1, static_cast<patina::cluster::Comparison>(dice.below(6)), draws.cell(dice)}};
  plan.columns = {1};
  while (part.rows.size() < row_count)
    part.rows.push_back({order_key(part.rows.size()), draws.cell(dice)});
  PlanCase(functions, std::move(plan)).run(part);
}

}  // namespace

void check_plan_functions(const PlanFunctions& functions) {
  check_many_cases(4000, [&](Dice& dice) { play_condition_case(functions, dice); });
  if (broken_rules() > 0) return;
  check_many_cases(2500, [&](Dice& dice) { play_plan_case(functions, dice); });
}

}  // namespace testkit::cluster
