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

constexpr std::uint64_t timestamp_jump_ms_max = 3000;  // the window of task 5d
constexpr std::chrono::milliseconds grace_backoff{20};

// The time to live with which a lock lasts as long, from `now` on, as a new one does.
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

// Task 4h decides by a CheckStatus, which takes a collected commit for none. A plain Rollback is
// refused in that case (4j), and the transaction's outcome is then undetermined.
Task<CommitModes::Served> CommitModes::roll_back(mvcc::Request request) {
  Served served = co_await async_->call(request);
  if (!served.has_value() || std::get<mvcc::Rollback::Answer>(served.value()).committed)
    co_return served;
  co_return co_await direct_->call(std::move(request));
}

// A client measures its age by its own clock, which knows of no jump.
Task<CommitModes::Served> CommitModes::heartbeat(mvcc::Request request) {
  const auto now = co_await direct_->timestamp();
  if (!now.has_value()) co_return unexpected(now.error());
  beaten_ = now.value();
  auto& asked = std::get<mvcc::Heartbeat>(request);
  asked.ttl_ms = std::max(asked.ttl_ms, renewed_ttl_ms(asked.start, beaten_));
  co_return co_await async_->call(std::move(request));
}

// After what may have been a jump, locks count as younger until each has had a heartbeat.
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
  // Without a primary lock the caller goes by its own count, and would ask again at once.
  const bool is_spared = was_overdue && status.state == mvcc::CheckStatus::State::unknown;
  if (is_spared) co_await sleep_for(grace_backoff);
  co_return served;
}

// A Transaction (4e) gives way to an older holder by itself, and would wait for a younger one.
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

  // A conflict is final, so a late copy of the prewrite must not be able to commit any more.
  mvcc::Request rollback = mvcc::Rollback{start, {std::move(primary)}};
  const auto undone = co_await roll_back(std::move(rollback));
  if (!undone.has_value()) co_return unexpected(undone.error());
  answer.committed = std::get<mvcc::Rollback::Answer>(undone.value()).committed;
  if (!answer.committed) answer.conflict = mvcc::Prewrite::Conflict{held->key, start, start};
  answer.blockers.clear();
  co_return served;
}

}  // namespace patina::cluster
