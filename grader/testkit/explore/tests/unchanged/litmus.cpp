// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The classic litmus tests, written with std::atomic. The explorer must show exactly the outcomes
// that C++20 allows, except for load buffering, which it does not model. The tests' names are those
// of Alglave, Maranget and Tautschnig, "Herding cats" (TOPLAS 2014).
#include <atomic>

#include "expect.hpp"

namespace unchanged {
namespace {

using enum std::memory_order;
using Atomic = std::atomic<int>;
using Order = std::memory_order;

// A relaxed fence has no effect, so `relaxed` for `before` or `after` means "no fence".
template <Order store, Order load, Order before = relaxed, Order after = relaxed>
void message_passing() {
  Atomic data = 0, flag = 0;
  int a = 0, b = 0;
  together([&] { data.store(1, relaxed), atomic_thread_fence(before), flag.store(1, store); },
           [&] { a = flag.load(load), atomic_thread_fence(after), b = data.load(relaxed); });
  seen(a, b);
}

template <Order store, Order load, Order first = relaxed, Order second = first>
void store_buffering() {
  Atomic x = 0, y = 0;
  int a = 0, b = 0;
  together([&] { x.store(1, store), atomic_thread_fence(first), a = y.load(load); },
           [&] { y.store(1, store), atomic_thread_fence(second), b = x.load(load); });
  seen(a, b);
}

template <Order store, Order load, Order fence = relaxed>
void independent_reads() {
  Atomic x = 0, y = 0;
  int a = 0, b = 0, c = 0, d = 0;
  together([&] { x.store(1, store); }, [&] { y.store(1, store); },
           [&] { a = x.load(load), atomic_thread_fence(fence), b = y.load(load); },
           [&] { c = y.load(load), atomic_thread_fence(fence), d = x.load(load); });
  seen(a, b, c, d);
}

enum class Link { exchange, other_thread, same_thread };  // how the flag changes from 1 to 2

template <Link link>
void release_sequence() {
  Atomic data = 0, flag = 0;
  int a = 0, b = 0;
  together(
      [&] {
        data.store(1, relaxed), flag.store(1, release);
        if (link == Link::same_thread) flag.store(2, relaxed);
      },
      [&] {
        int one = 1;
        if (link == Link::exchange) flag.compare_exchange_strong(one, 2, relaxed);
        if (link == Link::other_thread && flag.load(relaxed) == 1) flag.store(2, relaxed);
      },
      [&] { a = flag.load(acquire), b = data.load(relaxed); });
  seen(a, b);
}

void load_buffering() {
  Atomic x = 0, y = 0;
  int a = 0, b = 0;
  together([&] { a = x.load(relaxed), y.store(1, relaxed); },
           [&] { b = y.load(relaxed), x.store(1, relaxed); });
  seen(a, b);
}

template <Order order>
void two_writes_each() {
  Atomic x = 0, y = 0;
  together([&] { x.store(1, order), y.store(2, order); },
           [&] { y.store(1, order), x.store(2, order); });
  seen(x.load(), y.load());
}

void read_twice() {
  Atomic x = 0;
  int a = 0, b = 0;
  together([&] { x.store(1, relaxed), x.store(2, relaxed); },
           [&] { a = x.load(relaxed), b = x.load(relaxed); });
  seen(a, b);
}

Outcomes all_but(int digits, const std::string& forbidden = "") {
  Outcomes all;
  for (int bits = 0; bits < 1 << digits; ++bits) {
    std::string outcome;
    for (int i = 0; i < digits; ++i) outcome += (bits >> i & 1) != 0 ? '1' : '0';
    if (outcome != forbidden) all.insert(outcome);
  }
  return all;
}

}  // namespace

void test_litmus() {
  expect_outcomes(all_but(2), "MP, relaxed", message_passing<relaxed, relaxed>);
  expect_outcomes(all_but(2), "MP, release alone", message_passing<release, relaxed>);
  expect_outcomes(all_but(2), "MP, acquire alone", message_passing<relaxed, acquire>);
  expect_outcomes(all_but(2), "MP, one fence", message_passing<relaxed, relaxed, release>);
  expect_outcomes(all_but(2, "10"), "MP, release and acquire", message_passing<release, acquire>);
  expect_outcomes(all_but(2, "10"), "MP, fences",
                  message_passing<relaxed, relaxed, release, acquire>);
  expect_outcomes(all_but(2, "10"), "MP, fence and load",
                  message_passing<relaxed, acquire, release>);
  expect_outcomes(all_but(2, "10"), "MP, store and fence",
                  message_passing<release, relaxed, relaxed, acquire>);

  expect_outcomes(all_but(2), "SB, release and acquire", store_buffering<release, acquire>);
  expect_outcomes(all_but(2), "SB, seq_cst stores", store_buffering<seq_cst, acquire>);
  expect_outcomes(all_but(2), "SB, acq_rel fences", store_buffering<relaxed, relaxed, acq_rel>);
  expect_outcomes(all_but(2), "SB, one fence", store_buffering<relaxed, relaxed, seq_cst, relaxed>);
  expect_outcomes(all_but(2, "00"), "SB, seq_cst", store_buffering<seq_cst, seq_cst>);
  expect_outcomes(all_but(2, "00"), "SB, fences", store_buffering<relaxed, relaxed, seq_cst>);

  expect_outcomes(all_but(4), "IRIW, release and acquire", independent_reads<release, acquire>);
  expect_outcomes(all_but(4), "IRIW, seq_cst stores", independent_reads<seq_cst, acquire>);
  expect_outcomes(all_but(4, "1010"), "IRIW, seq_cst", independent_reads<seq_cst, seq_cst>);
  expect_outcomes(all_but(4, "1010"), "IRIW, fences", independent_reads<relaxed, relaxed, seq_cst>);

  const Outcomes ended = {"00", "01", "11", "20", "21"};
  expect_outcomes({"00", "01", "11", "21"}, "an exchange continues a release sequence",
                  release_sequence<Link::exchange>);
  expect_outcomes(ended, "another thread's store ends it", release_sequence<Link::other_thread>);
  expect_outcomes(ended, "and since C++20 the same thread's", release_sequence<Link::same_thread>);

  expect_outcomes({"11", "12", "21", "22"}, "2+2W, release", two_writes_each<release>);
  expect_outcomes({"12", "21", "22"}, "2+2W, seq_cst", two_writes_each<seq_cst>);
  expect_outcomes({"00", "01", "02", "11", "12", "22"}, "CoRR", read_twice);
  expect_outcomes(all_but(2, "11"), "LB: C++ allows 11, which is not modelled", load_buffering);
}

}  // namespace unchanged
