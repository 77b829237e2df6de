// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Watch: the keys that a connection has named in WATCH, each with the snapshot of that moment.
// Nothing is locked, and no other node knows of the watch. EXEC asks the store what has changed.
//
// Interface:
//   co_await watch.add(words, service, open)   WATCH; `open` may be null
//   watch.fail()                    a WATCH was refused, or is too old: EXEC must not run
//   watch.clear()                   UNWATCH, and the end of EXEC
//   watch.bytes(), deadline()       the watch's memory; the time at which to call fail(), if any
//                                   key is watched
//   WatchedService service(inner, watch)
//                                   the Service on which EXEC's transaction runs
//   co_await service.has_changed(transaction)
//                                   was a watched key written? Call it at the start of each attempt
//
// has_changed() detects writes between each WATCH and the transaction's start. Between the start
// and the commit, a write conflict protects each watched key that the transaction writes, and the
// validation of task 4i protects the others. Either kind of conflict starts a new attempt, in which
// has_changed() finds the write.
// Invariant: until the deadline, garbage collection keeps the versions that the oldest snapshot
// needs.
// Thread rule: the executor's thread, one command at a time.
#pragma once

#include <patina/mvcc/service.hpp>
#include <server/client/open_transactions.hpp>
#include <server/resp/data_commands.hpp>

#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>

namespace patina::resp {

class Watch {
 public:
  static constexpr std::size_t bytes_max = 1 << 20;

  [[nodiscard]] bool is_active() const { return has_failed_ || !since_.empty(); }
  [[nodiscard]] std::size_t bytes() const { return bytes_; }
  [[nodiscard]] Time deadline() const { return deadline_; }

  Task<Result<void, mvcc::Unreachable>> add(const Words& words, mvcc::Service& service,
                                            cluster::OpenTransactions* open);
  void fail();
  void clear();

 private:
  friend class WatchedService;

  std::map<std::string, mvcc::Timestamp, std::less<>> since_;
  std::optional<cluster::OpenTransaction> entry_;  // holds back GC at the oldest snapshot
  Time deadline_{};
  std::size_t bytes_ = 0;
  bool has_failed_ = false;
};

// Lifetime: `inner` and `watch` outlive the WatchedService.
class WatchedService final : public mvcc::Service {
 public:
  WatchedService(mvcc::Service& inner, const Watch& watch);

  Task<Result<bool, mvcc::Unreachable>> has_changed(mvcc::Transaction& transaction);

  Task<Result<mvcc::Timestamp, mvcc::Unreachable>> timestamp() override;
  Task<Result<mvcc::Answer, mvcc::Unreachable>> call(mvcc::Request request) override;

 private:
  Task<Result<bool, mvcc::Unreachable>> has_changed(mvcc::Transaction& transaction,
                                                    const std::string& key, mvcc::Timestamp since);

  mvcc::Service& inner_;
  const Watch& watch_;
  std::unique_ptr<mvcc::Service> validating_;  // validates reads of watched keys, and no others
  bool writes_all_ = false;                    // did the latest attempt write all watched keys?
};

}  // namespace patina::resp
