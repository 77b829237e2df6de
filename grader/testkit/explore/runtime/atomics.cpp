// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The compiler's hooks for atomic operations (tsan_interface_atomic.h). The compiler replaces every
// atomic operation with a call to a hook. So outside of an execution, the hook must perform the
// real atomic operation.
#include "shadows.hpp"

using namespace testkit::explore;

namespace {

Order order_of(int order) { return static_cast<Order>(order & 7); }  // higher bits are x86 hints

std::atomic_flag wide_lock;

// Performs a real compare-exchange. For a 16-byte value it uses a spin lock, as ThreadSanitizer
// does, so that the program need not link libatomic.
template <class T>
bool really_exchange(volatile T* at, T& expected, T desired) {
  if constexpr (sizeof(T) <= 8) {
    return __atomic_compare_exchange_n(at, &expected, desired, false, __ATOMIC_SEQ_CST,
                                       __ATOMIC_SEQ_CST);
  } else {
    while (wide_lock.test_and_set()) continue;
    const T seen = *at;
    if (seen == expected && seen != desired) *at = desired;
    wide_lock.clear();
    return std::exchange(expected, seen) == seen;
  }
}

template <class T>
T load_at(const volatile T* at, int order, const void* caller) {
  if (is_watched()) return static_cast<T>(AtomicAt{at, sizeof(T), caller}.load(order_of(order)));
  T seen = 0;
  if constexpr (sizeof(T) <= 8)
    seen = __atomic_load_n(at, __ATOMIC_SEQ_CST);
  else
    really_exchange(const_cast<volatile T*>(at), seen, seen);
  return seen;
}

template <class T, class Change>
T change_at(volatile T* at, const char* name, int order, const void* caller, Change change) {
  const auto next = [change](Bits old) { return static_cast<T>(change(static_cast<T>(old))); };
  if (is_watched())
    return static_cast<T>(AtomicAt{at, sizeof(T), caller}.change(name, order_of(order), next));
  T old = 0;
  while (!really_exchange(at, old, next(old))) continue;
  return old;
}

template <class T>
void store_at(volatile T* at, T value, int order, const void* caller) {
  if (is_watched()) return AtomicAt{at, sizeof(T), caller}.store(value, order_of(order));
  change_at(at, "store", order, caller, [value](T) { return value; });
}

template <class T>
bool exchange_at(volatile T* at, T& expected, const Exchange& exchange, const void* caller) {
  if (!is_watched()) return really_exchange(at, expected, static_cast<T>(exchange.desired));
  Bits seen = expected;
  if (AtomicAt{at, sizeof(T), caller}.compare_exchange(seen, exchange)) return true;
  expected = static_cast<T>(seen);
  return false;
}

}  // namespace

#define PATINA_CHANGE(bits, T, name, result)                              \
  T __tsan_atomic##bits##_##name(volatile T* at, T value, int order) {    \
    return change_at(at, #name, order, PATINA_CALLER,                     \
                     [value]([[maybe_unused]] T old) { return result; }); \
  }

#define PATINA_EXCHANGE(bits, T, name, is_weak)                                           \
  int __tsan_atomic##bits##_compare_exchange_##name(volatile T* at, T* expected, T value, \
                                                    int success, int failure) {           \
    const Exchange exchange{value, order_of(success), order_of(failure), is_weak};        \
    return exchange_at(at, *expected, exchange, PATINA_CALLER) ? 1 : 0;                   \
  }

#define PATINA_ATOMIC(bits, T)                                                                   \
  T __tsan_atomic##bits##_load(const volatile T* at, int order) {                                \
    return load_at(at, order, PATINA_CALLER);                                                    \
  }                                                                                              \
  void __tsan_atomic##bits##_store(volatile T* at, T value, int order) {                         \
    store_at(at, value, order, PATINA_CALLER);                                                   \
  }                                                                                              \
  T __tsan_atomic##bits##_compare_exchange_val(volatile T* at, T expected, T value, int success, \
                                               int failure) {                                    \
    exchange_at(at, expected, {value, order_of(success), order_of(failure), false},              \
                PATINA_CALLER);                                                                  \
    return expected;                                                                             \
  }                                                                                              \
  PATINA_EXCHANGE(bits, T, strong, false)                                                        \
  PATINA_EXCHANGE(bits, T, weak, true)                                                           \
  PATINA_CHANGE(bits, T, exchange, value)                                                        \
  PATINA_CHANGE(bits, T, fetch_add, (old + value))                                               \
  PATINA_CHANGE(bits, T, fetch_sub, (old - value))                                               \
  PATINA_CHANGE(bits, T, fetch_and, (old & value))                                               \
  PATINA_CHANGE(bits, T, fetch_or, (old | value))                                                \
  PATINA_CHANGE(bits, T, fetch_xor, (old ^ value))                                               \
  PATINA_CHANGE(bits, T, fetch_nand, ~(old & value))

extern "C" {

PATINA_ATOMIC(8, std::uint8_t)
PATINA_ATOMIC(16, std::uint16_t)
PATINA_ATOMIC(32, std::uint32_t)
PATINA_ATOMIC(64, std::uint64_t)
PATINA_ATOMIC(128, Bits)

void __tsan_atomic_thread_fence(int order) {
  if (!is_watched()) return __atomic_thread_fence(__ATOMIC_SEQ_CST);
  note_caller(PATINA_CALLER);
  fence(order_of(order), Where());
}
void __tsan_atomic_signal_fence(int) {}

}  // extern "C"
