// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Wraps the learner's run(), merge() and finish() (5f), so that a failure report shows each call
// with its rows, and the plan as SQL (testkit/noted_call.hpp).
// Thread rule: one thread.
#pragma once

#include <patina/cluster/run_plan.hpp>
#include <testkit/cluster/sql.hpp>
#include <testkit/noted_call.hpp>

#include <vector>

namespace testkit {

inline void write_note(NoteText& text, const std::vector<patina::cluster::Row>& rows) {
  text.words += cluster::text_of(rows);
}

namespace noted_plans {

using patina::cluster::Plan;
using Rows = std::vector<patina::cluster::Row>;

inline void note_plan(const Plan& plan) {
  note_state("plan", [plan] { return "The plan: " + cluster::sql_of(plan); });
}

inline constexpr auto run = [](const Plan& plan, const Rows& rows) {
  note_plan(plan);
  return noted_call([&] { return patina::cluster::run(plan, rows); }, "run on ", rows);
};

inline constexpr auto merge = [](const Plan& plan, const Rows& left, const Rows& right) {
  note_plan(plan);
  return noted_call([&] { return patina::cluster::merge(plan, left, right); }, "merge of ", left,
                    " with ", right);
};

inline constexpr auto finish = [](const Plan& plan, const Rows& result) {
  note_plan(plan);
  return noted_call([&] { return patina::cluster::finish(plan, result); }, "finish of ", result);
};

}  // namespace noted_plans
}  // namespace testkit
