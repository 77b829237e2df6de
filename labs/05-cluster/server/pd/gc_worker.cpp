// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/pd/gc_worker.hpp>

#include <patina/mvcc/collect_garbage.hpp>
#include <patina/timer.hpp>

#include <algorithm>

namespace patina::cluster {

// A round reads all rows. If a round removed nothing, the pause after it is up to ten times as long
// as the round took, so that a large store without garbage spends little time on GC.
Task<void> GcWorker::run() {
  const NodeConfig& config = context_.config;
  const Time::duration pause_max = std::chrono::minutes(5);
  const Time::duration interval = std::clamp<Time::duration>(
      config.keep_versions / 2, config.tick * config.election_ticks, pause_max);
  for (Time::duration pause = interval;;) {
    // The pause at most doubles, because one slow round may be due to a stall and not to a large
    // store.
    const Time::duration longest = std::min(2 * pause, pause_max);
    co_await sleep_for(std::exchange(pause, interval));
    if (!pd_.leads()) continue;
    const std::optional<mvcc::Timestamp> safepoint = co_await next_safepoint();
    if (!safepoint) continue;
    const Time began = context_.driver.now();
    const auto removed =
        co_await mvcc::collect_garbage(context_.client, *safepoint, config.patience.request);
    if (removed.has_value() && removed.value() == 0)
      pause = std::clamp(10 * (context_.driver.now() - began), interval, longest);
  }
}

// Computes the next safepoint. It fetches a timestamp first, and then asks each node for its oldest
// open transaction. In this order, any transaction that an answer misses starts after that
// timestamp, and so after the safepoint.
Task<std::optional<mvcc::Timestamp>> GcWorker::next_safepoint() {
  const NodeConfig& config = context_.config;
  if (term_ != pd_.glance().term) leases_.clear();
  term_ = pd_.glance().term;
  const auto now = co_await context_.client.timestamp();
  const auto keep_ms = static_cast<std::uint64_t>(config.keep_versions.count());
  if (!now.has_value() || mvcc::milliseconds_of(now.value()) <= keep_ms) co_return std::nullopt;
  mvcc::Timestamp safepoint = mvcc::make_timestamp(mvcc::milliseconds_of(now.value()) - keep_ms);
  const std::vector<NodeId> nodes = config.nodes;
  for (const NodeId node : nodes) {
    Asker& asker = context_.client.asker();
    Attempt attempt;
    Question question = AskOldest{};
    const std::optional<Reply> reply =
        co_await asker.ask_replica(node, std::move(question), asker.deadline(), attempt);
    const Time until = context_.driver.now() + 3 * config.patience.request;
    Lease& lease = leases_.try_emplace(node, Lease{{}, until}).first->second;
    if (const auto* const oldest = reply ? std::get_if<mvcc::Timestamp>(&*reply) : nullptr)
      lease = {std::min(*oldest, now.value()), until};
    if (lease.until < context_.driver.now()) continue;
    safepoint =
        std::min(safepoint, mvcc::Timestamp{std::max<std::uint64_t>(lease.oldest.value(), 2) - 2});
  }
  if (safepoint == mvcc::Timestamp{}) co_return std::nullopt;
  co_return safepoint;
}

}  // namespace patina::cluster
