// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The contract of collect.hpp (task 4j) as a model, for requests on random rows.
//
// Interface:
//   check_collect(dice)     draws one case
//   check_page_work()       counts the lookups of one page, in tables of two sizes
// Both call the learner's rules through compiled_rules.hpp, so editing the rules does not recompile
// the model.
// Thread rule: one thread.
#pragma once

#include <testkit/sequences.hpp>

namespace testkit::mvcc {

void check_collect(Dice& dice);
void check_page_work();

}  // namespace testkit::mvcc
