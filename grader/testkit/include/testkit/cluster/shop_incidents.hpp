// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Runs the incidents of task 5k. Spoiler warning: the source code of these functions gives away the
// causes that the learner is meant to find.
//
//   expect_resolved(layers, 1)   replays the day of incident 1. No customer may complain, and the
//                                faulty layer must still give the benefit that it was added for
//   expect_closed(layers, 1)     the same with other seeds and more faults; the drill must pass too
//                                (shop_drills.hpp). Then the report shows the post-mortem
//   expect_quiet_shift(layers)   runs with the conditions of all incidents at once
//
// A failing run prints its metrics, and also its whole log if the program was started by hand.
// Thread rule: one thread.
#pragma once

#include <testkit/cluster/shop_layers.hpp>

#include <source_location>

namespace testkit::oncall {

void expect_resolved(const Layers& layers, std::size_t number,
                     std::source_location where = std::source_location::current());
void expect_closed(const Layers& layers, std::size_t number,
                   std::source_location where = std::source_location::current());
void expect_quiet_shift(const Layers& layers,
                        std::source_location where = std::source_location::current());

}  // namespace testkit::oncall
