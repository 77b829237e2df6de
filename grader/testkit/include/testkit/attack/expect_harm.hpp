// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The test of task 3j: the script that attacks.txt has for one faulty Raft must harm that Raft, and
// must not harm a correct Raft.
// Thread rule: one thread.
#pragma once

namespace testkit::attack {

struct Target {
  int raft = 0;
  // The number of commands in the shortest known script. The report shows this number, but the
  // verdict does not depend on it.
  int shortest_known = 0;
};

void expect_harm(const Target& target);

}  // namespace testkit::attack
