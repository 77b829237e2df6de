// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A model of the contract of Serializable (task 4i), for random scenarios in which one transaction
// reads while others write.
//
// Interface: check_serializable(dice) draws and checks one scenario.
// Thread rule: one thread.
#pragma once

#include <testkit/sequences.hpp>

namespace testkit::mvcc {

void check_serializable(Dice& dice);

}  // namespace testkit::mvcc
