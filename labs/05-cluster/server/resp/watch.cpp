// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/watch.hpp>

#include <patina/async/patience.hpp>
#include <patina/future.hpp>
#include <patina/mvcc/transaction.hpp>
#include <server/client/read_ahead.hpp>

namespace patina::resp {
namespace {

constexpr std::size_t watched_key_overhead_bytes = 96;  // the overhead of one map node

constexpr std::size_t parallel_checks_max = 256;

mvcc::Scan changes_of(const std::string& key, mvcc::Timestamp since, mvcc::Timestamp until) {
  return {key, key + '\0', until, 2, false, {}, since};
}

// Looks for a commit to the key between `since` and the transaction's start. If the key is locked,
// the transaction first reads the key. The owner of a lock that remains after that read can only
// commit after the transaction's start, so the search then skips that lock.
Task<Result<bool, mvcc::Unreachable>> has_key_changed(mvcc::Transaction& transaction,
                                                      mvcc::Service& service,
                                                      const std::string& key,
                                                      mvcc::Timestamp since) {
  const mvcc::TransactionOptions defaults;
  mvcc::Patience patience(defaults.patience);
  mvcc::Scan changes = changes_of(key, since, transaction.start());
  const auto ask = [&] { return mvcc::ask(service, changes); };
  for (bool has_read = false;; has_read = true) {
    const auto answer = co_await insist(patience, ask);
    // A final error means that garbage collection has removed the key's history. Assume a change.
    if (!answer.has_value() && answer.error().is_final) co_return true;
    if (!answer.has_value()) co_return unexpected(answer.error());
    if (answer->rows.empty()) co_return false;
    const std::optional<mvcc::Blocker>& blocker = answer->rows.front().blocker;
    if (!blocker) co_return true;
    if (has_read) {
      changes.passes.push_back(blocker->lock.start);
      continue;
    }
    const auto value = co_await transaction.get(key);
    if (!value.has_value()) co_return unexpected(value.error());
  }
}

}  // namespace

// Reads each key at the snapshot, which forces any write in progress to commit after the snapshot.
// Otherwise that write could appear later with an earlier timestamp, and EXEC would miss it.
Task<Result<void, mvcc::Unreachable>> Watch::add(const Words& words, mvcc::Service& service,
                                                 cluster::OpenTransactions* open) {
  if (has_failed_) co_return {};
  const bool is_first = since_.empty();
  const Time now = co_await time_now();
  if (is_first) deadline_ = now + cluster::transaction_age_max;
  std::optional<cluster::OpenTransaction> later_entry;
  std::optional<cluster::OpenTransaction>& entry = is_first ? entry_ : later_entry;
  if (open != nullptr) entry.emplace(*open);
  auto snapshot = co_await mvcc::Transaction::begin(service);
  if (!snapshot.has_value()) co_return unexpected(snapshot.error());
  if (entry) entry->begun(snapshot->start());
  cluster::ReadAhead ahead(entry ? &*entry : nullptr,
                           std::vector<std::string_view>(words.begin() + 1, words.end()));
  for (std::size_t i = 1; i < words.size(); ++i) {
    if (!since_.emplace(words[i], snapshot->start()).second) continue;
    bytes_ += words[i].size() + watched_key_overhead_bytes;
    if (bytes_ > bytes_max)
      co_return unexpected(mvcc::Unreachable{
          "watched keys take at most " + std::to_string(bytes_max) + " bytes: watch fewer", true});
    const auto value = co_await snapshot->get(words[i]);
    if (!value.has_value()) co_return unexpected(value.error());
  }
  co_return {};
}

void Watch::fail() {
  clear();
  has_failed_ = true;
}

void Watch::clear() {
  since_.clear();
  entry_.reset();
  bytes_ = 0;
  has_failed_ = false;
}

Task<Result<bool, mvcc::Unreachable>> Watch::has_changed(mvcc::Transaction& transaction,
                                                         mvcc::Service& service,
                                                         ValidatingService& validating) const {
  // Most keys have neither changed nor are locked, so it first asks about many keys in parallel.
  for (auto next = since_.begin(); next != since_.end();) {
    auto watched = next;
    std::vector<Task<Result<mvcc::Scan::Answer, mvcc::Unreachable>>> asking;
    for (; next != since_.end() && asking.size() < parallel_checks_max; ++next) {
      validating.watch(next->first);
      asking.push_back(
          mvcc::ask(service, changes_of(next->first, next->second, transaction.start())));
    }
    const auto answers = co_await join_all(std::move(asking));
    for (std::size_t i = 0; i < answers.size(); ++i, ++watched) {
      if (answers[i].has_value() && answers[i].value().rows.empty()) continue;
      auto is_changed =
          co_await has_key_changed(transaction, service, watched->first, watched->second);
      if (!is_changed.has_value() || is_changed.value()) co_return is_changed;
    }
  }
  const Time now = co_await time_now();
  co_return has_failed_ || now >= deadline_;
}

}  // namespace patina::resp
