// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ValidatingService: makes a transaction that the node retries serializable. If the transaction
// writes, its commit first checks that nothing has changed that it has only read (4i). A key that
// it reads and writes needs no check, because a change of that key is a write conflict.
//
// Interface:
//   ValidatingService service(inner, executor, budget)   the transaction runs on it
//   service.begin(start)             call it at the start of each attempt
//   service.watch(key)               counts the key as read, beyond the limit on reads
//   co_await service.prepare(footprint)   call it before the commit. Returns a refusal if there is
//                                    too much to validate
//   service.stale()                  the keys that have failed this attempt's validation
//   service.has_read_by_name(key)    was this stale key read by itself, and not only in a range?
//
// A transaction with nothing to validate sends the same requests as it would without this service,
// and can commit in one phase.
// Lifetime: `inner` outlives the executor's tasks. Give the Transaction no background executor:
// this service releases the secondary locks in the background itself.
// Thread rule: the executor's thread, one transaction at a time.
#pragma once

#include <patina/executor.hpp>
#include <patina/mvcc/service.hpp>
#include <server/resp/footprint.hpp>

#include <cstddef>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace patina::resp {

inline constexpr std::size_t validated_reads_max = 4096;  // each costs an RPC at the commit

class ValidatingService final : public mvcc::Service {
 public:
  using Served = Result<mvcc::Answer, mvcc::Unreachable>;

  ValidatingService(mvcc::Service& inner, Executor& executor, std::shared_ptr<MemoryBudget> budget);

  void begin(mvcc::Timestamp start);
  void watch(const std::string& key);
  Task<Footprint::Refusal> prepare(const Footprint& footprint);
  [[nodiscard]] const std::set<std::string>& stale() const { return below_.stale; }
  [[nodiscard]] bool has_read_by_name(const std::string& key) const;

  Task<Result<mvcc::Timestamp, mvcc::Unreachable>> timestamp() override;
  Task<Served> call(mvcc::Request request) override;

 private:
  // The service below the validator. Which reads need validation is known only at the end, so
  // prepare() then replays those reads to the validator, and this service answers them from memory.
  struct Below final : mvcc::Service {
    explicit Below(mvcc::Service& service) : inner(service) {}
    Task<Result<mvcc::Timestamp, mvcc::Unreachable>> timestamp() override;
    Task<Served> call(mvcc::Request request) override;

    mvcc::Service& inner;
    std::optional<mvcc::Answer> replayed;
    std::set<std::string> stale;
  };

  Task<Served> read_page(mvcc::Scan scan);
  Task<Served> resolve_later(mvcc::Resolve request);

  Below below_;
  Executor& executor_;
  mvcc::Timestamp start_;
  // The commands name these keys, so the keys take no more memory than the commands do.
  std::vector<std::string> keys_;
  std::size_t watched_count_ = 0;
  std::vector<std::pair<mvcc::Scan, mvcc::Scan::Answer>> pages_;  // each with its last row only
  Reservation pages_share_;
  Footprint::Refusal refusal_;                // why a page was not recorded
  std::unique_ptr<mvcc::Service> validator_;  // null: there is nothing to validate
};

}  // namespace patina::resp
