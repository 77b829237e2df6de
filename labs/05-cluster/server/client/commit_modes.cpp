// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/client/commit_modes.hpp>

#include <patina/mvcc/async_client.hpp>

#include <algorithm>
#include <utility>

namespace patina::cluster {

CommitModes::CommitModes(std::unique_ptr<mvcc::Service> direct, Executor& executor)
    : direct_(std::move(direct)),
      async_(std::make_unique<mvcc::AsyncCommits>(*direct_, executor)) {}

Task<CommitModes::Served> CommitModes::call(mvcc::Request request) {
  if (std::holds_alternative<mvcc::Prewrite>(request)) return prewrite(std::move(request));
  return async_->call(std::move(request));
}

// A Transaction (4e) gives way to an older holder by itself, and would wait for a younger one.
Task<CommitModes::Served> CommitModes::prewrite(mvcc::Request request) {
  auto& asked = std::get<mvcc::Prewrite>(request);
  if (asked.for_update != mvcc::Timestamp{}) asked.is_whole = false;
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
  mvcc::Rollback rollback{start, {std::move(primary)}};
  const auto undone = co_await mvcc::ask(*async_, std::move(rollback));
  if (!undone.has_value()) co_return unexpected(undone.error());
  answer.committed = undone->committed;
  if (!answer.committed) answer.conflict = mvcc::Prewrite::Conflict{held->key, start, start};
  answer.blockers.clear();
  co_return served;
}

}  // namespace patina::cluster
