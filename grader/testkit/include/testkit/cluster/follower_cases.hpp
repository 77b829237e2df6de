// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Random cases for read_here (5j). The test's replica really suspends the reader. During each wait,
// the replica applies entries, or its state changes so that it must refuse the read. If the replica
// both lags behind and must refuse, the reply may give either reason.
// Thread rule: the test has no other thread.
#pragma once

#include <patina/cluster/reading.hpp>

namespace testkit::cluster {

// The learner's function is passed as a pointer, so editing it does not recompile the generator.
using ReadHereFunction = patina::Task<patina::cluster::Reply> (*)(
    patina::cluster::FollowingReplica&, patina::cluster::AskRegion);

void check_follower_reads(ReadHereFunction read_here);

}  // namespace testkit::cluster
