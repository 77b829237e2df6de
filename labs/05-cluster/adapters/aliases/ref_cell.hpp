// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The part of RefCell (task 1c) that the server uses, implemented as a mutable member. It does not
// check borrows.
#pragma once

#include <source_location>
#include <utility>

namespace patina::aliases {

template <class T>
using Ref = const T*;
template <class T>
using RefMut = T*;

template <class T>
class RefCell {
 public:
  explicit RefCell(T value) : value_(std::move(value)) {}

  [[nodiscard]] Ref<T> borrow(std::source_location) const { return &value_; }
  [[nodiscard]] RefMut<T> borrow_mut(std::source_location) const { return &value_; }

 private:
  mutable T value_;
};

}  // namespace patina::aliases
