// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 2a: Arc<T>, an Rc whose owners may be in different threads, and ArcWeak<T>, which watches.
//
// Interface (each call costs O(1), however many owners and weak pointers there are):
//   Arc<T>::make(arguments...)      a new T on the heap, and its first owner
//   arc.clone(), Arc(arc)           one more owner of the same value
//   *arc, arc->member               the value, read only, because others may read it
//   arc.get_mut(), arc.make_mut()   the value, writable: only for its sole owner, or on a copy
//   std::move(arc).try_unwrap()     the value itself, out of its last owner
//   arc.downgrade(), weak.upgrade() from an owner to an ArcWeak, and back if the value still lives
//   strong_count(arc), weak_count(arc), ptr_eq(a, b)
//
// Invariants: those of Rc (task 1b), in whatever order the threads run: the value is destroyed
// once, after its last use in any thread, and the counts are freed after the value and after their
// last use. All owners together hold one ArcWeak. A count never wraps.
// Thread rule: one Arc, or one ArcWeak, is used by one thread at a time; owners of one value may be
// in as many threads as you like. Arc and ArcWeak are Send and Sync iff T is both: the last owner
// destroys T, and that may be any thread.
// See also: patina/arc_block.hpp for the counting; Rust's std::sync::Arc; Mara Bos, Rust Atomics
// and Locks, chapter 6.
#pragma once

#include <patina/arc_block.hpp>
#include <patina/base/assert.hpp>
#include <patina/base/not_implemented.hpp>
#include <patina/rt/atomic.hpp>
#include <patina/send.hpp>

#include <concepts>
#include <cstddef>
#include <memory>
#include <optional>
#include <source_location>
#include <type_traits>
#include <utility>

namespace patina {

template <class T, class Count = std::size_t>
class ArcWeak;

template <class T, class Count = std::size_t>
class Arc {
  static_assert(std::is_object_v<T> && !std::is_array_v<T> && !std::is_const_v<T>,
                "Arc shares one value, which is const for all who share it");

 public:
  using element_type = T;

  // There is no empty Arc.
  Arc() = delete;
  Arc(std::nullptr_t) = delete;

  // Makes T(arguments...) in place on the heap, and forwards the arguments. If T's constructor
  // throws, nothing is leaked and the exception goes to the caller. Cost: one allocation is enough
  // for value and counts.
  template <class... Arguments>
    requires std::constructible_from<T, Arguments...>
  [[nodiscard]] static Arc make(Arguments&&... arguments) {
    not_implemented("2a", "make a T on the heap and its first owner");
  }

  // One more owner of the value of `other`. REQUIRES: `other` is live and the number of owners is
  // at most half of what fits Count (both assert). Never throws.
  Arc(const Arc& other) noexcept {
    not_implemented("2a", "become one more owner of the value of `other`");
  }
  [[nodiscard]] Arc clone() const noexcept { return *this; }

  // Takes over the ownership of `other`, so the count does not change.
  // ENSURES: `other` may only be assigned to or destroyed; any other use of it asserts.
  // REQUIRES: `other` is live (asserts).
  Arc(Arc&& other, std::source_location where = std::source_location::current()) noexcept
      : block_(other.live()) {
    other.leave(where);
  }

  // Takes over the value of `other`. The old value loses an owner once the new one is in place. An
  // Arc may be moved to itself, even if it was moved from, as in std::swap(arc, arc). Moves and
  // assignment do not count, so they are given.
  Arc& operator=(Arc&& other) noexcept {
    if (this == &other) return *this;
    Arc taken(std::move(other));
    std::swap(block_, taken.block_);
    return *this;
  }
  Arc& operator=(const Arc& other) noexcept { return *this = other.clone(); }

  // One owner fewer; the last one, in whichever thread, destroys the value.
  ~Arc() {
    not_implemented("2a", "be one owner fewer, and destroy the value if none is left");
  }

  // The value, read only. REQUIRES: not moved from (asserts, and says where it was moved).
  const T& operator*() const {
    not_implemented("2a", "give read access to the value");
  }
  const T* operator->() const { return std::addressof(**this); }

  // The value, to write to, if this is its only owner and there is no ArcWeak that could become an
  // owner meanwhile. Otherwise null.
  // ENSURES: everything that former owners did with the value happened before.
  [[nodiscard]] T* get_mut() {
    not_implemented("2a", "give write access to the sole owner, null to any other");
  }

  // The value, to write to, with this Arc as its only owner. If there are other owners, this Arc
  // gets a copy first. If there are only ArcWeaks, the value moves to a new block, and they see it
  // die. If the copy or the move throws, this Arc owns what it owned.
  T& make_mut()
    requires std::copy_constructible<T>
  {
    not_implemented("2a", "make this the sole owner, by a copy if need be");
  }

