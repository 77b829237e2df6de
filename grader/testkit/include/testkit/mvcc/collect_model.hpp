// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Compares the learner's collect.hpp (task 4j) with a model of its contract, using requests on
// random rows.
//
// Interface:
//   check_collect(dice)     draws one case
//   check_page_work()       checks that one page of a Collect does not need many more lookups in a
//                           large table than in a small one
// Both call the learner's rules through compiled_rules.hpp, so editing the rules does not recompile
// the model.
// Thread rule: one thread.
#pragma once

#include <testkit/sequences.hpp>

namespace testkit::mvcc {

void check_collect(Dice& dice);
void check_page_work();

}  // namespace testkit::mvcc
