// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The contract of Serializable (task 4i) as a model, for random stories of a transaction that reads
// while others write.
//
// Interface: check_serializable(dice) draws one story.
// Thread rule: one thread.
#pragma once

#include <testkit/sequences.hpp>

namespace testkit::mvcc {

void check_serializable(Dice& dice);

}  // namespace testkit::mvcc
