// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 2i: parallel_sort, a quicksort whose halves are the two sides of a join.
//
// Interface:
//   parallel_sort(items)          ascending
//   parallel_sort(items, less)    by a strict weak order, which captures nothing
//
// Contract:
//   - the result has the same items, sorted. Equal items may change places.
//   - O(n log n) comparisons, whatever the items are. Runs in the pool of the calling worker, or in
//     the shared pool. If `less` throws, the exception reaches the caller, and every item is still
//     there, in some order. (The sorts and heaps of std do not promise this.)
//   - a few thousand items may be sorted by one worker; many more are shared by join.
//   - T is Send; moves of T do not throw.
//
// Cost: no allocation. If T is small and plain, the partition and the sort of a few items have no
// branch that depends on the items. On random items the processor would mispredict many of these
// branches. No test checks this; the benchmark shows it.
// Thread rule: nobody else uses the items meanwhile.
// See also: Peters, "Pattern-defeating quicksort", arXiv 2106.05123, the branchless Lomuto
// partition of Bergdoll and Peters in Rust's sort_unstable; rayon's par_sort_unstable.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/call.hpp>
#include <patina/par_stages.hpp>
#include <patina/pool.hpp>
#include <patina/send.hpp>

#include <algorithm>
#include <array>
#include <bit>
#include <concepts>
#include <cstddef>
#include <functional>
#include <type_traits>
#include <utility>
#include <vector>

namespace patina {

// The items that one side of a join sorts, while the other side sorts other items. Given.
template <class T>
struct Run {
  T* first;
  T* last;
  std::size_t size() const { return static_cast<std::size_t>(last - first); }
  PATINA_UNSAFE_SEND(Run, Send<T>);
};

// May be copied at will, and cheaply. Given.
template <class T>
inline constexpr bool is_plain =
    std::is_trivially_copyable_v<T> && std::semiregular<T> && sizeof(T) <= 16;

// Up to this number of items count as few. Given.
inline constexpr std::size_t few_items = 20;

// Moves the items for which `is_left` is true before all others; returns where the others begin.
// Optional, for speed: plain items can be partitioned without a branch that depends on them.
template <class T, class IsLeft>
T* partition_items(Run<T> run, IsLeft is_left) {
  not_implemented("2i", "partition the items");
}

// Is an item less than a value? Several threads use this at the same time, each with a copy. Given.
template <class T, class Less>
struct IsLess {
  std::conditional_t<is_plain<T>, T, const T&> value;
  Less less;
  bool operator()(const T& item) const { return less(item, value); }
  PATINA_UNSAFE_SEND(IsLess, true);  // like Trusted: the sort waits for all threads that have it
};

// The same as partition_items, but with all workers: join partitions the two halves, and then the
// items on the wrong side of the border are exchanged. Optional: only your sort_run would call it.
template <class T, class IsLeft>
T* partition_by_join(Run<T> run, IsLeft is_left) {
  not_implemented("2i", "part both halves at once, and exchange what stands wrong");
}

// The median of three items, without a branch that depends on them. Given.
template <class T, class Less>
T* median(T* a, T* b, T* c, const Less& less) {
  const bool is_swapped = less(*b, *a);
  T* const low = is_swapped ? b : a;
  T* const high = is_swapped ? a : b;
  T* const not_high = less(*c, *low) ? low : c;
  return less(*c, *high) ? not_high : high;
}

// Sorts at most few_items items. An insertion sort will do.
template <class T, class Less>
void sort_few(Run<T> run, const Less& less) {
  not_implemented("2i", "sort a few items");
}

// A heap sort that only swaps. Given. std::sort_heap keeps an item in a variable, and loses it if
// `less` throws.
template <class T, class Less>
void sort_by_heap(Run<T> run, const Less& less) {
  const auto sift_down = [&](std::size_t parent, std::size_t size) {
    for (std::size_t child = 2 * parent + 1; child < size; child = 2 * parent + 1) {
      if (child + 1 < size && less(run.first[child], run.first[child + 1])) ++child;
      if (!less(run.first[parent], run.first[child])) break;
      std::swap(run.first[parent], run.first[child]);
      parent = child;
    }
  };
  for (std::size_t parent = run.size() / 2; parent-- > 0;) sift_down(parent, run.size());
  for (std::size_t size = run.size(); size-- > 1;) {
    std::swap(run.first[0], run.first[size]);
    sift_down(0, size);
  }
}

// Sorts `run`. If `has_before`, no item of the run is less than run.first[-1]. After `bad_luck`
// more lopsided partitions it switches to a heap sort. `share` is the number of items for one
// worker: while a run is larger than that, some workers may have nothing to do.
template <class T, class Less>
void sort_run(Run<T> run, Less less, bool has_before, int bad_luck, std::size_t share) {
  not_implemented("2i", "choose a pivot, part the run, and sort the two parts by join");
}

template <class T, class Less = std::less<>>
void parallel_sort(std::vector<T>& items, Less less = {}) {
  require_shared_call<Less, const T&, const T&>();
  assert_send<T>();
  static_assert(std::is_nothrow_move_constructible_v<T> && std::is_nothrow_move_assignable_v<T>,
                "an item is always in some place: its moves do not throw");
  const Run<T> all{items.data(), items.data() + items.size()};
  const int bad_luck = static_cast<int>(std::bit_width(items.size()));
  sort_run(all, trust(less), false, bad_luck, items.size() / Pool::current().size());
}

}  // namespace patina
