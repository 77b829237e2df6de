// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Since GCC 16, atomic waits, latches, barriers and semaphores block inside libstdc++.so, whose
// loads and stores the explorer does not see. This file replaces the functions of that library that
// wait and notify. The replacements only put threads to sleep and wake them. The load that has the
// caller's memory order is in libstdc++'s header, which is instrumented.
#include <atomic>

#if defined(_GLIBCXX_RELEASE) && _GLIBCXX_RELEASE >= 16
#include <chrono>
#include <semaphore>

#include "shadows.hpp"
#include "time.hpp"

using namespace testkit::explore;

namespace {

using WaitArguments = std::__detail::__wait_args_base;
using WaitResult = std::__detail::__wait_result_type;

// libstdc++ tells these functions the size of an atomic only if its type is a scalar. A wait on any
// other atomic sleeps on this counter instead, and each notify on such an atomic increments it.
std::uint32_t wait_proxy = 0;

AtomicAt proxy_word(const void* caller) { return {&wait_proxy, sizeof wait_proxy, caller}; }

WaitResult await_change(const WaitArguments& arguments, Nanoseconds deadline, const void* caller) {
  const AtomicAt word{arguments._M_obj, arguments._M_obj_size, caller};
  // `_M_old` may be sign-extended, so keep only as many bytes as the atomic has.
  const Bits old = arguments._M_old & ((Bits{1} << 8 * word.size) - 1);
  const bool only_looks = arguments & std::__detail::__wait_flags::__spin_only;
  WaitResult result{};
  result._M_timeout = only_looks ? word.load(Order::relaxed) == old : !word.sleep(old, deadline);
  return result;
}

}  // namespace

namespace std::__detail {

bool __wait_args::_M_setup_proxy_wait(const void* address) {
  if (!is_watched())
    return PATINA_NEXT_AS(bool (*)(__wait_args*, const void*),
                          _ZNSt8__detail11__wait_args19_M_setup_proxy_waitEPKv)(this, address);
  if (_M_obj_size != 0 && _M_obj != &wait_proxy) return false;
  _M_obj = &wait_proxy;
  _M_obj_size = sizeof wait_proxy;
  _M_old = static_cast<std::uint32_t>(proxy_word(PATINA_CALLER).load(Order::acquire));
  return true;
}

WaitResult __wait_impl(const void* address, WaitArguments& arguments) {
  if (is_watched()) return await_change(arguments, Nanoseconds::max(), PATINA_CALLER);
  const auto next = PATINA_NEXT_AS(decltype(&__wait_impl),
                                   _ZNSt8__detail11__wait_implEPKvRNS_16__wait_args_baseE);
  return next(address, arguments);
}

WaitResult __wait_until_impl(const void* address, WaitArguments& arguments,
                             const chrono::nanoseconds& deadline) {
  if (is_watched()) {
    const timespec time{deadline.count() / nano::den, deadline.count() % nano::den};
    return await_change(arguments, deadline_at(CLOCK_MONOTONIC, time), PATINA_CALLER);
  }
  static constinit atomic<void*> found = nullptr;
  void* const next = next_of(found,
                             "_ZNSt8__detail17__wait_until_implEPKvRNS_16__wait_args_baseE"
                             "RKNSt6chrono8durationIlSt5ratioILl1ELl1000000000EEEE");
  return reinterpret_cast<decltype(&__wait_until_impl)>(next)(address, arguments, deadline);
}

void __notify_impl(const void* address, bool all, const WaitArguments& arguments) {
  if (!is_watched()) {
    const auto next = PATINA_NEXT_AS(decltype(&__notify_impl),
                                     _ZNSt8__detail13__notify_implEPKvbRKNS_16__wait_args_baseE);
    return next(address, all, arguments);
  }
  if (arguments._M_obj_size != 0)
    return AtomicAt{address, arguments._M_obj_size, PATINA_CALLER}.wake(all);
  const AtomicAt proxy = proxy_word(PATINA_CALLER);
  proxy.change("notify", Order::release, [](Bits n) { return static_cast<std::uint32_t>(n + 1); });
  proxy.wake(true);
}

}  // namespace std::__detail
#endif
