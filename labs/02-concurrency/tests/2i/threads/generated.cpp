// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2i: sorts of random sizes and shapes, in pools of random sizes, with comparisons that may throw.
#include <testkit/catch.hpp>
#include <testkit/reach.hpp>
#include <testkit/sequences.hpp>

#include <patina/parallel_sort.hpp>
#include <patina/pool.hpp>

#include <atomic>
#include <bit>

using namespace testkit;

namespace {

constexpr std::string_view shapes[] = {
    "random",      "ascending",          "descending",        "sorted but for one",
    "in two runs", "in many short runs", "equal but for one", "of three keys"};

const Reach reach("2i sort", {std::begin(shapes), std::end(shapes)});

// An item is key * items_max + its original index. Only keys are compared, so the test can tell
// items with equal keys apart.
constexpr int items_max = 1 << 14;

struct Thrown {};

// The state of one sort. The comparison function captures nothing, so it reads this state through
// the global pointer `current`.
struct Sort {
  std::vector<int> items;
  bool is_boxed = false;
  bool is_descending = false;
  long throws_at = 0;  // the number of the comparison that throws; 0 if none does
  std::atomic<long> comparisons{0};
  std::atomic<bool> has_compared_a_hole{false};
};
Sort* current = nullptr;

bool is_before(int left, int right) {
  if (current->is_descending) std::swap(left, right);
  return left / items_max < right / items_max;
}
bool compare(int left, int right) {
  if (++current->comparisons == current->throws_at) throw Thrown{};
  return is_before(left, right);
}
bool compare_boxes(const std::unique_ptr<int>& left, const std::unique_ptr<int>& right) {
  if (left && right) return compare(*left, *right);
  current->has_compared_a_hole = true;
  throw Thrown{};
}

template <class Items, class Less>
bool throws(Items& items, Less less) {
  try {
    patina::parallel_sort(items, less);
    return false;
  } catch (const Thrown&) {
    return true;
  }
}

// Runs the sort, and returns true iff it throws.
bool run_sort() {
  std::vector<int>& items = current->items;
  if (!current->is_boxed) return throws(items, compare);
  std::vector<std::unique_ptr<int>> boxes(items.size());
  for (std::size_t i = 0; i < items.size(); ++i) boxes[i] = std::make_unique<int>(items[i]);
  const bool has_thrown = throws(boxes, compare_boxes);
  for (std::size_t i = 0; i < items.size(); ++i) items[i] = boxes[i] ? *boxes[i] : -1;
  return has_thrown;
}

std::vector<int> draw_items(Dice& dice, std::string_view shape, std::size_t size) {
  const std::size_t special = dice.below(size + 1);
  const std::size_t special_key = dice.below(size + 1);
  Dice keys(dice.next());
  std::vector<int> items(size);
  for (std::size_t i = 0; i < size; ++i) {
    std::size_t key = i;
    if (shape == "random") key = keys.next() % size;
    if (shape == "descending") key = size - i;
    if (shape == "in two runs") key = (i + special) % size;
    if (shape == "in many short runs") key = i % (2 + special % 30);
    if (shape == "of three keys") key = keys.next() % 3;
    if (shape == "equal but for one") key = size / 2;
    if (shape.ends_with("but for one") && i == std::min(special, size - 1)) key = special_key;
    items[i] = static_cast<int>(key * items_max + i);
  }
  return items;
}

void expect_same_items(const std::vector<int>& before, const std::vector<int>& after,
                       const char* rule) {
  std::vector<int> unseen = before;
  for (const int item : after) {
    const auto index = static_cast<std::size_t>(item % items_max);
    if (item < 0 || index >= unseen.size() || std::exchange(unseen[index], -1) != item)
      return check(false, rule, "each item is still there, once, even if it equals another one");
  }
}

void sort_one(Dice& dice, std::size_t size, std::string_view shape) {
  const std::vector<int> before = draw_items(dice, shape, size);
  Sort sort{before, dice.one_in(3), dice.one_in(2)};
  const std::size_t n_log_n = size * std::bit_width(size);
  if (dice.one_in(3)) sort.throws_at = 1 + static_cast<long>(dice.size(n_log_n));
  const std::size_t workers = 1 + dice.below(4);
  reach.count(shape, Kinds{{"at most few_items", size <= patina::few_items},
                           {"hundreds", size > 100 && size < 1000},
                           {"more than 4096", size > 4096},
                           {"can only be moved", sort.is_boxed},
                           {"a comparison throws", sort.throws_at != 0},
                           {"several workers", workers > 1}});
  std::string text = numbered("sort ", size) + (sort.is_boxed ? " unique_ptrs" : " ints");
  text += (sort.is_descending ? " by > of their keys, " : " by < of their keys, ");
  step(text + numbered("in a pool of ", workers) + "; the keys are " + std::string(shape));
  if (sort.throws_at != 0) step("throw at comparison " + std::to_string(sort.throws_at));
  current = &sort;
  const bool has_thrown = patina::Pool(workers).install([] { return run_sort(); });
  check(!sort.has_compared_a_hole, "no item is compared after it was moved from");
  check(has_thrown == (sort.throws_at != 0 && sort.comparisons >= sort.throws_at),
        "deque.sort-throws", "the exception of a comparison reaches the caller");
  expect_same_items(before, sort.items, has_thrown ? "deque.sort-throws" : "deque.sorts");
  check(has_thrown || std::is_sorted(sort.items.begin(), sort.items.end(), is_before),
        "the items are in the order of the given comparison");
  // The extra 40,000 comparisons allow a quadratic sort of a few hundred items.
  check(std::cmp_less(sort.comparisons.load(), 8 * n_log_n + 40'000), "deque.never-quadratic",
        "the sort makes fewer than 8 n log n + 40,000 comparisons");
}

}  // namespace

TEST_CASE("2i.19 Items of any number and in any order are sorted by the given comparison",
          "[2i.19]") {
  check_cases(120, [](Dice& dice) {
    const std::size_t size = dice.size(600);
    sort_one(dice, size, shapes[dice.next() % std::size(shapes)]);
  });
  // A large sort takes long, so each shape gets exactly one.
  for (std::size_t i = 0; i < std::size(shapes) && broken_rules() == 0; ++i) {
    check_cases(1, [i](Dice& dice) {
      // Every check_cases starts from the same seed. Skip i random numbers, so that each shape gets
      // different ones.
      for (std::size_t skipped = 0; skipped < i; ++skipped) dice.next();
      sort_one(dice, 4097 + dice.below(2000), shapes[i]);
    });
  }
  if (broken_rules() > 0) return;
  step("sort 66,000 ints of 1000 values, in a pool of 3");
  const bool is_sorted = patina::Pool(3).install([] {
    std::vector<int> items(66'000);
    for (int i = 0; i < 66'000; ++i) items[i] = i * 7919 % 1000;
    patina::parallel_sort(items);
    for (int i = 0; i < 66'000; ++i)
      if (items[i] != i / 66) return false;
    return true;
  });
  check(is_sorted, "the result has the same items, sorted");
}
