// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The engine's atomics, locks and conditions for objects that are plain memory to the compiler: a
// std::atomic, a pthread_mutex_t. A *shadow* is found by the object's address, made at its first
// use, and begins anew after a plain write, which is all that a constructor is.
//
// Interface:
//   shadow_at(place, role), has_shadow(place, role)
//   AtomicAt{place, size, caller}: load, store, change, compare_exchange, sleep, wake
//   lock_at(place, caller), condition_at(place, caller)
// Invariant: the memory of an atomic holds its newest value, in modification order.
// Thread rule: inside of an execution.
#pragma once

#include "../memory.hpp"
#include "interpose.hpp"

namespace testkit::explore {

enum class Role : std::uint8_t { atomic, lock, condition };

struct Shadow : Atom {
  void* place = nullptr;
  std::size_t size = 0;
  Role role = Role::atomic;
  std::uint32_t next = 0;  // in the same word
  Lock lock;
  Condition condition;
  int holds[threads_max] = {};  // how often each thread holds the lock
};

Shadow& shadow_at(const volatile void* place, Role role);
bool has_shadow(const volatile void* place, Role role);
Shadow& lock_at(const volatile void* place, const void* caller);
Shadow& condition_at(const volatile void* place, const void* caller);

// One operation on the atomic at an address.
struct AtomicAt {
  const volatile void* place;
  std::size_t size;
  const void* caller;

  [[nodiscard]] Bits load(Order order) const;
  void store(Bits bits, Order order) const;
  bool compare_exchange(Bits& expected, const Exchange& exchange) const;
  [[nodiscard]] bool sleep(Bits expected, Nanoseconds deadline) const;  // as park_on
  void wake(bool all) const;

  template <class Change>
  Bits change(const char* name, Order order, Change next) const {
    Shadow& shadow = await(Access::write, order);
    const Bits old = atom_begin_rmw(shadow, order, Where());
    atom_end_rmw(shadow, next(old), name);
    write_back(shadow);
    return old;
  }

 private:
  [[nodiscard]] Shadow& shadow() const;
  [[nodiscard]] Shadow& await(Access access, Order order) const;
  void refresh(Shadow& shadow) const;
  static void write_back(const Shadow& shadow);
};

}  // namespace testkit::explore
