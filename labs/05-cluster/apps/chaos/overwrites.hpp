// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// overwrite(cluster, value_bytes, time): do memory and disk level off while the same keys are
// overwritten? There are no faults. It prints a line for each tenth of the run.
//
// The run lasts for `time`, and until 256 MiB are written. It is a finding if a node's peak of disk
// or of memory in the second half passes that of the first by more than a quarter of what was
// written meanwhile. A node that kept every version would grow by all of it.
// Thread rule: one thread.
#pragma once

#include "watched_cluster.hpp"

#include <chrono>
#include <cstddef>

namespace patina::chaos {

void overwrite(WatchedCluster& cluster, std::size_t value_bytes, std::chrono::seconds time);

}  // namespace patina::chaos
