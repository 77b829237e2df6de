// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 1e: Result<T, E>, a value or the reason why there is none.
//
// Interface (the names of std::expected, C++23):
//   Result<int, Error> r = 7;               holds a value
//   Result<void, Error> r;                  holds no value, and says that it went well
//   Result<int, Error> r = unexpected(e);   holds an error
//   r.has_value(), if (r)                   a value or an error?
//   *r, r->member, r.value(), r.error()     access a half; a bug if the Result holds the other one
//   value_or, error_or                      access a half, or take a substitute
//   and_then, transform                     go on with the value; an error passes by untouched
//   or_else, transform_error                go on with the error; a value passes by untouched
//   =, emplace, swap, ==
//
// A failure of the outside world is an E, seen in the signature; a programmer's mistake asserts. So
// value() asserts if there is an error, where std::expected throws bad_expected_access.
// Invariants: a Result always holds a value or an error, also after an exception, and destroys it
// once. Functions on an rvalue move its content, and those on an lvalue copy it.
// Left out, as against std: constexpr, triviality, conversion from a Result of other types.
// Thread rule: like a plain value; a Result may be handed to another thread iff T and E may.
// See also: patina/try.hpp for PATINA_TRY; Rust's std::result; P0323, P2505.
#pragma once

#include <patina/base/assert.hpp>
#include <patina/base/not_implemented.hpp>
#include <patina/base/unexpected.hpp>

#include <concepts>
#include <functional>
#include <memory>
#include <source_location>
#include <type_traits>
#include <utility>

namespace patina {

template <class T, class E>
class [[nodiscard]] Result {
  static_assert(!std::is_reference_v<T> && !std::is_array_v<T>, "a Result owns what it holds");
  static_assert(!detail::is_unexpected<T>, "T is what one hoped for: it is not an unexpected");

  // What is stored for T.
  using Value = std::conditional_t<std::is_void_v<T>, detail::Nothing, T>;

  static constexpr bool moves_safely =
      std::is_nothrow_move_constructible_v<Value> && std::is_nothrow_move_constructible_v<E>;
  static constexpr bool assigns_safely =
      std::is_nothrow_move_assignable_v<Value> && std::is_nothrow_move_assignable_v<E>;
  // A change from value to error, or back, may be undone: T or E must move without an exception.
  static constexpr bool changes_safely =
      std::is_nothrow_move_constructible_v<Value> || std::is_nothrow_move_constructible_v<E>;

 public:
  using value_type = T;
  using error_type = E;
  // T&, const T& and T&&; void where T is void.
  using Reference = std::add_lvalue_reference_t<T>;
  using ConstReference =
      std::conditional_t<std::is_void_v<T>, void, std::add_lvalue_reference_t<const T>>;
  using RvalueReference = std::add_rvalue_reference_t<T>;

  // Holds a T made without arguments; for a Result<void, E> this is success.
  Result()
    requires std::is_default_constructible_v<Value>
      : Result(std::in_place) {}

  // Holds a T made from `value`, or an E made from what `error` wraps.
  template <class U = T>
    requires std::constructible_from<T, U> && (!std::same_as<std::remove_cvref_t<U>, Result>) &&
             (!std::same_as<std::remove_cvref_t<U>, std::in_place_t>) &&
             (!detail::is_unexpected<std::remove_cvref_t<U>>)
  explicit(!std::is_convertible_v<U, T>) Result(U&& value)
      : Result(std::in_place, std::forward<U>(value)) {}
  template <class G>
    requires std::constructible_from<E, const G&>
  explicit(!std::is_convertible_v<const G&, E>) Result(const unexpected<G>& error)
      : Result(unexpect, error.error()) {}
  template <class G>
    requires std::constructible_from<E, G>
  explicit(!std::is_convertible_v<G, E>) Result(unexpected<G>&& error)
      : Result(unexpect, std::move(error).error()) {}

  // Holds a T or an E made in place, as T(arguments...) with forwarding. It need not be movable.
  template <class... Arguments>
    requires std::constructible_from<Value, Arguments...>
  explicit Result(std::in_place_t, Arguments&&... arguments) {
    // BEGIN SOLUTION(1e)
    // STUB: not_implemented("1e", "hold a T that is made in place");
    begin_value(std::forward<Arguments>(arguments)...);
    // END SOLUTION
  }
  template <class... Arguments>
    requires std::constructible_from<E, Arguments...>
  explicit Result(unexpect_t, Arguments&&... arguments) {
    // BEGIN SOLUTION(1e)
    // STUB: not_implemented("1e", "hold an E that is made in place");
    begin_error(std::forward<Arguments>(arguments)...);
    // END SOLUTION
  }

