// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2d: loops and pipelines, split over join.
#include <testkit/catch.hpp>
#include <testkit/pauses.hpp>

#include <patina/lend.hpp>
#include <patina/par.hpp>
#include <patina/rt/atomic.hpp>
#include <patina/rt/thread.hpp>

#include <cstddef>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

using namespace testkit;
using patina::call;
using patina::lend;
using patina::Lent;
using patina::par;
using patina::parallel_for;
using patina::Pool;

struct Tally {
  explicit Tally(std::size_t size) : calls(size) {}
  mutable std::vector<patina::rt::atomic<int>> calls;
  PATINA_UNSAFE_SYNC(Tally, true);
};

static void count(std::size_t i, const Lent<Tally>& tally) { ++tally->calls[i]; }

TEST_CASE("2d.16 parallel_for calls f once for each index", "[2d.16]") {
  Pool pool(2);
  const Tally tally(1000);
  step("count the calls for the indices 10 to 989, and for two empty ranges");
  pool.install(call(
      [](Lent<Tally> t) {
        parallel_for(10, 990, count, t);
        parallel_for(5, 5, count, t);
        parallel_for(5, 3, count, t);
      },
      lend(tally)));
  int wrong = 0;
  for (std::size_t i = 0; i < 1000; ++i) {
    if (tally.calls[i] != (i >= 10 && i < 990 ? 1 : 0)) ++wrong;
  }
  CHECK(wrong == 0);
}

static int square(std::size_t n) { return static_cast<int>(n * n); }
static bool is_odd(int n) { return n % 2 == 1; }

TEST_CASE("2d.17 map, filter and collect keep the items in their order", "[2d.17]") {
  Pool pool(2);
  step("square the numbers below 1000, and keep the odd ones");
  const auto squares =
      pool.install([] { return par(0, 1000).map(square).filter(is_odd).collect(); });
  std::vector<int> expected;
  for (int n = 1; n < 1000; n += 2) expected.push_back(n * n);
  CHECK((squares == expected));
  step("filter first, and change the type of the items then");
  const auto texts = pool.install([] {
    return par(0, 10)
        .filter([](std::size_t n) { return n >= 7; })
        .map([](std::size_t n) { return std::to_string(n - 7); })
        .collect();
  });
  CHECK((texts == std::vector<std::string>{"0", "1", "2"}));
}

static std::string add(std::string left, const std::string& right) { return left + right; }
static std::string put_together(Lent<std::vector<std::string>> words) {
  return par(*words).reduce("", add);
}

// Lines x -> factor * x + shift, one after the other; a number holds both.
static std::uint64_t line(std::uint64_t factor, std::uint64_t shift) {
  return factor << 32U | (shift & 0xffffffffU);
}
static std::uint64_t then(std::uint64_t first, std::uint64_t second) {
  const std::uint64_t factor = second >> 32U;
  return line(factor * (first >> 32U), factor * (first & 0xffffffffU) + second);
}
static std::uint64_t nth_line(std::size_t n) { return line(2 * n + 3, n); }

TEST_CASE(
    "2d.18 reduce combines neighbours, the left one first, and gives the identity for no items",
    "[2d.18]") {
  Pool pool(2);
  std::vector<std::string> words;
  std::string expected;
  for (int i = 0; i < 300; ++i) expected += words.emplace_back(std::to_string(i) + " ");
  step("put 300 words together: the order matters, for + does not commute");
  CHECK((pool.install(call(put_together, lend(words))) == expected));
  step("the same with plain numbers: 1,000 lines, one after the other");
  std::uint64_t lines = line(1, 0);
  for (std::size_t n = 0; n < 1000; ++n) lines = then(lines, nth_line(n));
  const auto all = [] { return par(0, 1000).map(nth_line).reduce(line(1, 0), then); };
  CHECK(pool.install(all) == lines);
  step("put none together");
  words.clear();
  CHECK(pool.install(call(put_together, lend(words))).empty());
  step("reduce no items, with an identity that is not zero");
  const auto none = [] { return par(5, 5).map(nth_line).reduce(line(1, 0), then); };
  CHECK(pool.install(none) == line(1, 0));
}

static patina::rt::atomic<int> here{0};

// returns true iff two calls run at the same time
static bool meet(std::size_t) {
  ++here;
  return eventually([] { return here >= 2; });
}

TEST_CASE("2d.19 Two workers share even two items", "[2d.19]") {
  Pool pool(2);
  step("let the calls for two items wait for each other");
  here = 0;
  CHECK((pool.install([] { return par(0, 2).map(meet).collect(); }) == std::vector<bool>{1, 1}));
}

static int refuse(std::size_t n) {
  if (n == 77) throw std::runtime_error("seventy-seven");
  return 1;
}

