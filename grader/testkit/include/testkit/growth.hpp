// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Checks that the memory of a long-lived structure does not grow with each use.
//
// Interface:
//   check_no_growth("insert and remove", [&](int i) { arena.remove(arena.insert(i)); });
//
// It compares the live bytes of the heap after 300 rounds and after 3,000. They may differ by
// 8 KiB, so a small pool or cache passes, but a leak of four bytes per round fails. A round must
// not use Tracked or step(), whose logs grow. Thread rule: other threads are idle between two
// rounds.
#pragma once

#include <functional>
#include <source_location>
#include <string_view>

namespace testkit {

// `bytes_per_round` allows that much extra growth in each round, for example for a table of fixed
// size that is still filling up.
void check_no_growth(std::string_view what, const std::function<void(int)>& round,
                     int bytes_per_round = 0,
                     std::source_location where = std::source_location::current());

}  // namespace testkit
