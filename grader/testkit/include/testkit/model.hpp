// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A namespace to take the place of std in code that is not to be changed. On x86-64,
// patina::explorer sees std's own types (PATINA_EXPLORE_STD), so this is std itself, and no test
// needs it. Elsewhere it gives the explorer's types the names of std.
//
// Interface:
//   #include <testkit/model.hpp>
//   namespace shop { namespace std = testkit::model; }   // shop's own std, from here on
//   #include "shop/queue.hpp"                            // its std::atomic is the explorer's
//
// Inside of shop, `std` is this namespace. What it replaces are atomics and fences, locks,
// condition variables, threads and steady_clock; every other name is that of std. In a build
// without the explorer (PATINA_EXPLORE is not defined) all of it is std itself.
//
// What the explorer has no type for is declared here and not defined, so that its use does not
// compile: in an explored program it would block the only thread there is.
// Code outside of all namespaces has no std of its own: include what it includes first, and then
// the code itself inside of a namespace. REQUIRES: all code of the program sees the same shop: this
// test is a program of its own. Thread rule: as in std.
#pragma once

#include <patina/rt/atomic.hpp>
#include <patina/rt/clock.hpp>
#include <patina/rt/mutex.hpp>
#include <patina/rt/thread.hpp>

#include <cstddef>
#include <cstdint>
#include <thread>

#ifdef PATINA_EXPLORE_STD  // the names that are declared below in other builds
#include <barrier>
#include <condition_variable>
#include <future>
#include <latch>
#include <semaphore>
#endif

namespace testkit::model {

using namespace ::std;

#ifndef PATINA_EXPLORE_STD

using patina::rt::atomic;
using patina::rt::atomic_flag;
using patina::rt::atomic_thread_fence;
using patina::rt::condition_variable;
using patina::rt::mutex;
using patina::rt::shared_mutex;
using patina::rt::thread;
namespace this_thread = patina::rt::this_thread;

namespace chrono {
using namespace ::std::chrono;
using steady_clock = patina::rt::clock;
}  // namespace chrono

using atomic_bool = atomic<bool>;
using atomic_char = atomic<char>;
using atomic_schar = atomic<signed char>;
using atomic_uchar = atomic<unsigned char>;
using atomic_short = atomic<short>;
using atomic_ushort = atomic<unsigned short>;
using atomic_int = atomic<int>;
using atomic_uint = atomic<unsigned>;
using atomic_long = atomic<long>;
using atomic_ulong = atomic<unsigned long>;
using atomic_llong = atomic<long long>;
using atomic_ullong = atomic<unsigned long long>;
using atomic_int8_t = atomic<std::int8_t>;
using atomic_uint8_t = atomic<std::uint8_t>;
using atomic_int16_t = atomic<std::int16_t>;
using atomic_uint16_t = atomic<std::uint16_t>;
using atomic_int32_t = atomic<std::int32_t>;
using atomic_uint32_t = atomic<std::uint32_t>;
using atomic_int64_t = atomic<std::int64_t>;
using atomic_uint64_t = atomic<std::uint64_t>;
using atomic_intptr_t = atomic<std::intptr_t>;
using atomic_uintptr_t = atomic<std::uintptr_t>;
using atomic_size_t = atomic<std::size_t>;
using atomic_ptrdiff_t = atomic<std::ptrdiff_t>;
using atomic_intmax_t = atomic<std::intmax_t>;
using atomic_uintmax_t = atomic<std::uintmax_t>;

#ifdef PATINA_EXPLORE
// The explorer does not know these. Use a mutex and a condition variable in their place.
class jthread;
class latch;
class recursive_mutex;
class recursive_timed_mutex;
class shared_timed_mutex;
class timed_mutex;
class condition_variable_any;
class once_flag;
template <class Completion>
class barrier;
template <std::ptrdiff_t max>
class counting_semaphore;
class binary_semaphore;
template <class T>
class atomic_ref;
template <class T>
class future;
template <class T>
class promise;
template <class... Anything>
void async(Anything&&...) = delete;
template <class... Anything>
void call_once(Anything&&...) = delete;
#endif

#endif  // PATINA_EXPLORE_STD

}  // namespace testkit::model
