// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 2d: loops and pipelines over many items, split in halves by join.
//
// Interface:
//   parallel_for(first, last, f, arguments...)   f(i, arguments...) for each i in first .. last - 1
//   par(first, last), par(vector)                a pipeline over numbers, or over a vector's items
//     .map(f)                                    each item becomes f(item)
//     .filter(p)                                 only items with p(item) go on
//     .reduce(identity, op)                      all items combined by op into one
//     .collect()                                 all items in a vector, in their order
//
//   par(words).map(length).filter(is_odd).reduce(0, add)
//
// Contract:
//   - a function that several threads call captures nothing, or is Send and Sync. Values that go
//     from thread to thread are Send: items, results, the identity. The compiler checks this.
//   - each function is called once for each item that reaches it, in any order and on any worker;
//     if one throws, the exception reaches the caller when all started work has ended.
//   - reduce: op is associative, and op(identity, x) is x. It need not be commutative: a left
//     operand stays on the left.
//   - a piece has enough items to be worth its join, but there are at least as many pieces as
//     workers, if there are enough items.
// Thread rule: as for join, which does the work.
// See also: rayon::iter::ParallelIterator.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/call.hpp>
#include <patina/par_stages.hpp>
#include <patina/pool.hpp>

#include <algorithm>
#include <cstddef>
#include <type_traits>
#include <utility>
#include <vector>

namespace patina {

// The size of a piece that is not split further: `items` / (32 workers), but at least one.
inline std::size_t piece_of(std::size_t items) {
  return std::max<std::size_t>(items / (32 * Pool::current().size()), 1);
}

// Splits the range first .. last - 1 in halves with join, as long as it is larger than `piece`.
// Calls leaf(first, last) for each piece, and merge(left, right) for two neighbouring results. Leaf
// and Merge are Send, and may be copied.
template <class Leaf, class Merge>
auto split_reduce(std::size_t first, std::size_t last, std::size_t piece, Leaf leaf, Merge merge)
    -> std::decay_t<decltype(leaf(first, last))> {
  not_implemented("2d", "halve the range by join, and merge what comes back");
}

// Calls f(i, arguments...) for each i, once. All calls see the same arguments, as const.
template <class F, class... Arguments>
void parallel_for(std::size_t first, std::size_t last, F f, Arguments... arguments) {
  require_shared_call<F, std::size_t, const Arguments&...>();
  (assert_sync<Arguments>(), ...);
  not_implemented("2d", "call f for each index of the range, in pieces");
}

// Item is the type of an item after the last stage: a reference or a value.
template <class Source, class Stage, class Item>
class [[nodiscard]] Par {
 public:
  using Value = std::remove_cvref_t<Item>;

  Par(Source source, Stage stage) : source_(source), stage_(std::move(stage)) {
    assert_send<Value>();
  }

  template <class F>
  auto map(F f) const {
    require_shared_call<F, Item>();
    using Next = std::invoke_result_t<const F&, Item>;
    using Mapped = MapStage<Stage, F>;
    return Par<Source, Mapped, Next>(source_, Mapped{stage_, std::move(f)});
  }

  template <class P>
  auto filter(P p) const {
    require_shared_call<P, const Value&>();
    using Filtered = FilterStage<Stage, P>;
    return Par<Source, Filtered, Item>(source_, Filtered{stage_, std::move(p)});
  }

  // Combines all items with op, from left to right: op(op(identity, a), b) within a piece, and
  // op(left, right) for two pieces. Each piece begins with a copy of `identity`. Without items the
  // result is `identity`.
  template <class Op>
  Value reduce(std::type_identity_t<Value> identity, Op op) const {
    require_shared_call<Op, Value, Value>();
    assert_sync<Value>();
    not_implemented("2d", "combine the items of each piece, and then the pieces");
  }

  // All items in a vector, in the order of the source. Each is moved at most twice, however many
  // pieces there are; moves by a growing vector of one piece do not count.
  std::vector<Value> collect() const {
    not_implemented("2d", "collect the items of each piece, and then the pieces in order");
  }

 private:
  Source source_;
  [[no_unique_address]] Stage stage_;
};

inline auto par(std::size_t first, std::size_t last) {
  return Par<Indices, Pass, std::size_t>(Indices(first, last), Pass{});
}

// REQUIRES: `items` outlives the pipeline, and nobody changes it meanwhile.
template <class T>
auto par(const std::vector<T>& items) {
  assert_sync<T>();
  return Par<Items<T>, Pass, const T&>(Items<T>(items), Pass{});
}
template <class T>
void par(std::vector<T>&& items) = delete;  // a temporary would be gone too early

}  // namespace patina
