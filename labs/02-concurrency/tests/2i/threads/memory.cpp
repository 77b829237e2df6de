// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2i: the memory of a deque, and of a sort.
#include <testkit/catch.hpp>
#include <testkit/growth.hpp>
#include <testkit/heap_growth.hpp>

#include <patina/deque.hpp>
#include <patina/parallel_sort.hpp>
#include <patina/pool.hpp>

#include <algorithm>
#include <vector>

using namespace testkit;

TEST_CASE("2i.15 A deque grows with the items that it holds, and not with its use", "[2i.15]") {
  patina::Deque<int> deque;
  int item = 7;
  deque.push(&item);
  check_no_growth("push and steal", [&](int) {
    deque.push(&item);
    while (deque.steal().is_retry()) continue;
  });
  // 3,000 items need a ring buffer of 4,096 pointers, and the old, smaller buffers need as much
  // again. That is 22 bytes for each item, well below the limit of 128.
  const auto push = [&](int) { deque.push(&item); };
  check_no_growth("push", push, 128);
}

// These counters need no lock, because the pool has only one worker.
static std::size_t comparisons = 0;
static std::size_t heap_bytes_max = 0;

static std::size_t bytes_for_sort(std::size_t count) {
  std::vector<std::size_t> items(count);
  for (std::size_t i = 0; i < count; ++i) items[i] = i * 7919 % count;
  const std::size_t before = heap_bytes_max = testkit::detail::heap_bytes_in_use();
  patina::parallel_sort(items, [](std::size_t left, std::size_t right) {
    if (++comparisons % 256 == 0)
      heap_bytes_max = std::max(heap_bytes_max, testkit::detail::heap_bytes_in_use());
    return left < right;
  });
  return heap_bytes_max - before;
}

TEST_CASE("2i.16 A sort needs no buffer for its items", "[2i.16]") {
  step("sort 400 kB on one worker, and watch the heap during the comparisons");
  patina::Pool pool(1);
  const std::size_t bytes = pool.install([] { return bytes_for_sort(50'000); });
  check(bytes < 40'000, "the sort works in place");  // allow for the worker's queue to grow
}
