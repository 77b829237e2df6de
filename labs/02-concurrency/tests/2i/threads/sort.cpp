// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2i: a sort on a pool, and a deque among threads.
#include <testkit/catch.hpp>
#include <testkit/noted_call.hpp>
#include <testkit/pauses.hpp>
#include <testkit/rule.hpp>

#include <patina/base/random.hpp>
#include <patina/deque.hpp>
#include <patina/parallel_sort.hpp>
#include <patina/pool.hpp>
#include <patina/rt/atomic.hpp>
#include <patina/rt/mutex.hpp>
#include <patina/rt/thread.hpp>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <memory>
#include <mutex>
#include <numeric>
#include <stdexcept>
#include <string>
#include <vector>

using namespace testkit;
using patina::Deque;
using patina::parallel_sort;
using patina::base::Random;

static std::vector<std::uint64_t> random_numbers(std::size_t size, std::uint64_t below) {
  Random random = Random::stream(seed(), "2i.sort");
  std::vector<std::uint64_t> numbers(size);
  for (auto& number : numbers) number = random.below(below);
  return numbers;
}

static void note_first_difference(const std::vector<std::uint64_t>& actual,
                                  const std::vector<std::uint64_t>& expected) {
  const auto [got, wanted] = std::ranges::mismatch(actual, expected);
  if (got == actual.end() || wanted == expected.end()) return;
  note_parts("the result is ", actual, "; index ", got - actual.begin(), " has ", *got,
             " in place of ", *wanted);
}

TEST_CASE("2i.07 A sorted vector holds what it held, in ascending order", "[2i.07]") {
  step("sort random numbers, from none to 30,000, with few or many equal ones");
  for (const std::size_t size : {0u, 1u, 2u, 25u, 1000u, 30000u}) {
    for (const std::uint64_t below : {2u, 10u, 1000000u}) {
      auto numbers = random_numbers(size, below);
      auto expected = numbers;
      std::sort(expected.begin(), expected.end());
      note_parts("parallel_sort of ", size, " numbers below ", below, ": ", numbers);
      parallel_sort(numbers);
      note_first_difference(numbers, expected);
      REQUIRE((numbers == expected));
    }
  }
  step("sort what is sorted, and by another order");
  auto numbers = random_numbers(20000, 1000000);
  std::sort(numbers.begin(), numbers.end());
  const std::vector<std::uint64_t> descending(numbers.rbegin(), numbers.rend());
  parallel_sort(numbers, [](std::uint64_t a, std::uint64_t b) { return a > b; });
  CHECK((numbers == descending));
}

TEST_CASE("2i.08 Items that can only be moved are sorted too", "[2i.08]") {
  std::vector<std::unique_ptr<std::string>> texts;
  for (const auto number : random_numbers(5000, 1000000)) {
    texts.push_back(std::make_unique<std::string>(std::to_string(number)));
  }
  step("sort 5000 texts by what they say");
  const auto less = [](const std::unique_ptr<std::string>& a,
                       const std::unique_ptr<std::string>& b) { return *a < *b; };
  parallel_sort(texts, less);
  CHECK(std::is_sorted(texts.begin(), texts.end(), less));
  step("sort vectors, which are empty after a move onto themselves; then sort them again");
  for (const std::size_t size : {2U, 15U, 300U}) {
    std::vector<std::vector<std::uint64_t>> lists;
    for (const auto number : random_numbers(size, 50)) lists.push_back({number});
    auto expected = lists;
    std::sort(expected.begin(), expected.end());
    for (int round = 0; round < 2; ++round) {
      parallel_sort(lists);
      check(lists == expected, "the result has the same items, sorted");
    }
  }
}

static patina::rt::atomic<std::uint64_t> comparisons{0};
static bool counted_less(int a, int b) {
  comparisons.fetch_add(1, patina::rt::memory_order_relaxed);
  return a < b;
}

