// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Random cases for read_here (5j). The replica really suspends the reader, and during each wait it
// applies entries, or gets a reason to refuse. If it is both behind and refuses, the reply may give
// either reason.
// Thread rule: the test has no other thread.
#pragma once

#include <patina/cluster/reading.hpp>

namespace testkit::cluster {

// The learner's function. With this pointer, an edit does not compile the generator again.
using ReadHereFunction = patina::Task<patina::cluster::Reply> (*)(
    patina::cluster::FollowingReplica&, patina::cluster::AskRegion);

void check_follower_reads(ReadHereFunction read_here);

}  // namespace testkit::cluster
