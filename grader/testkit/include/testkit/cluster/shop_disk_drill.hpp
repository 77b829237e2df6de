// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 5k: the drill (see shop_drills.hpp) for the layers that wrap the disk.
// Thread rule: one thread.
#pragma once

#include <testkit/cluster/shop_layers.hpp>

#include <source_location>

namespace testkit::oncall {

void drill_disk(const Layers& layers, std::source_location where);

}  // namespace testkit::oncall
