// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// If a program mixes seq_cst with weaker orders, the explorer must either find every outcome that a
// processor may show, or report that its memory model has a limit (Result::model_limit).
#include "litmus.hpp"

using namespace litmus;

namespace {

bool shows_or_warns(const char* outcome, void (*body)()) {
  const Result result = explore::explore(quiet(), body);
  return result.outcomes.contains(outcome) || !result.model_limit.empty();
}

template <std::memory_order store, std::memory_order load>
void store_forwarding() {
  Atomic x(0), y(0);
  int a = 0, b = 0;
  threads([&] { x.store(1, store), x.load(load), a = y.load(load); },
          [&] { y.store(1, store), y.load(load), b = x.load(load); });
  seen(a, b);
}

void readers_that_acquire_first() {  // the litmus test known as IRIW-acq-sc
  Atomic x(0), y(0);
  int a = 0, b = 0, c = 0, d = 0;
  threads([&] { x.store(1); }, [&] { y.store(1); }, [&] { a = x.load(acquire), b = y.load(); },
          [&] { c = y.load(acquire), d = x.load(); });
  seen(a, b, c, d);
}

void release_in_a_cycle() {  // the litmus test known as Z6.U
  Atomic x(0), y(0);
  int a = 0, b = 0, c = 0;
  threads([&] { x.store(1), y.store(1, release); },
          [&] { a = y.fetch_add(1), b = y.load(relaxed); }, [&] { y.store(3), c = x.load(); });
  seen(a, b, c);
}

void relaxed_flag_for_seq_cst_data() {
  Atomic data(0), flag(0);
  int a = 0, b = 0;
  threads([&] { data.store(1), flag.store(1, relaxed); },
          [&] { a = flag.load(relaxed), b = data.load(); });
  seen(a, b);
}

TEST_CASE("No outcome of mixed memory orders is missed in silence") {
  CHECK(shows_or_warns("00", store_forwarding<release, seq_cst>));
  CHECK(shows_or_warns("1010", readers_that_acquire_first));
  CHECK(shows_or_warns("130", release_in_a_cycle));
  CHECK(shows_or_warns("10", relaxed_flag_for_seq_cst_data));
}

TEST_CASE("The model has no such limit with seq_cst alone, without it, or in sequential memory") {
  Options options = quiet();
  CHECK(explore::explore(options, store_forwarding<seq_cst, seq_cst>).model_limit.empty());
  CHECK(explore::explore(options, store_forwarding<release, acquire>).model_limit.empty());
  options.memory = explore::Memory::sequential;
  CHECK(explore::explore(options, store_forwarding<release, seq_cst>).model_limit.empty());
}

}  // namespace
