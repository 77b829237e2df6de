// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Random sequences for the lease (5j): rounds overlap, fail or are cancelled, while time passes,
// terms change and the leader hands over.
//
// A read may skip its round only during a lease that the answers prove, and then it must. An answer
// from an earlier term may erase the lease, and the rounds that are under way then. The next round
// gives a lease again.
// Thread rule: the test has no other thread.
#pragma once

#include <patina/cluster/reading.hpp>

namespace testkit::cluster {

// The learner's LeaderLease. Behind this class, an edit does not compile the generator again.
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
