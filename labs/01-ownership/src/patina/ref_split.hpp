// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 1h, second half: one borrow becomes two.
//
// Interface:
//   clone(ref)                      one more reader of what `ref` reads
//   map_split(std::move(ref), f)    two Refs from one: f takes the value, returns std::tie(a, b)
//   map_split(std::move(mut), f)    two RefMuts from one, to parts that do not overlap
//   filter_map(std::move(guard), f) a guard of a part that may not exist: f returns a pointer
//
// Invariants: each half counts as a borrow of the whole cell. The cell is free again when all
// halves are destroyed, in whatever order. Two halves that write never reach the same byte. The
// function that finds or splits is called once, and the halves keep its order.
// Thread rule: as for RefCell.
// See also: Rust's Ref::map_split and RefMut::map_split, where the borrow checker proves that the
// halves do not overlap. Here their addresses are compared when the program runs.
#pragma once

#include <patina/base/assert.hpp>
#include <patina/base/not_implemented.hpp>
#include <patina/ref_cell.hpp>

#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <source_location>
#include <tuple>
#include <type_traits>
#include <utility>

namespace patina {

// The result type of a function that looks for a part: a pointer, which may be null.
template <class F, class Value>
using PartFound = std::remove_pointer_t<std::invoke_result_t<F, Value&>>;

// The result type of a function that splits a value: a std::tuple or std::pair of two references.
template <class Split>
concept TwoReferences = std::tuple_size<Split>::value == 2 &&
                        std::is_lvalue_reference_v<std::tuple_element_t<0, Split>> &&
                        std::is_lvalue_reference_v<std::tuple_element_t<1, Split>>;

// The type of half `kIndex` that F returns for a Value&.
template <std::size_t kIndex, class F, class Value>
using Half =
    std::remove_reference_t<std::tuple_element_t<kIndex, std::invoke_result_t<F, Value&>>>;

// returns true iff the two objects have a byte in common
template <class A, class B>
[[nodiscard]] bool overlap(const A& a, const B& b) {
  not_implemented("1h", "say whether two objects overlap");
}

// One more reader. REQUIRES: `guard` has not been moved from, and one more reader can be counted
// (both assert).
template <class U, class Count>
[[nodiscard]] Ref<U, Count> clone(const Ref<U, Count>& guard,
                                  std::source_location where = std::source_location::current()) {
  not_implemented("1h", "be one more reader");
}

// Turns the guard into a guard of the part that `find` points to. If `find` returns null, returns
// nothing, and `guard` lives on. REQUIRES: `guard` was not moved from (asserts). It may assert if
// the count of borrows is full, but it is better to count no new borrow.
template <class U, class Count, class F>
  requires std::is_pointer_v<std::invoke_result_t<F, const U&>>
[[nodiscard]] auto filter_map(Ref<U, Count>&& guard, F&& find)
    -> std::optional<Ref<std::remove_const_t<PartFound<F, const U>>, Count>> {
  not_implemented("1h", "turn the guard into one of a part, if it is there");
}
template <class U, class Count, class F>
  requires std::is_pointer_v<std::invoke_result_t<F, U&>>
[[nodiscard]] auto filter_map(RefMut<U, Count>&& guard, F&& find)
    -> std::optional<RefMut<PartFound<F, U>, Count>> {
  not_implemented("1h", "turn the guard into one of a part, if it is there");
}

// Splits a guard that reads. The halves may overlap, because they only read.
// ENSURES: `guard` is gone, unless `split` throws. REQUIRES: as clone().
template <class U, class Count, class F>
  requires TwoReferences<std::invoke_result_t<F, const U&>>
auto map_split(Ref<U, Count>&& guard, F&& split,
               std::source_location where = std::source_location::current())
    -> std::pair<Ref<std::remove_const_t<Half<0, F, const U>>, Count>,
                 Ref<std::remove_const_t<Half<1, F, const U>>, Count>> {
  not_implemented("1h", "split a guard that reads in two");
}

// Splits a guard that writes. REQUIRES: the halves do not overlap, `guard` has not been moved from,
// and one more writer can be counted (all assert; the first blames `where`, with a sentence that
// has the word "overlap").
// ENSURES: `guard` is gone, unless `split` throws.
template <class U, class Count, class F>
  requires TwoReferences<std::invoke_result_t<F, U&>>
auto map_split(RefMut<U, Count>&& guard, F&& split,
               std::source_location where = std::source_location::current())
    -> std::pair<RefMut<Half<0, F, U>, Count>, RefMut<Half<1, F, U>, Count>> {
  not_implemented("1h", "split a guard that writes in two");
}

}  // namespace patina
