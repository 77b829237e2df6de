// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Helpers for the random tests of follower reads (5j), on both the leader and the follower.
// Thread rule: one thread for each Dice.
#pragma once

#include <testkit/check.hpp>
#include <testkit/cluster/many_cases.hpp>
#include <testkit/cluster/scripted_reads.hpp>

#include <cstddef>
#include <cstdint>

namespace testkit::cluster {

// Draws a base for log indexes: 0, a small number, or a number near the limit of an integer type.
std::uint64_t draw_read_base(Dice& dice);
Timestamp draw_read_timestamp(Dice& dice);
Trouble draw_read_trouble(Dice& dice);

void check_reply_is(const Reply& reply, const Reply& expected, const char* rule);

// In each random case, one replica serves up to four reads, one after the other.
template <class Replica, class Function>
void check_readers(Function function) {
  check_many_cases(1500, [&](Dice& dice) {
    Stage stage;
    std::size_t readers = 1 + dice.below(4);
    Replica replica(dice);
    for (; readers > 0 && broken_rules() == 0; --readers) replica.serve(function, stage);
  });
}

}  // namespace testkit::cluster