TEST_CASE("2i.09 No order of the items makes the sort quadratic", "[2i.09]") {
  step("count the comparisons for equal, sorted, organ-pipe and alternating items");
  constexpr int size = 1 << 14;
  for (const int shape : {0, 1, 2, 3}) {
    std::vector<int> items(size);
    for (int i = 0; i < size; ++i) {
      const int pipe = std::min(i, size - i);
      items[static_cast<std::size_t>(i)] = shape == 0   ? 7
                                           : shape == 1 ? i
                                           : shape == 2 ? pipe
                                                        : i % 2;
    }
    comparisons = 0;
    note_parts("parallel_sort of ", size, " items: ", items);
    parallel_sort(items, counted_less);
    REQUIRE(std::is_sorted(items.begin(), items.end()));
    REQUIRE(comparisons < 4u * 14u * size);  // 4 n log n; the square is 1170 n log n
  }
}

static bool less_until_it_throws(int a, int b) {
  if (comparisons.fetch_sub(1, patina::rt::memory_order_relaxed) == 1) {
    throw std::runtime_error("not comparable");
  }
  return a < b;
}

TEST_CASE("2i.11 If a comparison throws, sort passes the exception on, and no item is lost",
          "[2i.11]") {
  step("throw at one of the comparisons, the next time some later, and look what is there");
  for (std::uint64_t at = 1; at < 60'000; at += at / 4 + 1) {
    std::vector<int> items(9000);
    for (std::size_t i = 0; i < items.size(); ++i) items[i] = static_cast<int>(i * 7919 % 9000);
    comparisons = at;
    REQUIRE_THROWS_AS(parallel_sort(items, less_until_it_throws), std::runtime_error);
    std::sort(items.begin(), items.end());
    int wrong = 0;
    for (std::size_t i = 0; i < items.size(); ++i) wrong += items[i] != static_cast<int>(i);
    REQUIRE(wrong == 0);
  }
  for (const std::size_t size : {7U, 80U}) {
    step("sort " + std::to_string(size) + " numbers, and throw at every comparison in turn");
    std::vector<int> all(size);
    std::iota(all.begin(), all.end(), 0);
    bool has_ended = false;
    for (std::uint64_t at = 1; !has_ended; ++at) {
      std::vector<int> items(size);
      for (std::size_t i = 0; i < size; ++i) items[i] = all[(i * 37 + 3) % size];
      comparisons = at;
      try {
        parallel_sort(items, less_until_it_throws);
        has_ended = true;
      } catch (const std::runtime_error&) {
      }
      std::sort(items.begin(), items.end());
      if (items != all) step("throw at comparison " + std::to_string(at));
      REQUIRE(items == all);
    }
  }
}

TEST_CASE("2i.10 An owner and two thieves together get each item once", "[2i.10]") {
  constexpr std::size_t size = 20000;
  std::vector<patina::rt::atomic<int>> items(size);
  patina::rt::atomic<bool> is_over{false};
  Deque<patina::rt::atomic<int>> deque(2);
  const auto steal = [&] {
    for (;;) {
      const bool is_last_look = is_over;
      const auto stolen = deque.steal();
      if (stolen.is_success()) ++*stolen.item();
      if (stolen.is_empty() && is_last_look) return;
    }
  };
  step("push 20000 items and pop every second time, while two thieves steal");
  patina::rt::thread one(steal), two(steal);
  for (std::size_t i = 0; i < size; ++i) {
    deque.push(&items[i]);
    if (i % 2 == 0) {
      if (auto* const item = deque.pop()) ++*item;
    }
  }
  is_over = true;
  one.join();
  two.join();
  const auto is_once = [](const patina::rt::atomic<int>& item) { return item == 1; };
  CHECK(std::all_of(items.begin(), items.end(), is_once));
}

// McIlroy's adversary. It fixes the value of an item as late as it can, and so makes every pivot
// one of the smallest items. The items are indices into `values`.
static struct Adversary {
  static constexpr int undecided = 1 << 30;
  patina::rt::mutex mutex;
  std::vector<int> values;
  int decided = 0, candidate = 0, calls = 0, throws_at = 0;

