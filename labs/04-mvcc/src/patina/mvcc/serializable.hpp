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
    static_cast<void>(request);
    static_cast<void>(answer);
    not_implemented("4i", "remember the range that the transaction has read");
  }

  // Has anybody changed one of these reads, up to `commit`?
  Task<Result<bool, Unreachable>> has_changed(std::vector<Scan> reads, Timestamp commit) {
    static_cast<void>(reads);
    static_cast<void>(commit);
    not_implemented("4i", "ask what has changed, and settle what is in the way");
    co_return false;
  }

  // Helpers of your own go here.

  // The transaction can't commit any more once its primary key is rolled back.
  Task<Result<Answer, Unreachable>> refuse(Commit commit) {
    static_cast<void>(commit);
    not_implemented("4i", "roll the transaction back, and say so");
    co_return Answer();
  }

  // None of an earlier transaction.
  std::vector<Scan> reads_of(Timestamp start) const {
    return reads_.empty() || reads_.front().since != start ? std::vector<Scan>() : reads_;
  }

  Service& service_;
  std::vector<Scan> reads_;  // of the transaction that has read last
};

}  // namespace patina::mvcc
