// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 4e, second part: what a client does about locks that are in its way.
//
//   Result<Settled, Unreachable> settled = co_await settle(service, blockers, reader);
//
// Interface:
//   settle(service, blockers, reader)   finds out what became of the transactions that left the
//                                       locks, and removes the locks of those that have ended
//   Settled                             what is still in the way, and for how long at most
//
// A lock alone does not say whether its transaction was committed: its primary key does. So
// settle() asks there, once a transaction (CheckStatus, task 4d), and acts on the answer:
//
//   committed, rolled_back   the locks that were met follow: Resolve. They are gone afterwards
//   live                     a reader may pass, if the transaction commits after `reader` only;
//                            otherwise the caller waits
//   unknown                  the client has not come to its primary key yet: the caller waits
//
// Contract:
//   - a lock is removed only after its primary key has told the fate of the transaction;
//   - a transaction whose time to live is over is asked about with is_overdue set: nobody waits for
//     a dead client longer than that;
//   - Unreachable: some locks may be removed already, the others are as they were. Ask again;
//   - `wait` is the time_left() of the transaction in `live`, or of another one in the way if that
//     is shorter. The lock on the primary key counts if there is one: heartbeats prolong no other;
//   - one call may deal with the oldest transaction alone, if all callers ask again until no lock
//     is in their way.
// Thread rule: the executor's thread.
// See also: TiKV's client, LockResolver.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/base/unexpected.hpp>
#include <patina/mvcc/requests.hpp>
#include <patina/mvcc/service.hpp>
#include <patina/mvcc/timestamp.hpp>
#include <patina/result.hpp>
#include <patina/task.hpp>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace patina::mvcc {

struct Settled {
  std::vector<Timestamp> passes;  // the reader may ignore the locks of these transactions
  std::optional<Blocker> live;    // still in the way: of the oldest transaction that is under way
  std::chrono::milliseconds wait{0};  // ask again after this time at the latest
};

// How long the client of a lock still counts as alive; 0: its time to live is over.
inline std::chrono::milliseconds time_left(Timestamp start, std::uint64_t ttl_ms, Timestamp now) {
  const std::uint64_t end = milliseconds_of(start) + ttl_ms;
  const std::uint64_t time = milliseconds_of(now);
  return std::chrono::milliseconds(end < time ? 0 : end - time + 1);
}

// Does to the locks that were met what was decided on their primary key. The question for that has
// removed the lock on the primary key itself, if there was one.
inline Task<Result<void, Unreachable>> follow(Service& service, const std::vector<Blocker>& met,
                                              std::optional<Timestamp> commit) {
  Resolve fate{met.front().lock.start, commit, {}};
  for (const Blocker& blocker : met)
    if (blocker.key != blocker.lock.primary) fate.keys.push_back(blocker.key);
  if (fate.keys.empty()) co_return {};
  const auto answer = co_await ask(service, std::move(fate));
  if (!answer.has_value()) co_return unexpected(answer.error());
  co_return {};
}

// `reader` is the timestamp at which the caller reads; 0 if it wants to write.
inline Task<Result<Settled, Unreachable>> settle(Service& service, std::vector<Blocker> blockers,
                                                 Timestamp reader) {
  // BEGIN SOLUTION(4e)
  // STUB: static_cast<void>(service);
  // STUB: static_cast<void>(reader);
  // STUB: not_implemented("4e", "ask the primary key of each transaction, and resolve its locks");
  // STUB: co_return Settled{};
  const auto now = co_await service.timestamp();
  if (!now.has_value()) co_return unexpected(now.error());
  std::map<Timestamp, std::vector<Blocker>> transactions;  // the oldest first
  for (Blocker& blocker : blockers) transactions[blocker.lock.start].push_back(std::move(blocker));

  Settled settled;
  for (const auto& [start, met] : transactions) {
    const Lock& lock = met.front().lock;
    auto left = time_left(start, lock.ttl_ms, *now);
    CheckStatus question{lock.primary, start, reader, *now, left.count() == 0};
    const auto status = co_await ask(service, std::move(question));
    if (!status.has_value()) co_return unexpected(status.error());
    const CheckStatus::State state = status->state;

    if (state == CheckStatus::State::committed || state == CheckStatus::State::rolled_back) {
      const bool is_committed = state == CheckStatus::State::committed;
      const auto commit = is_committed ? std::optional(status->commit) : std::nullopt;
      const auto followed = co_await follow(service, met, commit);
      if (!followed.has_value()) co_return unexpected(followed.error());
    } else if (reader != Timestamp{} && status->min_commit > reader) {
      settled.passes.push_back(start);
    } else {
      // The lock on the primary key counts: heartbeats prolong that one alone.
      if (state == CheckStatus::State::live) left = time_left(start, status->ttl_ms, *now);
      settled.wait = settled.live ? std::min(settled.wait, left) : left;
      if (!settled.live) settled.live = met.front();
    }
  }
  co_return settled;
  // END SOLUTION
}

}  // namespace patina::mvcc
