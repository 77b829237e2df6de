// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Batch: one attempt to run the commands of several submissions as one Transaction.
//
// Interface:
//   Batch batch(context)
//   batch.locks()                       the locks that the caller may acquire before the batch
//                                       runs, if it has conflicted repeatedly
//   co_await batch.run(all)             runs the submissions in order. Afterwards:
//   batch.stop(i)                       why submission i stopped before its remaining commands
//   batch.outcome()                     unless it is `committed`, all replies are void
//
// The transaction reads at its start timestamp and writes at its commit timestamp. Yet each command
// must appear to happen at one moment, after the earlier commands of its connection.
//   - A key that the batch writes cannot change between start and commit, or the batch conflicts.
//     So commands on such keys count as happening at the commit.
//   - Any other key can change. A command that reads such a key counts as happening at the start.
//     If it must come after one of the batch's writes, as in "SET x 1; GET y", it waits for the
//     next batch.
//
// Invariant: a batch never postpones (Stop::Reason::later) the first command of its first
// submission. That command runs, unless it stops for another reason, such as a locked key.
// Thread rule: the executor's thread.
#pragma once

#include <patina/mvcc/client.hpp>
#include <server/client/open_transactions.hpp>
#include <server/resp/batch_service.hpp>
#include <server/resp/footprint.hpp>
#include <server/resp/retry_locks.hpp>
#include <server/resp/submission.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace patina::resp {

class ClusterCommands;
class ScanCursors;
struct DataScope;

struct BatchContext {
  mvcc::Service& service;
  Executor& executor;
  ScanCursors& cursors;
  ClusterCommands& cluster;
  // Leave `background` unset: the Transaction's service ends with the batch, so no task may outlive
  // the batch.
  mvcc::TransactionOptions options = {};
};

class Batch {
 public:
  using Borrowed = std::span<Submission* const>;

  // A batch ends with the command that reaches either of these two limits.
  static constexpr std::size_t keys_max = 1024;
  // This limit applies separately to the writes and to the replies. The values read may take four
  // times as much.
  static constexpr std::size_t bytes_max = 256 << 10;

  struct Stop {
    // Why a submission has stopped. `later`: its next command waits for the next batch. `locked`: a
    // key is locked. `too_large`: the command has to run alone.
    enum class Reason : std::uint8_t { later, locked, too_large };
    Reason reason = Reason::later;
    std::string key;  // the key that is locked
  };
  enum class Outcome : std::uint8_t {
    committed,
    contended,  // nothing was written, because contended_keys() are locked or have changed.
                // If there are no such keys, a submission was abandoned; the others must rerun
    refused,    // nothing has happened, and the same batch would fail again
    failed,     // error() is the reply to each command that took part
  };

  // `reads_ahead`: how many keys are prefetched at once, in addition to one for each submission.
  Batch(const BatchContext& context, std::size_t reads_ahead);

  RetryLocks& locks() { return locks_; }
  Task<void> run(Borrowed submissions);

  [[nodiscard]] Outcome outcome() const { return outcome_; }
  [[nodiscard]] const Stop& stop(std::size_t i) const { return stops_[i]; }
  [[nodiscard]] const std::vector<std::string>& contended_keys() const { return contended_keys_; }
  [[nodiscard]] bool has_met_lock() const { return !service_.locked_keys().empty(); }
  [[nodiscard]] bool has_met_large_value() const { return service_.has_met_large_value(); }
  [[nodiscard]] bool may_have_committed() const { return may_have_committed_; }
  [[nodiscard]] const std::string& error() const { return error_; }
  [[nodiscard]] const std::string& error_if_not_run() const { return error_if_not_run_; }

 private:
  Task<void> run_commands(DataScope& scope, Borrowed rest, Stop& stop);
  Task<void> read(Borrowed rest, mvcc::Timestamp at);
  [[nodiscard]] bool needs_validation(const ParsedCommand& command) const;
  [[nodiscard]] bool is_full() const;
  [[nodiscard]] std::size_t keys_written(const ParsedCommand& command) const;
  [[nodiscard]] bool is_unread(std::string_view key) const;
  [[nodiscard]] std::vector<std::string_view> keys_to_read(Borrowed rest, std::size_t ahead) const;
  bool has_values(const ParsedCommand& command, Stop& stop);
  void fail(const mvcc::Unreachable& why);
  void conclude(const mvcc::TransactionOutcome& outcome);

  const BatchContext& context_;
  std::size_t reads_ahead_;
  BatchService service_;
  RetryLocks locks_;
  bool has_read_ = false;
  std::optional<cluster::OpenTransaction> entry_;
  Footprint footprint_;
  std::size_t keys_ = 0, reply_bytes_ = 0;
  std::vector<Stop> stops_;
  Outcome outcome_ = Outcome::committed;
  std::vector<std::string> contended_keys_;
  std::string error_, error_if_not_run_;
  bool may_have_committed_ = false;
};

}  // namespace patina::resp
