// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/client/open_transactions.hpp>

#include <server/client/batches.hpp>

#include <algorithm>
#include <utility>

namespace patina::cluster {

void OpenTransactions::on_timestamp(mvcc::Timestamp given) { latest_ = std::max(latest_, given); }

OpenTransaction* OpenTransactions::find(mvcc::Timestamp start) const {
  for (auto [each, end] = entries_.equal_range(start); each != end; ++each)
    if (each->second->has_begun_) return each->second;
  return nullptr;
}

std::optional<mvcc::Timestamp> OpenTransactions::oldest() const {
  std::optional<mvcc::Timestamp> leased;
  for (const auto& [at, end] : leases_)
    if (!leased && driver_.now() < end) leased = at;
  for (const auto& [start, entry] : entries_)
    if (!entry->is_too_old()) return std::min(start, leased.value_or(start));
  return leased;
}

bool OpenTransactions::lease(mvcc::Timestamp at) {
  constexpr std::size_t leases_max = 1024;
  const Time now = driver_.now();
  std::erase_if(leases_, [now](const auto& each) { return each.second <= now; });
  if (leases_.size() == leases_max && !leases_.contains(at)) return false;
  leases_[at] = now + snapshot_lease;
  return true;
}

// The oldest come first, since a forgotten transaction is among them.
std::string OpenTransactions::lock_holders() const {
  constexpr std::size_t lines_max = 100;
  std::string text;
  std::size_t count = 0;
  for (const auto& [start, entry] : entries_) {
    if (!entry->is_explicit || !entry->has_pessimistic_locks || ++count > lines_max) continue;
    const auto age = std::chrono::floor<std::chrono::seconds>(driver_.now() - entry->opened_);
    text += "transaction @" + std::to_string(start.value()) + " holds locks: open for " +
            std::to_string(age.count()) + " s on this node, for the client " + entry->client + "\n";
  }
  if (count > lines_max)
    text += std::to_string(count - lines_max) + " younger transactions hold locks too\n";
  return text;
}

void OpenTransactions::stop() {
  is_stopping_ = true;
  for (const auto& [start, entry] : entries_) std::exchange(entry->on_stop_, {}).wake();
}

void OpenTransactions::note_outcome(mvcc::Timestamp start,
                                    const Result<mvcc::Answer, mvcc::Unreachable>& answer) const {
  OpenTransaction* const entry = find(start);
  if (entry == nullptr) return;
  entry->blocker.reset();
  if (!answer.has_value()) {
    entry->has_met_other = false;
    entry->error = answer.error().why;
    entry->is_error_final = answer.error().is_final;
  } else if (const auto* const hold = std::get_if<mvcc::Hold::Answer>(&answer.value())) {
    if (hold->blocker) entry->blocker = hold->blocker->lock.start;
    if (hold->outcome == mvcc::Hold::Outcome::held) entry->has_pessimistic_locks = true;
  } else {
    entry->has_met_other = !lets_continue(answer.value());
    const auto* const prewrite = std::get_if<mvcc::Prewrite::Answer>(&answer.value());
    if (prewrite != nullptr && !prewrite->conflict && !prewrite->blockers.empty())
      entry->blocker = prewrite->blockers.front().lock.start;
  }
}

Poll<bool> OpenTransaction::NodeStops::poll(Context& context) const {
  if (entry->all_.is_stopping_) return true;
  entry->on_stop_ = context.waker().clone();
  return Pending{};
}

// Until begun() is called, the entry's key in `entries_` is an odd timestamp. Real start timestamps
// are even, so this key never equals one, and find() need not step over such entries.
OpenTransaction::OpenTransaction(OpenTransactions& all)
    : all_(all),
      entry_(all.entries_.emplace(mvcc::computed_after(all.latest_), this)),
      opened_(all.driver_.now()) {}

OpenTransaction::~OpenTransaction() { all_.entries_.erase(entry_); }

void OpenTransaction::begun(mvcc::Timestamp start) {
  auto node = all_.entries_.extract(entry_);
  node.key() = start;
  entry_ = all_.entries_.insert(std::move(node));
  has_begun_ = true;
  scan_bytes = 0;
  has_met_other = false;
  error.clear();
  is_error_final = false;
  blocker.reset();
}

std::string OpenTransaction::blocker_text() const {
  if (!blocker) return "";
  return ". Transaction @" + std::to_string(blocker->value()) +
         " holds the lock: `patina status` on each node finds its client";
}

bool OpenTransaction::is_too_old() const {
  return all_.driver_.now() - opened_ >= transaction_age_max;
}

}  // namespace patina::cluster