  // Copies and moves hold what `other` holds. A moved-from Result still holds the same half, in the
  // state that T's or E's own move left it in.
  Result(const Result& other)
    requires std::copy_constructible<Value> && std::copy_constructible<E>
  {
    // BEGIN SOLUTION(1e)
    // STUB: not_implemented("1e", "hold a copy of what `other` holds");
    other.has_value_ ? begin_value(other.value_) : begin_error(other.error_);
    // END SOLUTION
  }
  Result(Result&& other) noexcept(moves_safely)
    requires std::move_constructible<Value> && std::move_constructible<E>
  {
    // BEGIN SOLUTION(1e)
    // STUB: not_implemented("1e", "take over what `other` holds");
    other.has_value_ ? begin_value(std::move(other.value_)) : begin_error(std::move(other.error_));
    // END SOLUTION
  }

  // ENSURES: if the state changes from value to error, or back, and a constructor throws, this
  // Result keeps its old content (as reinit-expected does, [expected.object.assign]). If the state
  // does not change, T's or E's own assignment does the work. Self-assignment is allowed.
  Result& operator=(const Result& other)
    requires std::copyable<Value> && std::copyable<E> && changes_safely
  {
    // BEGIN SOLUTION(1e)
    // STUB: not_implemented("1e", "assign a copy of what `other` holds");
    assign(other);
    return *this;
    // END SOLUTION
  }
  Result& operator=(Result&& other) noexcept(moves_safely && assigns_safely)
    requires std::movable<Value> && std::movable<E> && changes_safely
  {
    // BEGIN SOLUTION(1e)
    // STUB: not_implemented("1e", "assign what `other` holds, by moving it");
    assign(std::move(other));
    return *this;
    // END SOLUTION
  }

  ~Result() {
    // BEGIN SOLUTION(1e)
    // STUB: not_implemented("1e", "destroy the half that is held");
    has_value_ ? std::destroy_at(std::addressof(value_)) : std::destroy_at(std::addressof(error_));
    // END SOLUTION
  }

  bool has_value() const noexcept {
    // BEGIN SOLUTION(1e)
    // STUB: not_implemented("1e", "say whether a value is held");
    return has_value_;
    // END SOLUTION
  }
  explicit operator bool() const noexcept { return has_value(); }

  // The value. REQUIRES: has_value() (asserts; value() blames the caller's line).
  Reference value(std::source_location where = std::source_location::current()) & {
    // BEGIN SOLUTION(1e)
    // STUB: not_implemented("1e", "give access to the value, or assert");
    require_value(where);
    if constexpr (!std::is_void_v<T>) return value_;
    // END SOLUTION
  }
  ConstReference value(std::source_location where = std::source_location::current()) const& {
    // BEGIN SOLUTION(1e)
    // STUB: not_implemented("1e", "give const access to the value, or assert");
    require_value(where);
    if constexpr (!std::is_void_v<T>) return value_;
    // END SOLUTION
  }
  RvalueReference value(std::source_location where = std::source_location::current()) && {
    // BEGIN SOLUTION(1e)
    // STUB: not_implemented("1e", "let the value be moved out, or assert");
    require_value(where);
    if constexpr (!std::is_void_v<T>) return std::move(value_);
    // END SOLUTION
  }
  Reference operator*() & { return value(); }
  ConstReference operator*() const& { return value(); }
  RvalueReference operator*() && { return std::move(*this).value(); }
  auto* operator->()
    requires(!std::is_void_v<T>)
  {
    return std::addressof(value());
  }
  const auto* operator->() const
    requires(!std::is_void_v<T>)
  {
    return std::addressof(value());
  }

