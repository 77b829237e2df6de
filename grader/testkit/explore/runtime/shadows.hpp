// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A *shadow* is the explorer's model of an atomic, a lock or a condition variable, for an object
// that is just memory to the compiler, such as a std::atomic or a pthread_mutex_t. A shadow is
// looked up by the object's address, and is created at first use. A non-atomic write to the object
// resets its shadow, because such a write is all that the explorer sees of a constructor.
//
// Interface:
//   shadow_at(place, role), has_shadow(place, role)
//   AtomicAt{place, size, caller}: load, store, change, compare_exchange, sleep, wake
//   lock_at(place, caller), condition_at(place, caller)
// Invariant: the memory of an atomic holds its newest value, in modification order.
// Thread rule: call these functions only from an explored thread, during an execution.
#pragma once

#include "../memory.hpp"
#include "interpose.hpp"

namespace testkit::explore {

enum class Role : std::uint8_t { atomic, lock, condition };

struct Shadow : Atom {
  void* place = nullptr;
  std::size_t size = 0;
  Role role = Role::atomic;
  std::uint32_t next = 0;  // links the shadows of one 8-byte word in a list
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
  // Sleeps if the atomic holds `expected`. Returns false iff it slept and the deadline passed.
  [[nodiscard]] bool sleep(Bits expected, Nanoseconds deadline) const;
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
