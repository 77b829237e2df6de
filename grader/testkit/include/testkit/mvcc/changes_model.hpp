// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Compares the learner's changes.hpp (task 4i) with a model of its contract, using scans of random
// rows.
//
// Interface: check_changes(dice) draws one case. It calls the learner's rule through
// compiled_rules.hpp, so editing the rule does not recompile the model.
// Thread rule: one thread.
#pragma once

#include <testkit/sequences.hpp>

namespace testkit::mvcc {

void check_changes(Dice& dice);

}  // namespace testkit::mvcc