  // The error. REQUIRES: !has_value() (asserts, and blames the caller's line).
  E& error(std::source_location where = std::source_location::current()) & {
    // BEGIN SOLUTION(1e)
    // STUB: not_implemented("1e", "give access to the error, or assert");
    require_error(where);
    return error_;
    // END SOLUTION
  }
  const E& error(std::source_location where = std::source_location::current()) const& {
    // BEGIN SOLUTION(1e)
    // STUB: not_implemented("1e", "give const access to the error, or assert");
    require_error(where);
    return error_;
    // END SOLUTION
  }
  E&& error(std::source_location where = std::source_location::current()) && {
    // BEGIN SOLUTION(1e)
    // STUB: not_implemented("1e", "let the error be moved out, or assert");
    require_error(where);
    return std::move(error_);
    // END SOLUTION
  }

  // The value, or a T made from the forwarded `substitute` if there is an error.
  template <class U>
  T value_or(U&& substitute) const&
    requires(!std::is_void_v<T>)
  {
    // BEGIN SOLUTION(1e)
    // STUB: not_implemented("1e", "copy the value, or make one from the substitute");
    return has_value_ ? value_ : static_cast<T>(std::forward<U>(substitute));
    // END SOLUTION
  }
  template <class U>
  T value_or(U&& substitute) &&
    requires(!std::is_void_v<T>)
  {
    // BEGIN SOLUTION(1e)
    // STUB: not_implemented("1e", "move the value out, or make one from the substitute");
    return has_value_ ? std::move(value_) : static_cast<T>(std::forward<U>(substitute));
    // END SOLUTION
  }
  template <class G>
  E error_or(G&& substitute) const& {
    // BEGIN SOLUTION(1e)
    // STUB: not_implemented("1e", "copy the error, or make one from the substitute");
    return has_value_ ? static_cast<E>(std::forward<G>(substitute)) : error_;
    // END SOLUTION
  }
  template <class G>
  E error_or(G&& substitute) && {
    // BEGIN SOLUTION(1e)
    // STUB: not_implemented("1e", "move the error out, or make one from the substitute");
    return has_value_ ? static_cast<E>(std::forward<G>(substitute)) : std::move(error_);
    // END SOLUTION
  }

  // and_then: f takes the value, and returns a Result with the same E, which the call returns.
  template <class F>
  auto and_then(F&& f) & { return and_then_of(*this, std::forward<F>(f)); }
  template <class F>
  auto and_then(F&& f) const& { return and_then_of(*this, std::forward<F>(f)); }
  template <class F>
  auto and_then(F&& f) && { return and_then_of(std::move(*this), std::forward<F>(f)); }

  // transform: f takes the value and returns a new one (or void). The result of the call holds it.
  template <class F>
  auto transform(F&& f) & { return transform_of(*this, std::forward<F>(f)); }
  template <class F>
  auto transform(F&& f) const& { return transform_of(*this, std::forward<F>(f)); }
  template <class F>
  auto transform(F&& f) && { return transform_of(std::move(*this), std::forward<F>(f)); }

  // or_else: f takes the error, and returns a Result with the same T, which the call returns.
  template <class F>
  auto or_else(F&& f) & { return or_else_of(*this, std::forward<F>(f)); }
  template <class F>
  auto or_else(F&& f) const& { return or_else_of(*this, std::forward<F>(f)); }
  template <class F>
  auto or_else(F&& f) && { return or_else_of(std::move(*this), std::forward<F>(f)); }

  // transform_error: f takes the error and returns a new one. The result of the call holds it.
  template <class F>
  auto transform_error(F&& f) & { return transform_error_of(*this, std::forward<F>(f)); }
  template <class F>
  auto transform_error(F&& f) const& { return transform_error_of(*this, std::forward<F>(f)); }
  template <class F>
  auto transform_error(F&& f) && {
    return transform_error_of(std::move(*this), std::forward<F>(f));
  }

  // Destroys the content, makes a T in its place and returns it. The constructor must not throw.
  template <class... Arguments>
    requires std::is_nothrow_constructible_v<Value, Arguments...>
  Reference emplace(Arguments&&... arguments) noexcept {
    // BEGIN SOLUTION(1e)
    // STUB: not_implemented("1e", "destroy what is held and make a value in its place");
    has_value_ ? std::destroy_at(std::addressof(value_)) : std::destroy_at(std::addressof(error_));
    begin_value(std::forward<Arguments>(arguments)...);
    if constexpr (!std::is_void_v<T>) return value_;
    // END SOLUTION
  }

