// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Random cases for read_point (5j). The test's leader really suspends the reader, and goes on
// proposing and committing meanwhile. So the leader's last index may grow between the moment at
// which it registers the read and the moment at which it replies. The reply may name any index in
// that range.
// Thread rule: the test has no other thread.
#pragma once

#include <patina/cluster/reading.hpp>

namespace testkit::cluster {

// The learner's function is passed as a pointer, so editing it does not recompile the generator.
using ReadPointFunction = patina::Task<patina::cluster::Reply> (*)(patina::cluster::LeadingReplica&,
                                                                   patina::mvcc::Timestamp);

void check_read_points(ReadPointFunction read_point);

}  // namespace testkit::cluster
