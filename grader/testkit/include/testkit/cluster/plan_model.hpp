// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The contract of run_plan.hpp (5f) as a model, and random plans and rows to compare with it.
//
// Interface:
//   page_result(plan, rows)     what run gives for these rows, and merge for any division of them
//   client_result(plan, rows)   what finish makes of that
//   PlanDraws draws(dice, n)    plans and n rows whose cells often tie, and include extreme values
//   printable(text)             for a step: other bytes than ASCII letters and signs as \xff
//
// Unlike SQLite, the model has the results before finish, sums that wrap, and texts of any bytes.
// Thread rule: one thread for each Dice.
#pragma once

#include <patina/cluster/plan.hpp>
#include <testkit/sequences.hpp>

#include <cstddef>
#include <string>
#include <vector>

namespace testkit::cluster {

using PlanRows = std::vector<patina::cluster::Row>;

PlanRows page_result(const patina::cluster::Plan& plan, const PlanRows& rows);
PlanRows client_result(const patina::cluster::Plan& plan, const PlanRows& rows);

class PlanDraws {
 public:
  PlanDraws(Dice& dice, std::size_t row_count);

  patina::cluster::Plan plan(Dice& dice, std::size_t row_count) const;
  patina::cluster::Row row(Dice& dice, std::string key) const;
  patina::cluster::Cell cell(Dice& dice) const;

 private:
  // The cells of one case are neighbours in a fixed list, or integers that make many groups.
  bool has_many_values_;
  std::size_t first_cell_;
  std::size_t cell_count_;
};

std::string printable(const std::string& text);

}  // namespace testkit::cluster