  // Exchanges the content of both; a Result may be swapped with itself. ENSURES: where the states
  // differ and a move throws, both still hold what they held.
  void swap(Result& other) noexcept(moves_safely && std::is_nothrow_swappable_v<Value> &&
                                    std::is_nothrow_swappable_v<E>)
    requires std::movable<Value> && std::movable<E> && changes_safely
  {
    if (has_value_ && other.has_value_) return std::ranges::swap(value_, other.value_);
    if (!has_value_ && !other.has_value_) return std::ranges::swap(error_, other.error_);
    if (!has_value_) return other.swap(*this);
    // One holds a value, the other an error. Set aside the half that moves safely: it can go back.
    if constexpr (std::is_nothrow_move_constructible_v<E>) {
      cross(other.error_, other.value_, value_, error_);
    } else {
      cross(value_, error_, other.error_, other.value_);
    }
    std::swap(has_value_, other.has_value_);
  }
  friend void swap(Result& left, Result& right) noexcept(noexcept(left.swap(right)))
    requires requires { left.swap(right); }
  {
    left.swap(right);
  }

  // Equal iff both hold a value, or both hold an error, and these are equal.
  friend bool operator==(const Result& left, const Result& right)
    requires std::equality_comparable<Value> && std::equality_comparable<E>
  {
    // BEGIN SOLUTION(1e)
    // STUB: not_implemented("1e", "compare two Results");
    if (left.has_value_ != right.has_value_) return false;
    return left.has_value_ ? left.value_ == right.value_ : left.error_ == right.error_;
    // END SOLUTION
  }
  template <class U>
    requires(!std::is_void_v<T> && !detail::is_result<U> && !detail::is_unexpected<U>)
  friend bool operator==(const Result& left, const U& value) {
    return left.has_value() && *left == value;
  }
  template <class G>
  friend bool operator==(const Result& left, const unexpected<G>& error) {
    return !left.has_value() && left.error() == error.error();
  }

 private:
  // The work of the four chains. std::forward<Self>(self) keeps the caller's value category: the
  // content of an rvalue is moved out, and that of an lvalue is copied. `f` runs at most once.
  template <class Self, class F>
  static auto and_then_of(Self&& self, F&& f)
      -> detail::AnswerTo<F, decltype(*std::forward<Self>(self))> {
    using Next = detail::AnswerTo<F, decltype(*std::forward<Self>(self))>;
    static_assert(detail::is_result<Next>,
                  "and_then takes a function that returns a Result; for one that returns a plain "
                  "value there is transform");
    if constexpr (detail::is_result<Next>) {
      static_assert(std::is_same_v<typename Next::error_type, E>,
                    "and_then keeps the type of the error: change it by transform_error first");
    }
    // BEGIN SOLUTION(1e)
    // STUB: not_implemented("1e", "go on with the value, or pass the error on");
    if (!self.has_value_) return Next(unexpected<E>(std::forward<Self>(self).error_));
    return call(std::forward<Self>(self), std::forward<F>(f));
    // END SOLUTION
  }
  template <class Self, class F>
  static auto transform_of(Self&& self, F&& f)
      -> Result<detail::AnswerTo<F, decltype(*std::forward<Self>(self))>, E> {
    using Next = Result<detail::AnswerTo<F, decltype(*std::forward<Self>(self))>, E>;
    if (!self.has_value_) return Next(unexpected<E>(std::forward<Self>(self).error_));
    if constexpr (std::is_void_v<typename Next::value_type>) {
      call(std::forward<Self>(self), std::forward<F>(f));
      return Next();
    } else {
      return Next(std::in_place, call(std::forward<Self>(self), std::forward<F>(f)));
    }
  }
  template <class Self, class F>
  static auto or_else_of(Self&& self, F&& f)
      -> detail::AnswerTo<F, decltype(std::forward<Self>(self).error())> {
    using Next = detail::AnswerTo<F, decltype(std::forward<Self>(self).error())>;
    static_assert(detail::is_result<Next>, "or_else takes a function that returns a Result");
    if constexpr (detail::is_result<Next>) {
      static_assert(std::is_same_v<typename Next::value_type, T>,
                    "or_else keeps the type of the value: change it by transform first");
    }
    if (self.has_value_) return pass_value<Next>(std::forward<Self>(self));
    return std::invoke(std::forward<F>(f), std::forward<Self>(self).error_);
  }
  template <class Self, class F>
  static auto transform_error_of(Self&& self, F&& f)
      -> Result<T, detail::AnswerTo<F, decltype(std::forward<Self>(self).error())>> {
    using Next = Result<T, detail::AnswerTo<F, decltype(std::forward<Self>(self).error())>>;
    if (self.has_value_) return pass_value<Next>(std::forward<Self>(self));
    return Next(unexpected(std::invoke(std::forward<F>(f), std::forward<Self>(self).error_)));
  }

