// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A model that computes the results that the contract in run_plan.hpp (5f) demands. This file also
// draws the random plans and rows on which a solution is compared with the model.
//
// Interface:
//   page_result(plan, rows)     the expected result of run() for these rows. merge() must give the
//                               same result, however the rows are split into pages
//   client_result(plan, rows)   the expected result after finish()
//   PlanDraws draws(dice, n)    draws plans and n rows. Cells are often equal, or extreme values
//   printable(text)             for the text of a step: escapes unprintable bytes, as in \xff
//
// The model covers what a comparison with SQLite cannot: the partial results before finish(), sums
// that wrap around, and texts with arbitrary bytes.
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
  // If true, cells are drawn from many different integers, so a query that groups rows finds many
  // groups. If false, cells come from a part of a fixed list of edge-case values.
  bool has_many_values_;
  std::size_t first_cell_;
  std::size_t cell_count_;
};

std::string printable(const std::string& text);

}  // namespace testkit::cluster
