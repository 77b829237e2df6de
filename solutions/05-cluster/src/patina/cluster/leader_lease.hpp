// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 5j, first part: a leader answers reads without asking anybody.
//
// Before a leader answers a read, it has to know that it still leads. It can ask the others (3e),
// and then each read waits for a round of messages. But a node that has heard a leader votes for no
// other one for a while (3i). So the answers of a majority prove more: for this while, nobody else
// can lead. This time is a lease.
//
// Interface:
//   co_await lease.still_leads(leadership)   did this node lead after this call?
//   lease.give_up(term)                      this node is going to ask another one to lead
//
// Contract:
//   - with a lease, the answer is yes, and no message is sent. Otherwise the others are asked, and
//     their answer counts;
//   - if a majority has answered, the leader has a lease. It lasts for lease_length() from the
//     moment at which the others were ASKED, because they may have heard of it at any time from
//     then on. The end is not included;
//   - rounds may overlap. The answer to an older one of the same term does not make the lease
//     shorter;
//   - a lease is for one term: the one in which the others were asked. A late answer from an
//     earlier term may be ignored, or may erase the present lease, which only costs another round;
//   - after give_up(term) there is no lease in this term any more: the other node may be elected at
//     any moment, whatever nodes have promised. A round that is under way changes nothing of this.
//     Later terms have leases again. REQUIRES: `term` is the node's present term.
//
// What a lease assumes of clocks: none is faster than another one by more than a seventh, and none
// stands still while the others go on. A process that was stopped for a while is no danger, because
// its clock went on. A machine that was asleep is. If a clock is worse than that, reads can be
// stale, and no node notices (`5j.13`). So leases are off unless a node is told otherwise.
// Thread rule: the executor's thread.
// See also: TiKV's Lease; YugabyteDB's leader leases; etcd #12704 and tikv #1593 for transfers.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/cluster/reading.hpp>

#include <algorithm>

namespace patina::cluster {

class LeaderLease {
 public:
  Task<bool> still_leads(Leadership& leadership) {
    // BEGIN SOLUTION(5j)
    // STUB: static_cast<void>(leadership);
    // STUB: not_implemented("5j", "look at the lease, or ask the others and begin one");
    // STUB: co_return false;
    const raft::Term term = leadership.term();
    const Time asked = leadership.now();
    if (term == term_ && asked < until_) co_return true;
    const bool is_leading = co_await leadership.ask_others();
    if (!is_leading || term == given_up_) co_return is_leading;
    if (term != term_) until_ = Time{};
    term_ = term;
    until_ = std::max(until_, asked + leadership.lease_length());
    co_return true;
    // END SOLUTION
  }

  void give_up(raft::Term term) {
    // BEGIN SOLUTION(5j)
    // STUB: static_cast<void>(term);
    // STUB: not_implemented("5j", "no lease any more, for the rest of this term");
    given_up_ = term;
    until_ = Time{};
    // END SOLUTION
  }

 private:
  // How you store the lease is up to you.
  // BEGIN SOLUTION(5j)
  // STUB:
  raft::Term term_;
  Time until_{};  // of the lease in term_
  raft::Term given_up_;
  // END SOLUTION
};

}  // namespace patina::cluster
