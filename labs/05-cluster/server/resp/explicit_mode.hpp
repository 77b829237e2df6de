// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// TransactionMode: the behaviour that differs between the modes of TXN BEGIN.
// docs/transactions.md describes the guarantees of each mode.
//
// Interface:
//   mode_of(name, env, footprint)   "" names snapshot isolation; null: there is no such mode
//   co_await mode.begin()           takes the start timestamp. Call it before any of the following
//   mode.transaction()              data commands run in it
//   co_await mode.prepare(words)    call it before a data command or a locking read. Returns an
//                                   error reply if the command must not run
//   co_await mode.commit(), rollback()
//   mode.failure(outcome, entry)    the reply to a COMMIT that has failed
// Destroying a mode releases its locks in the background.
// Lifetime: the Env and the Footprint outlive it. Thread rule: the executor's thread.
#pragma once

#include <patina/mvcc/client.hpp>
#include <server/resp/explicit_transaction.hpp>

#include <chrono>
#include <cstddef>
#include <memory>
#include <optional>
#include <string>

namespace patina::resp {

inline constexpr std::chrono::seconds lock_wait_max{30};  // for one key
inline constexpr std::size_t locks_max = 1024;            // each needs a heartbeat per second

class TransactionMode {
 public:
  using Env = ExplicitTransaction::Env;
  using Begun = Result<void, mvcc::Unreachable>;

  explicit TransactionMode(const Env& env) : env_(env) {}
  TransactionMode(const TransactionMode&) = delete;
  TransactionMode& operator=(const TransactionMode&) = delete;
  TransactionMode(TransactionMode&&) = delete;
  TransactionMode& operator=(TransactionMode&&) = delete;
  virtual ~TransactionMode() = default;

  virtual Task<Begun> begin() = 0;
  virtual mvcc::Transaction& transaction() = 0;
  // REQUIRES: the words outlive the task.
  virtual Task<std::optional<std::string>> prepare(const Words& words);
  [[nodiscard]] virtual bool has_locked(const std::string& /*key*/) const { return false; }
  virtual Task<mvcc::TransactionOutcome> commit();
  virtual Task<void> rollback();
  [[nodiscard]] virtual std::string failure(const mvcc::TransactionOutcome& outcome,
                                            const cluster::OpenTransaction* entry) const;

 protected:
  [[nodiscard]] const Env& env() const { return env_; }

 private:
  const Env& env_;
};

std::unique_ptr<TransactionMode> mode_of(std::string_view name, const TransactionMode::Env& env,
                                         Footprint& footprint);
std::unique_ptr<TransactionMode> pessimistic_mode(const TransactionMode::Env& env,
                                                  Footprint& footprint);
std::unique_ptr<TransactionMode> serializable_mode(const TransactionMode::Env& env);

// The error reply to GET key FOR UPDATE outside a pessimistic transaction.
std::string misplaced_locking_read();

}  // namespace patina::resp
