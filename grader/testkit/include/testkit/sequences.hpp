// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Model-based testing: runs random sequences of operations. If a sequence fails, it is shrunk,
// which means that it is cut down to a shorter sequence that still fails.
//
// Interface:
//   struct Model {                  the code under test, and what the contract says about it
//     explicit Model(Dice& dice);   optional: draws a configuration
//     void insert(Dice& dice);      draws its arguments, calls step(), acts, and checks by REQUIRE
//     void compare();               what must hold after each operation
//   };
//   check_sequences<Model>({&Model::insert, &Model::remove});
//   check_cases(200, [](Dice& dice) { ... });   independent cases, for code without state
//
// An operation that is not possible at the moment does nothing. Each sequence has its own mix of
// operations. It may repeat an operation up to 300 times, with either new or unchanged arguments. A
// long sequence begins with many calls of the first operation, so that operation should fill the
// structure. Sequences run in child processes, so a sequence that crashes can be shrunk too. The
// shortest failing sequence is then run in the test's process, and the report shows its steps. All
// choices come from seed().
//
// check_cases and Shrink::numbers also shrink the random values: numbers move towards 0, and
// one_in() becomes false. So let 0 and false mean the simplest case, and draw the most important
// values first.
// Thread rule: the test has no other thread.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <type_traits>
#include <vector>

// These containers are included here because models commonly use them.
#include <deque>
#include <map>
#include <set>

namespace testkit {

namespace detail {

// The first random values that a Dice returns, kept so that shrinking can lower them. The Dice
// takes its first `given` results from `values`, and records its later results there.
struct Rolls {
  std::array<std::uint64_t, 64> values{};
  std::size_t given = 0;
  std::size_t drawn = 0;  // also counts those that `values` has no room for
};

}  // namespace detail

class Dice {
 public:
  explicit Dice(std::uint64_t seed, detail::Rolls* rolls = nullptr) : state_(seed), rolls_(rolls) {}

  std::uint64_t next();
  bool one_in(std::size_t count);
  // Returns a number less than `bound`, often 0 or bound - 1. REQUIRES: bound > 0.
  std::size_t below(std::size_t bound);
  // Returns a number up to `max`. Small numbers, powers of two and their neighbours are likely.
  std::size_t size(std::size_t max);

 private:
  std::uint64_t random_bits();
  std::size_t random_below(std::size_t bound);
  std::uint64_t roll(std::uint64_t random, std::uint64_t max);

  std::uint64_t state_;
  detail::Rolls* rolls_;
  std::size_t drawn_ = 0;
};

// How to shrink a failing sequence: `calls` removes the calls that the failure does not need, and
// `numbers` then also lowers the random numbers.
enum class Shrink { calls, numbers };

// Appends a number to the text of a step: numbered("remove value ", 3) is "remove value 3".
std::string numbered(const char* text, std::uint64_t number);

namespace detail {

struct DrawnCall {
  std::size_t operation;
  std::uint64_t seed;
  Rolls* rolls = nullptr;
};
using PlayCalls = std::function<void(Dice setup, const std::vector<DrawnCall>& calls)>;

void search_sequences(std::size_t operations, std::size_t calls_total, const PlayCalls& play,
                      Shrink shrink);

}  // namespace detail

void check_cases(int count, const std::function<void(Dice&)>& one_case);

template <class Model>
void check_sequences(const std::vector<void (Model::*)(Dice&)>& operations,
                     std::size_t calls_total = 10'000, Shrink shrink = Shrink::calls) {
  const auto play = [&](Dice setup, const std::vector<detail::DrawnCall>& calls) {
    Model model = [&] {
      if constexpr (std::is_constructible_v<Model, Dice&>)
        return Model(setup);
      else
        return Model();
    }();
    for (const detail::DrawnCall& call : calls) {
      Dice dice(call.seed, call.rolls);
      (model.*operations[call.operation])(dice);
      model.compare();
    }
  };
  detail::search_sequences(operations.size(), calls_total, play, shrink);
}

}  // namespace testkit