  std::vector<int> begin(std::size_t size, int throw_at) {
    values.assign(size, undecided);
    decided = candidate = calls = 0;
    throws_at = throw_at;
    std::vector<int> items(size);
    std::iota(items.begin(), items.end(), 0);
    return items;
  }
  int& value(int item) { return values[static_cast<std::size_t>(item)]; }
} adversary;

static bool hostile_less(int a, int b) {
  const std::lock_guard lock(adversary.mutex);
  if (++adversary.calls == adversary.throws_at) throw std::runtime_error("not comparable");
  int& left = adversary.value(a);
  int& right = adversary.value(b);
  if (left == Adversary::undecided && right == Adversary::undecided)
    (a == adversary.candidate ? left : right) = adversary.decided++;
  if (left == Adversary::undecided) adversary.candidate = a;
  if (right == Adversary::undecided) adversary.candidate = b;
  return left < right;
}

static bool hostile_greater(int left, int right) { return hostile_less(right, left); }

TEST_CASE("2i.12 Even an order that makes every pivot a bad one takes O(n log n) comparisons",
          "[2i.12]") {
  constexpr int size = 1 << 13;
  step("sort 8192 items against an adversary that answers each comparison in the worst way");
  auto items = adversary.begin(size, 0);
  parallel_sort(items, hostile_less);
  CHECK(adversary.calls < 8 * 13 * size);  // 8 n log n
  const auto by_value = [](int a, int b) { return adversary.value(a) < adversary.value(b); };
  check(std::is_sorted(items.begin(), items.end(), by_value), "the items are sorted");
  step("sort in descending order, so that every pivot is one of the last items");
  items = adversary.begin(size, 0);
  parallel_sort(items, hostile_greater);
  CHECK(adversary.calls < 8 * 13 * size);
  check(std::is_sorted(items.rbegin(), items.rend(), by_value), "the items are sorted");
}

static bool boxed_less(const std::unique_ptr<int>& a, const std::unique_ptr<int>& b) {
  return hostile_less(*a, *b);
}

TEST_CASE(
    "2i.13 A comparison that throws loses no item that can only be moved, in any phase of the sort",
    "[2i.13]") {
  for (const std::size_t size : {8U, 150U}) {
    step("sort " + std::to_string(size) + " unique_ptrs with bad pivots, and throw ever later");
    bool has_ended = false;
    for (int at = 1; !has_ended; at += at / 8 + 1) {
      std::vector<std::unique_ptr<int>> items;
      for (const int item : adversary.begin(size, at)) items.push_back(std::make_unique<int>(item));
      try {
        parallel_sort(items, boxed_less);
        has_ended = true;
      } catch (const std::runtime_error&) {
      }
      const auto items_lost = std::count(items.begin(), items.end(), nullptr);
      REQUIRE(items_lost == 0);
    }
  }
  step_about("deque.never-quadratic", "sort 4096 unique_ptrs against the adversary, with no throw");
  std::vector<std::unique_ptr<int>> boxes;
  for (const int item : adversary.begin(4096, 0)) boxes.push_back(std::make_unique<int>(item));
  parallel_sort(boxes, boxed_less);
  CHECK(adversary.calls < 8 * 12 * 4096);  // 8 n log n
}

static patina::rt::atomic<int> comparers{0};

// Ends the sort once a second thread helps. A thread that has compared each item several times has
// had a part to give away, so it waits for a thief.
static bool less_until_helped(std::uint64_t a, std::uint64_t b) {
  thread_local unsigned calls = 0;
  if (calls++ == 0) ++comparers;
  if (comparers > 1) throw std::runtime_error("a second thread compares");
  if (calls % 400'000 == 0) eventually([] { return comparers > 1; }, std::chrono::seconds(1));
  return a < b;
}

TEST_CASE("2i.14 Two workers share the sort of a large vector", "[2i.14]") {
  patina::Pool pool(2);
  comparers = 0;
  step("sort 100,000 numbers in a pool of two, and count the threads that compare");
  pool.install([] {
    auto numbers = random_numbers(100'000, 1'000'000);
    try {
      parallel_sort(numbers, less_until_helped);
    } catch (const std::runtime_error&) {
    }
  });
  CHECK(comparers.load() == 2);
}
