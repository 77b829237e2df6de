// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Compares the learner's async_commit.hpp (task 4h) with a model of its contract, using requests on
// random rows.
//
// Interface: check_async_rules(dice) draws one case. It calls the learner's rules through
// compiled_rules.hpp, so editing the rules does not recompile the model.
// Thread rule: one thread.
#pragma once

#include <testkit/sequences.hpp>

namespace testkit::mvcc {

void check_async_rules(Dice& dice);

}  // namespace testkit::mvcc