TEST_CASE(
    "2d.20 An exception from one item leaves the pipeline, and the pool still works afterwards",
    "[2d.20]") {
  Pool pool(2);
  step("throw at one of a hundred items");
  CHECK_THROWS_AS(pool.install([] { par(0, 100).map(refuse).collect(); }), std::runtime_error);
  step("and go on with the same pool");
  CHECK(pool.install([] {
    return par(0, 77).map(refuse).reduce(0, [](int a, int b) { return a + b; });
  }) == 77);
}

static constexpr std::size_t far_out = ~std::size_t{0} - 1000;
static void count_far_out(std::size_t i, const Lent<Tally>& tally) {
  if (i >= far_out) ++tally->calls[i - far_out];
}

TEST_CASE("2d.28 A loop over the largest indices visits each of them once", "[2d.28]") {
  Pool pool(2);
  const Tally tally(1000);
  step("loop over the thousand indices before the last one that there is");
  pool.install(call([](Lent<Tally> t) { parallel_for(far_out, far_out + 1000, count_far_out, t); },
                    lend(tally)));
  int wrong = 0;
  for (const auto& calls : tally.calls) wrong += calls == 1 ? 0 : 1;
  CHECK(wrong == 0);
}

TEST_CASE("2d.35 parallel_for and reduce share two items between two workers", "[2d.35]") {
  Pool pool(2);
  step("let the two calls of a parallel_for wait for each other");
  here = 0;
  pool.install([] {
    parallel_for(0, 2, [](std::size_t i) { check(meet(i), "both calls run at the same time"); });
  });
  if (testkit::broken_rules() > 0) return;  // a second wait that fails would take seconds too
  step("do the same in a pipeline that ends with reduce, and count the calls that met");
  here = 0;
  const int met = pool.install([] {
    const auto one_if_met = [](std::size_t i) { return meet(i) ? 1 : 0; };
    return par(0, 2).map(one_if_met).reduce(0, [](int a, int b) { return a + b; });
  });
  CHECK(met == 2);
  if (testkit::broken_rules() > 0) return;
  step("let three items wait for each other in a pool of three, in reduce and in collect");
  Pool three(3);
  three.install([] {
    const auto meet_two_others = [](std::size_t) {
      ++here;
      check(eventually([] { return here >= 3 || testkit::broken_rules() > 0; }),
            "three workers share three items");
      return 1;
    };
    here = 0;
    static_cast<void>(par(0, 3).map(meet_two_others).reduce(0, [](int a, int b) { return a + b; }));
    here = 0;
    static_cast<void>(par(0, 3).map(meet_two_others).collect());
  });
}

static patina::rt::atomic<int> moves{0};

struct Parcel {  // counts its moves, and can't be copied
  Parcel() = default;
  Parcel(Parcel&&) noexcept { ++moves; }
  Parcel& operator=(Parcel&&) noexcept { return ++moves, *this; }
  PATINA_UNSAFE_SEND(Parcel, true);
};

static void check_split(std::size_t size, std::size_t piece) {
  using Range = std::pair<std::size_t, std::size_t>;
  const auto leaf = [piece](std::size_t first, std::size_t last) {
    check(last - first <= piece, "a range that is larger than a piece is split");
    return Range(first, last);
  };
  const auto merge = [piece](Range left, Range right) {
    check(left.second == right.first, "pool.order-kept", "merge gets two neighbours, in order");
    const std::size_t whole = right.second - left.first;
    const std::size_t half = left.second - left.first;
    check(whole > piece, "a range that is no larger than a piece is not split");
    check(half == whole / 2 || half == (whole + 1) / 2, "a range is split in halves");
    return Range(left.first, right.second);
  };
  const Range all =
      patina::split_reduce(5, 5 + size, piece, patina::trust(leaf), patina::trust(merge));
  check(all == Range(5, 5 + size), "pool.order-kept", "the pieces cover the range");
}

TEST_CASE(
    "2d.36 A range is halved down to the size of a piece, and collect moves each item only a few "
    "times",
    "[2d.36]") {
  Pool pool(8);
  step("split 8 indices into pieces of at most 2, and count the pieces");
  const int pieces = pool.install([] {
    const auto one = [](std::size_t, std::size_t) { return 1; };
    const auto sum = [](int a, int b) { return a + b; };
    return patina::split_reduce(0, 8, 2, patina::trust(one), patina::trust(sum));
  });
  CHECK(pieces == 4);
  step("collect 1024 items from 256 pieces");
  moves = 0;
  const auto parcels = [] {
    return par(0, 1024).map([](std::size_t) { return Parcel(); }).collect();
  };
  CHECK(pool.install(parcels).size() == 1024);
  CHECK(moves.load() <= 4 * 1024);
  step("split ranges of 1 to 40 indices that begin at 5, with pieces of at most 1 to 4");
  pool.install([] {
    for (std::size_t piece = 1; piece <= 4; ++piece)
      for (std::size_t size = 1; size <= 40 && broken_rules() == 0; ++size)
        check_split(size, piece);
  });
}
