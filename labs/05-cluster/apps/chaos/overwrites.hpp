// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// overwrite(cluster, value_bytes, time): checks that memory and disk usage level off while the same
// keys are overwritten. It injects no faults, and prints a line for each tenth of the run.
//
// The run lasts at least `time`, and writes at least 256 MiB. It compares the peak disk and memory
// usage of the run's two halves. The check fails if either has grown by more than a quarter of the
// bytes written in the second half. A node that kept every version would grow by all those bytes.
// Thread rule: one thread.
#pragma once

#include "watched_cluster.hpp"

#include <chrono>
#include <cstddef>

namespace patina::chaos {

void overwrite(WatchedCluster& cluster, std::size_t value_bytes, std::chrono::seconds time);

}  // namespace patina::chaos
