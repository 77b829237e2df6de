// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 4i, second part: Serializable, a service for transactions that do not commit if something
// that they have read was changed meanwhile.
//
//   Serializable careful(service);
//   const auto outcome = co_await transact(careful, body);
//
// Interface:
//   Serializable careful(service)     REQUIRES: the service outlives it
//   careful.timestamp(), call(...)    as Service says
//
// Snapshot isolation allows write skew: two transactions read the same two keys, and each changes
// another one of them. This service stands between a Transaction (4e) and the store. It notes what
// the transaction reads. The transaction locks its writes, and wants to commit at some moment: now
// the service asks whether anything that it has read was changed up to that moment. If nothing
// was, it could as well have read everything at that moment. So the committed transactions have
// the same effect as one after the other, in the order of these moments.
//
// Contract:
//   - a Commit is sent on only if nobody else has changed what the transaction has read, after its
//     start and up to the commit timestamp. Otherwise the transaction is rolled back on its primary
//     key first, and the answer is rolled_back;
//   - to read a range is to read all of its keys, also those that are not there: whoever adds one
//     changes what was read. Of a page only what it shows counts: if there are more rows after it,
//     it ends with its last row. A page without `has_more` shows its whole range, even if it is
//     full;
//   - a Prewrite of a transaction that has read something is not whole: in one phase nobody could
//     ask before the commit;
//   - a lock in the way of the question is settled as for a reader at the commit timestamp (4e), so
//     a live transaction is made to commit later. If the lock stays in the way, the transaction
//     waits for a younger one, and gives way to an older one (as in 4e);
//   - if the rollback comes too late, the answer is committed; if it gets no answer, Unreachable.
//     While a question has no answer, the Commit is not sent on;
//   - a transaction that writes nothing reads from one snapshot, and needs no question.
// REQUIRES: one transaction at a time. Every client that writes uses this service: the others can
// still miss each other's writes.
// Thread rule: the executor's thread.
// See also: CockroachDB, "read refreshing".
#pragma once

#include <patina/async/patience.hpp>
#include <patina/base/not_implemented.hpp>
#include <patina/base/unexpected.hpp>
#include <patina/future.hpp>
#include <patina/mvcc/client.hpp>
#include <patina/mvcc/service.hpp>
#include <patina/mvcc/settle.hpp>

#include <algorithm>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace patina::mvcc {

class Serializable final : public Service {
 public:
  explicit Serializable(Service& service) : service_(service) {}

  Task<Result<Timestamp, Unreachable>> timestamp() override { return service_.timestamp(); }

  Task<Result<Answer, Unreachable>> call(Request request) override {
    if (Prewrite* const prewrite = std::get_if<Prewrite>(&request))
      prewrite->is_whole = prewrite->is_whole && reads_of(prewrite->start).empty();
    if (const Commit* const commit = std::get_if<Commit>(&request)) {
      std::vector<Scan> reads = reads_of(commit->start);
      const auto is_stale = co_await has_changed(std::move(reads), commit->commit);
      if (!is_stale.has_value()) co_return unexpected(is_stale.error());
      if (*is_stale) co_return co_await refuse(*commit);
    }
    auto answer = co_await service_.call(request);
    if (answer.has_value()) note(request, *answer);
    co_return answer;
  }

 private:
  // Remembers what the answer to a Get or a Scan has shown, as a question for later: `since` is the
  // start of the transaction.
  void note(const Request& request, const Answer& answer) {
    // BEGIN SOLUTION(4i)
    // STUB: static_cast<void>(request);
    // STUB: static_cast<void>(answer);
    // STUB: not_implemented("4i", "remember the range that the transaction has read");
    Scan read;
    if (const Get* const get = std::get_if<Get>(&request)) {
      if (std::get<Get::Answer>(answer).blocker) return;
      read.begin = get->key;
      read.end = get->key + '\0';
      read.since = get->at;
    } else if (const Scan* const scan = std::get_if<Scan>(&request)) {
      const auto& shown = std::get<Scan::Answer>(answer);
      if (!blockers_of(shown).empty()) return;
      read.begin = scan->begin;
      read.end = scan->end;
      read.since = scan->at;
      if (shown.has_more && !shown.rows.empty()) {
        const std::string& last = shown.rows.back().key;
        if (scan->is_backward)
          read.begin = last;
        else
          read.end = last + '\0';
      }
    } else {
      return;
    }
    read.passes = {*read.since};  // its own locks and records are no change
    if (!reads_.empty() && reads_.front().since != read.since) reads_.clear();
    reads_.push_back(std::move(read));
    // END SOLUTION
  }

  // Has anybody changed one of these reads, up to `commit`?
  Task<Result<bool, Unreachable>> has_changed(std::vector<Scan> reads, Timestamp commit) {
    // BEGIN SOLUTION(4i)
    // STUB: static_cast<void>(reads);
    // STUB: static_cast<void>(commit);
    // STUB: not_implemented("4i", "ask what has changed, and settle what is in the way");
    // STUB: co_return false;
    std::vector<Task<Result<bool, Unreachable>>> questions;
    for (Scan& read : reads) {
      read.at = commit;
      questions.push_back(has_changed(std::move(read)));
    }
    const std::vector<Result<bool, Unreachable>> answers = co_await join_all(std::move(questions));
    for (const auto& answer : answers)
      if (answer.has_value() && *answer) co_return true;
    for (const auto& answer : answers)
      if (!answer.has_value()) co_return unexpected(answer.error());
    co_return false;
    // END SOLUTION
  }

  // Helpers of your own go here.
  // BEGIN SOLUTION(4i)
  // STUB:
  Task<Result<bool, Unreachable>> has_changed(Scan read) {
    for (Patience patience(std::chrono::seconds(10));;) {
      const auto answer = co_await ask(service_, read);
      if (!answer.has_value()) co_return unexpected(answer.error());
      std::vector<Blocker> blockers = blockers_of(*answer);
      if (blockers.size() < answer->rows.size()) co_return true;
      if (blockers.empty()) co_return false;
      const auto settled = co_await settle(service_, std::move(blockers), read.at);
      if (!settled.has_value()) co_return unexpected(settled.error());
      read.passes.insert(read.passes.end(), settled->passes.begin(), settled->passes.end());
      if (!settled->live) continue;
      // As in 4e: otherwise two transactions could wait for each other.
      bool is_worth_waiting = *read.since < settled->live->lock.start;
      if (is_worth_waiting) is_worth_waiting = co_await patience.pause(settled->wait);
      if (!is_worth_waiting) co_return true;
    }
  }
  // END SOLUTION

  // The transaction can't commit any more once its primary key is rolled back.
  Task<Result<Answer, Unreachable>> refuse(Commit commit) {
    // BEGIN SOLUTION(4i)
    // STUB: static_cast<void>(commit);
    // STUB: not_implemented("4i", "roll the transaction back, and say so");
    // STUB: co_return Answer();
    Rollback rollback{commit.start, commit.keys};
    const auto answer = co_await ask(service_, std::move(rollback));
    if (!answer.has_value()) co_return unexpected(answer.error());
    Commit::Answer refused;
    refused.outcome = answer->committed ? Commit::Outcome::committed : Commit::Outcome::rolled_back;
    co_return Answer(refused);
    // END SOLUTION
  }

  // None of an earlier transaction.
  std::vector<Scan> reads_of(Timestamp start) const {
    return reads_.empty() || reads_.front().since != start ? std::vector<Scan>() : reads_;
  }

  Service& service_;
  std::vector<Scan> reads_;  // of the transaction that has read last
};

}  // namespace patina::mvcc
