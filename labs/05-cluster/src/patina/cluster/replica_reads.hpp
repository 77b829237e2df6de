// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 5j, second part: a replica that does not lead answers reads.
//
// It has the same rows as the leader, only later. So it asks the leader how far it has to be, waits
// until it is there, and reads its own rows. The rows may be long, and this question is short. Many
// readers share one.
//
// Interface:
//   co_await read_point(leader, at)         the leader's side: a ReadPoint, or a Trouble
//   co_await read_here(replica, question)   the other side: the answer to a read, or a Trouble
//
// Contract of read_point:
//   - the reader sees every write that was acknowledged before this call. So the leader may answer
//     only if it still led after the call. Otherwise the answer is why_not(), asked after the wait:
//     only then may the node know the next leader;
//   - the reader sees the past as it will stay. The leader computes at which moment a transaction
//     commits (4h): after all readers that were noted before. So this reader is noted, as if the
//     leader itself read. A read at mvcc::newest, which arrives with `at` 0, need not be noted;
//   - transactions that were computed before are in entries that may not be committed yet, but will
//     be. The reader has to see these entries, too. It waits for no entry that is not in the log.
//
// Contract of read_here:
//   - a request that this replica refuses costs the leader nothing;
//   - the leader is told the request's timestamp (mvcc::timestamp_of). If the leader answers with
//     a Trouble, this is the answer;
//   - rows are read once the entry of the leader's answer is applied here, and not before;
//   - the region may have changed while it waited: a split gives some of its keys to another group,
//     and their rows may be gone. So the replica asks itself again whether it can answer, and any
//     refusal counts;
//   - if it does not get there in time, it says `not_ready`. It may be far behind, or no member of
//     its group any more. The client asks the leader then.
//
// REQUIRES: the requests are a Get or a Scan.
// Thread rule: the executor's thread.
// See also: TiKV's replica reads, which did not work with async commit until the leader heard of
// them (tikv #8926).
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/cluster/reading.hpp>
#include <patina/mvcc/commands.hpp>

#include <optional>
#include <utility>

namespace patina::cluster {

inline Task<Reply> read_point(LeadingReplica& leader, mvcc::Timestamp at) {
  static_cast<void>(leader);
  static_cast<void>(at);
  not_implemented("5j", "note the reader's moment, and say how far it has to be");
  co_return Trouble{};
}

inline Task<Reply> read_here(FollowingReplica& replica, AskRegion question) {
  static_cast<void>(replica);
  static_cast<void>(question);
  not_implemented("5j", "ask the leader, wait, and read");
  co_return Trouble{};
}

}  // namespace patina::cluster