  // One way to hold the halves. If you choose another, change every function that uses these.
  union {
    Value value_;  // lives iff has_value_
    E error_;      // lives iff not
  };
  bool has_value_ = false;

  // BEGIN SOLUTION(1e)
  // STUB:
  template <class... Arguments>
  void begin_value(Arguments&&... arguments) {
    std::construct_at(std::addressof(value_), std::forward<Arguments>(arguments)...);
    has_value_ = true;
  }
  template <class... Arguments>
  void begin_error(Arguments&&... arguments) {
    std::construct_at(std::addressof(error_), std::forward<Arguments>(arguments)...);
    has_value_ = false;
  }

  void require_value(const std::source_location& where) const {
    if (!has_value_) [[unlikely]] fail_assertion("this Result holds a value", where);
  }
  void require_error(const std::source_location& where) const {
    if (has_value_) [[unlikely]] fail_assertion("this Result holds an error", where);
  }

  template <class Other>
  void assign(Other&& other) {
    if (has_value_ && other.has_value_) {
      value_ = std::forward<Other>(other).value_;
    } else if (!has_value_ && !other.has_value_) {
      error_ = std::forward<Other>(other).error_;
    } else if (other.has_value_) {
      change(error_, value_, std::forward<Other>(other).value_);
    } else {
      change(value_, error_, std::forward<Other>(other).error_);
    }
    has_value_ = other.has_value_;
  }

  // Destroys `old`, then makes `fresh` in the same memory. Every step that may throw happens while
  // `old` can still be put back. (Mutant 1e-assign-destroys-first.)
  template <class Old, class Fresh, class Source>
  static void change(Old& old, Fresh& fresh, Source&& source) {
    if constexpr (std::is_nothrow_constructible_v<Fresh, Source>) {
      std::destroy_at(std::addressof(old));
      std::construct_at(std::addressof(fresh), std::forward<Source>(source));
    } else if constexpr (std::is_nothrow_move_constructible_v<Fresh>) {
      Fresh ready(std::forward<Source>(source));
      std::destroy_at(std::addressof(old));
      std::construct_at(std::addressof(fresh), std::move(ready));
    } else {
      Old aside(std::move(old));
      std::destroy_at(std::addressof(old));
      begin_or_restore(fresh, std::forward<Source>(source), old, aside);
    }
  }
  // END SOLUTION

  // Swaps two Results: `safe` is the half of one of them, and `risky` the half of the other.
  template <class Safe, class Risky>
  static void cross(Safe& safe, Risky& risky_target, Risky& risky, Safe& safe_target) {
    Safe aside(std::move(safe));
    std::destroy_at(std::addressof(safe));
    begin_or_restore(risky_target, std::move(risky), safe, aside);
    std::destroy_at(std::addressof(risky));  // a moved-from object must still be destroyed
    std::construct_at(std::addressof(safe_target), std::move(aside));
  }

  template <class Fresh, class Source, class Old>
  static void begin_or_restore(Fresh& fresh, Source&& source, Old& old, Old& aside) {
    try {
      std::construct_at(std::addressof(fresh), std::forward<Source>(source));
    } catch (...) {
      std::construct_at(std::addressof(old), std::move(aside));
      throw;
    }
  }

  template <class Self, class F>
  static decltype(auto) call(Self&& self, F&& f) {
    if constexpr (std::is_void_v<T>) {
      return std::invoke(std::forward<F>(f));
    } else {
      return std::invoke(std::forward<F>(f), std::forward<Self>(self).value_);
    }
  }

  template <class Next, class Self>
  static Next pass_value(Self&& self) {
    return Next(std::in_place, std::forward<Self>(self).value_);
  }
};

}  // namespace patina
