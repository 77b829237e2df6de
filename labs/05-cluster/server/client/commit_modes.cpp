// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/client/commit_modes.hpp>

#include <patina/mvcc/async_client.hpp>
#include <patina/mvcc/client.hpp>
#include <patina/timer.hpp>

#include <algorithm>
#include <utility>

namespace patina::cluster {

namespace {

constexpr std::uint64_t timestamp_jump_ms_max = 3000;  // the size of 5d's timestamp window
constexpr std::chrono::milliseconds grace_backoff{20};

// Returns the time to live (TTL) that makes a lock last as long after `now` as a new lock would. A
// TTL counts from the transaction's start.
std::uint64_t renewed_ttl_ms(mvcc::Timestamp start, mvcc::Timestamp now) {
  return mvcc::milliseconds_of(std::max(now, start)) - mvcc::milliseconds_of(start) +
         static_cast<std::uint64_t>(mvcc::TransactionOptions().ttl.count());
}

}  // namespace

CommitModes::CommitModes(std::unique_ptr<mvcc::Service> direct, Executor& executor)
    : direct_(std::move(direct)),
      async_(std::make_unique<mvcc::AsyncCommits>(*direct_, executor)) {}

Task<CommitModes::Served> CommitModes::call(mvcc::Request request) {
  if (std::holds_alternative<mvcc::Prewrite>(request)) return prewrite(std::move(request));
  if (std::holds_alternative<mvcc::Rollback>(request)) return roll_back(std::move(request));
  if (std::holds_alternative<mvcc::Heartbeat>(request)) return heartbeat(std::move(request));
  if (std::holds_alternative<mvcc::CheckStatus>(request)) return check_status(std::move(request));
  return async_->call(std::move(request));
}

// Task 4h decides a rollback with a CheckStatus request. If garbage collection has removed the
// commit record, CheckStatus wrongly answers "never committed". So this function then also sends a
// plain Rollback. The leader refuses that Rollback if the key's history was collected (4j), and the
// transaction's outcome is then undetermined.
Task<CommitModes::Served> CommitModes::roll_back(mvcc::Request request) {
  Served served = co_await async_->call(request);
  if (!served.has_value() || std::get<mvcc::Rollback::Answer>(served.value()).committed)
    co_return served;
  co_return co_await direct_->call(std::move(request));
}

// Extends a lock's TTL. The client has computed the TTL from its own clock, but locks expire by the
// placement driver's timestamps, which can jump ahead. So the TTL is recomputed here from a fresh
// timestamp.
Task<CommitModes::Served> CommitModes::heartbeat(mvcc::Request request) {
  const auto now = co_await direct_->timestamp();
  if (!now.has_value()) co_return unexpected(now.error());
  beaten_ = now.value();
  auto& asked = std::get<mvcc::Heartbeat>(request);
  asked.ttl_ms = std::max(asked.ttl_ms, renewed_ttl_ms(asked.start, beaten_));
  co_return co_await async_->call(std::move(request));
}

// If the timestamps may have jumped ahead, live locks could look expired. So this function then
// starts a grace period, in which locks count as younger than they are. That gives each lock's
// owner time to send a heartbeat.
Task<CommitModes::Served> CommitModes::check_status(mvcc::Request request) {
  using std::chrono::milliseconds;
  auto& asked = std::get<mvcc::CheckStatus>(request);
  const Time now = co_await time_now();
  const milliseconds ttl = mvcc::TransactionOptions().ttl;
  const std::uint64_t now_ms = mvcc::milliseconds_of(asked.now);
  const auto passed = std::chrono::floor<milliseconds>(now - std::exchange(checked_at_, now));
  const milliseconds advanced(now_ms - mvcc::milliseconds_of(std::exchange(checked_, asked.now)));
  if (passed > ttl || advanced > passed + ttl / 6) grace_ends_ = now + ttl / 2;
  const std::uint64_t grace_ms = now < grace_ends_ ? std::min(timestamp_jump_ms_max, now_ms) : 0;
  const bool was_overdue = asked.is_overdue;
  if (grace_ms > 0) {
    asked.now = mvcc::make_timestamp(now_ms - grace_ms);
    const milliseconds age(now_ms - grace_ms - mvcc::milliseconds_of(asked.start));
    asked.is_overdue = asked.is_overdue && age > ttl;
  }
  Served served = co_await async_->call(std::move(request));
  if (!served.has_value()) co_return served;
  auto& status = std::get<mvcc::CheckStatus::Answer>(served.value());
  status.ttl_ms += grace_ms;
  // If there is no primary lock, the caller decides by itself whether the lock has expired, and
  // knows nothing of the grace period. It would retry at once, in a busy loop, so sleep first.
  const bool is_spared = was_overdue && status.state == mvcc::CheckStatus::State::unknown;
  if (is_spared) co_await sleep_for(grace_backoff);
  co_return served;
}

// A Transaction (4e) aborts by itself if an older transaction holds the lock, but would wait for a
// younger one. If the younger one's lock is pessimistic, this function reports a conflict instead.
Task<CommitModes::Served> CommitModes::prewrite(mvcc::Request request) {
  auto& asked = std::get<mvcc::Prewrite>(request);
  if (asked.for_update != mvcc::Timestamp{}) {
    asked.is_whole = false;
    asked.ttl_ms = std::max(asked.ttl_ms, renewed_ttl_ms(asked.start, beaten_));
  }
  const mvcc::Timestamp start = asked.start;
  std::string primary = asked.primary;
  Served served = co_await async_->call(std::move(request));
  if (!served.has_value()) co_return served;
  auto& answer = std::get<mvcc::Prewrite::Answer>(served.value());
  const auto held = std::ranges::find_if(answer.blockers, [start](const mvcc::Blocker& each) {
    return mvcc::is_held(each.lock) && each.lock.start > start;
  });
  if (held == answer.blockers.end() || answer.conflict || answer.committed) co_return served;

  // A transaction that gets a conflict counts as aborted. So roll it back before reporting the
  // conflict; otherwise a delayed duplicate of the prewrite could still commit it.
  mvcc::Request rollback = mvcc::Rollback{start, {std::move(primary)}};
  const auto undone = co_await roll_back(std::move(rollback));
  if (!undone.has_value()) co_return unexpected(undone.error());
  answer.committed = std::get<mvcc::Rollback::Answer>(undone.value()).committed;
  if (!answer.committed) answer.conflict = mvcc::Prewrite::Conflict{held->key, start, start};
  answer.blockers.clear();
  co_return served;
}

}  // namespace patina::cluster
