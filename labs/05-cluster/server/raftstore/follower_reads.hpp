// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// FollowerReads: reads of a region, on a node that does not lead it. The surroundings of task 5j.
//
// Interface:
//   FollowerReads reads(replica, calls, executor, driver, patience)
//   co_await reads.answer(question)     a Get or a Scan: its answer, or a Trouble
//
// Readers that wait share a question to the leader. Who comes while one is under way waits for the
// next one: the leader may have answered already, and written a row since.
// A read takes two thirds of a client's attempt at the most. So the client hears of a replica that
// is behind, and does not have to guess.
// Lifetime: all that it is given outlives its tasks. Thread rule: the executor's thread.
#pragma once

#include <patina/executor.hpp>
#include <patina/oneshot.hpp>
#include <server/raftstore/replica.hpp>

#include <algorithm>
#include <chrono>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace patina::cluster {

class Calls;

class FollowerReads final : private FollowingReplica {
 public:
  // `attempt`: for so long a client waits for an answer.
  FollowerReads(Replica& replica, Calls& calls, Executor& executor, Driver& driver,
                std::chrono::milliseconds attempt);
  FollowerReads(const FollowerReads&) = delete;
  FollowerReads& operator=(const FollowerReads&) = delete;

  Task<Reply> answer(AskRegion question);

 private:
  using Point = Result<raft::Index, Trouble>;

  struct Reader {
    mvcc::Timestamp at;
    OneshotSender<Point> sender;
  };

  static Trouble not_ready();
  std::optional<Trouble> refusal(const AskRegion& question) const override;
  Reply read(const mvcc::Request& request) const override;
  Task<bool> has_applied(raft::Index index) override;
  Task<Point> ask_leader(mvcc::Timestamp at) override;
  Task<void> ask_for_all();
  Task<Point> ask_for(mvcc::Timestamp at);

  Replica& replica_;
  Calls& calls_;
  Executor& executor_;
  Driver& driver_;
  const std::chrono::milliseconds patience_;
  std::vector<Reader> readers_;  // of the next question
  bool is_asking_ = false;
};

}  // namespace patina::cluster
