// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Random sequences for the leader lease (5j). Heartbeat rounds overlap, fail or are cancelled,
// while time passes, terms change and the leader transfers its leadership.
//
// While the heartbeat replies so far prove that the leader holds a lease, a read must not start a
// heartbeat round. At all other times, a read must start one. As an exception, a reply from an
// earlier term may make a solution forget its lease and the rounds in progress. The next round must
// then give a lease again.
// Thread rule: the test has no other thread.
#pragma once

#include <patina/cluster/reading.hpp>

namespace testkit::cluster {

// An interface to the learner's LeaderLease, so that editing it does not recompile the generator.
class LeaseUnderTest {
 public:
  virtual void begin() = 0;  // makes a new LeaderLease, which the other functions then call
  virtual patina::Task<bool> still_leads(patina::cluster::Leadership& leadership) = 0;
  virtual void give_up(patina::raft::Term term) = 0;

 protected:
  ~LeaseUnderTest() = default;
};

void check_lease_sequences(LeaseUnderTest& lease);

}  // namespace testkit::cluster