  // If this is the only owner, moves the value out and returns it; then this Arc is gone, and
  // ArcWeaks no longer upgrade. Otherwise returns nothing, and this Arc lives on. If the last
  // owners try at the same time, at most one gets the value, and perhaps none if each drops its Arc
  // afterwards. If the move throws, this Arc owns what it owned, and its ArcWeaks upgrade.
  [[nodiscard]] std::optional<T> try_unwrap(
      std::source_location where = std::source_location::current()) &&
    requires std::move_constructible<T>
  {
    not_implemented("2a", "move the value out of its only owner");
  }

  // An ArcWeak to the value: it does not keep the value alive. REQUIRES: the number of ArcWeaks is
  // less than half of what fits Count (asserts).
  [[nodiscard]] ArcWeak<T, Count> downgrade() const noexcept {
    not_implemented("2a", "make an ArcWeak");
  }

  // How many owners, this one included, and how many ArcWeaks the program held a moment ago. Both
  // may have changed before you read the result, and they order nothing.
  friend std::size_t strong_count(const Arc& arc) {
    not_implemented("2a", "count the owners");
  }
  friend std::size_t weak_count(const Arc& arc) {
    not_implemented("2a", "count the ArcWeaks");
  }

  // returns true iff both own the same value, not only equal values
  friend bool ptr_eq(const Arc& left, const Arc& right) { return left.live() == right.live(); }

 private:
  friend class ArcWeak<T, Count>;

  explicit Arc(ArcBlock<T, Count>* block) noexcept : block_(block) {}

  // Given: an Arc holds the address of its block, and the line where it was moved from. This is one
  // way to do it.
  ArcBlock<T, Count>* block_ = nullptr;  // null once moved from
#ifndef NDEBUG
  std::source_location moved_at_;  // the line of the move, if block_ is null
#endif

  ArcBlock<T, Count>* live() const {
    if (block_ == nullptr) [[unlikely]] use_after_move();
    return block_;
  }
  ArcBlock<T, Count>* release() noexcept { return std::exchange(block_, nullptr); }

  void leave(const std::source_location& where) noexcept {
    block_ = nullptr;
#ifndef NDEBUG
    moved_at_ = where;
#else
    static_cast<void>(where);
#endif
  }

  [[noreturn, gnu::cold, gnu::noinline]] void use_after_move() const {
#ifndef NDEBUG
    fail_assertion("an Arc is not used after it was moved from", moved_at_);  // blames that line
#else
    fail_assertion("an Arc is not used after it was moved from");
#endif
  }

  PATINA_UNSAFE_SEND(Arc, true);  // whatever T is?
  PATINA_UNSAFE_SYNC(Arc, true);
};

// Knows where a value is, or was, without owning it. To use the value, get an owner from upgrade()
// first.
template <class T, class Count>
class ArcWeak {
 public:
  // An ArcWeak to nothing: it never upgrades. A moved-from ArcWeak is such an ArcWeak too.
  ArcWeak() noexcept = default;

  // One more ArcWeak to the same value. REQUIRES: as for a clone of an Arc (asserts).
  ArcWeak(const ArcWeak& other) noexcept {
    not_implemented("2a", "become one more ArcWeak to the same value");
  }
  ArcWeak(ArcWeak&& other) noexcept : block_(std::exchange(other.block_, nullptr)) {}
  ArcWeak& operator=(ArcWeak other) noexcept {
    std::swap(block_, other.block_);
    return *this;
  }

  // One ArcWeak fewer; the counts are freed with the last of all owners and ArcWeaks.
  ~ArcWeak() {
    if (block_ != nullptr) not_implemented("2a", "be one ArcWeak fewer");
  }

  // One more owner of the value, or nothing if it has no owner any more. A dead value never comes
  // back, even if the last owner goes during this call. REQUIRES: as for a clone (asserts).
  [[nodiscard]] std::optional<Arc<T, Count>> upgrade() const noexcept {
    not_implemented("2a", "become an owner, if there still is one");
  }

  // The value may be gone. Call upgrade() first, and check its result.
  const T& operator*() const = delete;
  const T* operator->() const = delete;

 private:
  friend class Arc<T, Count>;

  explicit ArcWeak(ArcBlock<T, Count>* block) noexcept : block_(block) {}

  ArcBlock<T, Count>* block_ = nullptr;  // null: an ArcWeak to nothing

  PATINA_UNSAFE_SEND(ArcWeak, true);  // whatever T is?
  PATINA_UNSAFE_SYNC(ArcWeak, true);
};

}  // namespace patina
