// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/memory_budget.hpp>

#include <patina/timer.hpp>
#include <server/raftstore/signal.hpp>

namespace patina::resp {

struct MemoryBudget::Waiter {
  Waiter(Reservation& own, std::size_t wanted)
      : share(own),
        bytes(wanted),
        place(own.budget_->waiters_.insert(own.budget_->waiters_.end(), this)) {}
  Waiter(const Waiter&) = delete;
  Waiter& operator=(const Waiter&) = delete;
  ~Waiter() { share.budget_->waiters_.erase(place); }

  Reservation& share;
  std::size_t bytes;
  std::list<Waiter*>::iterator place;
  cluster::Signal granted;
};

std::size_t MemoryBudget::limit_for(std::size_t share) const {
  return share <= small_bytes ? bytes_max_ : bytes_max_ - bytes_max_ / 16;
}

// Grants the bytes here, not in the waiter's task, so that no newcomer takes them before that task
// runs.
void MemoryBudget::serve_waiters() {
  for (Waiter* const waiter : waiters_) {
    if (waiter->share.bytes() >= waiter->bytes || !waiter->share.fits(waiter->bytes)) continue;
    waiter->share.resize(waiter->bytes);
    waiter->granted.set();
  }
}

bool Reservation::fits(std::size_t bytes) const {
  return !budget_ || bytes <= MemoryBudget::tiny_bytes ||
         budget_->used_ - bytes_ + bytes <= budget_->limit_for(bytes);
}

bool Reservation::fits_alone(std::size_t bytes) const {
  return !budget_ || bytes <= budget_->limit_for(bytes);
}

void Reservation::resize(std::size_t bytes) {
  const std::size_t before = std::exchange(bytes_, bytes);
  if (!budget_) return;
  budget_->used_ = budget_->used_ - before + bytes;
  if (bytes < before) budget_->serve_waiters();
}

bool Reservation::try_resize(std::size_t bytes) {
  if (bytes > bytes_ && !fits(bytes)) return false;
  resize(bytes);
  return true;
}

Task<bool> Reservation::wait_for(std::size_t bytes) {
  if (try_resize(bytes)) co_return true;
  if (!fits_alone(bytes)) co_return false;
  MemoryBudget::Waiter waiter(*this, bytes);
  const auto granted = co_await timeout(MemoryBudget::wait_max, waiter.granted.wait());
  co_return granted.has_value();
}

std::string Reservation::refusal(std::size_t bytes) const {
  if (fits_alone(bytes))
    return "NOMEMORY other clients hold this node's memory, and the command has not run: send it "
           "again later";
  return "ERR one client may hold at most " + std::to_string(budget_->limit_for(bytes)) +
         " bytes of this node's memory: use smaller commands and transactions";
}

}  // namespace patina::resp
