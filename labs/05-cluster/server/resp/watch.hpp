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
//   co_await watch.has_changed(transaction, service, validating)
//                                   was a watched key written? Call it first in each attempt.
//                                   The transaction runs on `validating`, which wraps `service`
//
// has_changed() detects writes between each WATCH and the transaction's start. A write between the
// start and the commit is a conflict (validating_service.hpp). That starts a new attempt, in which
// has_changed() finds the write.
// Invariant: until the deadline, garbage collection keeps the versions that the oldest snapshot
// needs.
// Thread rule: the executor's thread, one command at a time.
#pragma once

#include <patina/mvcc/service.hpp>
#include <server/client/open_transactions.hpp>
#include <server/resp/data_commands.hpp>
#include <server/resp/validating_service.hpp>

#include <cstddef>
#include <functional>
#include <map>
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
  Task<Result<bool, mvcc::Unreachable>> has_changed(mvcc::Transaction& transaction,
                                                    mvcc::Service& service,
                                                    ValidatingService& validating) const;

 private:
  std::map<std::string, mvcc::Timestamp, std::less<>> since_;
  std::optional<cluster::OpenTransaction> entry_;  // holds back GC at the oldest snapshot
  Time deadline_{};
  std::size_t bytes_ = 0;
  bool has_failed_ = false;
};

}  // namespace patina::resp
