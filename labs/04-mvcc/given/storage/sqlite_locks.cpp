// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/storage/sqlite_locks.hpp>

namespace patina::storage {

int SqliteLocks::lock(Held& held, int level) {
  if (level <= held.level) return SQLITE_OK;
  if (level == SQLITE_LOCK_SHARED) {
    if (highest_ >= SQLITE_LOCK_PENDING) return SQLITE_BUSY;
    ++holders_;
    held.level = level;
    return SQLITE_OK;
  }
  const bool is_taken = highest_ != SQLITE_LOCK_NONE && held.level <= SQLITE_LOCK_SHARED;
  if (is_taken) return SQLITE_BUSY;
  // A writer gets the EXCLUSIVE lock only once all readers have left. Until then it holds the
  // PENDING lock, which keeps new readers out.
  const bool must_wait = level == SQLITE_LOCK_EXCLUSIVE && holders_ > 1;
  highest_ = held.level = must_wait ? SQLITE_LOCK_PENDING : level;
  return must_wait ? SQLITE_BUSY : SQLITE_OK;
}

void SqliteLocks::unlock(Held& held, int level) {
  if (level >= held.level) return;
  if (held.level > SQLITE_LOCK_SHARED) highest_ = SQLITE_LOCK_NONE;
  if (level == SQLITE_LOCK_NONE) --holders_;
  held.level = level;
}

volatile void* SqliteLocks::index(Held& held, std::size_t nth, std::size_t bytes, bool extends) {
  if (!held.has_index) ++users_;
  held.has_index = true;
  while (extends && pieces_.size() <= nth) pieces_.push_back(std::make_unique<char[]>(bytes));
  return nth < pieces_.size() ? pieces_[nth].get() : nullptr;
}

int SqliteLocks::lock_index(Held& held, int first, int count, int flags) {
  const unsigned slots = ((1u << count) - 1) << first;
  if ((flags & SQLITE_SHM_UNLOCK) != 0) return unlock_index(held, slots), SQLITE_OK;
  const bool is_shared = (flags & SQLITE_SHM_SHARED) != 0;
  for (std::size_t slot = 0; slot < slots_.size(); ++slot) {
    if ((slots >> slot & 1) == 0 || ((held.shared | held.exclusive) >> slot & 1) != 0) continue;
    if (is_shared ? slots_[slot] == exclusively : slots_[slot] != 0) return SQLITE_BUSY;
  }
  for (std::size_t slot = 0; slot < slots_.size(); ++slot) {
    if ((slots >> slot & 1) == 0 || ((held.shared | held.exclusive) >> slot & 1) != 0) continue;
    slots_[slot] = is_shared ? slots_[slot] + 1 : exclusively;
    (is_shared ? held.shared : held.exclusive) |= 1u << slot;
  }
  return SQLITE_OK;
}

void SqliteLocks::leave_index(Held& held) {
  unlock_index(held, ~0u);
  if (!held.has_index) return;
  held.has_index = false;
  if (--users_ == 0) pieces_.clear();
}

void SqliteLocks::release(Held& held) {
  leave_index(held);
  unlock(held, SQLITE_LOCK_NONE);
}

void SqliteLocks::unlock_index(Held& held, unsigned slots) {
  for (std::size_t slot = 0; slot < slots_.size(); ++slot) {
    if ((held.shared & slots) >> slot & 1) --slots_[slot];
    if ((held.exclusive & slots) >> slot & 1) slots_[slot] = 0;
  }
  held.shared &= ~slots;
  held.exclusive &= ~slots;
}

}  // namespace patina::storage
