// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Random cases for read_point (5j). The leader really suspends the reader, and goes on proposing
// and committing meanwhile. It may name any entry from the end of its log when it noted the reader,
// up to the end when it answers. Thread rule: the test has no other thread.
#pragma once

#include <patina/cluster/reading.hpp>

namespace testkit::cluster {

// The learner's function. With this pointer, an edit does not compile the generator again.
using ReadPointFunction = patina::Task<patina::cluster::Reply> (*)(patina::cluster::LeadingReplica&,
                                                                   patina::mvcc::Timestamp);

void check_read_points(ReadPointFunction read_point);

}  // namespace testkit::cluster
