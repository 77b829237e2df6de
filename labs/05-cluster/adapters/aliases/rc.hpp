// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The part of Rc (task 1b) that the server uses, implemented with std::shared_ptr.
#pragma once

#include <memory>
#include <utility>

namespace patina::aliases {

template <class T>
class Rc {
 public:
  template <class... Arguments>
  static Rc make(Arguments&&... arguments) {
    return Rc(std::make_shared<T>(std::forward<Arguments>(arguments)...));
  }
  const T* operator->() const { return value_.get(); }

 private:
  explicit Rc(std::shared_ptr<T> value) : value_(std::move(value)) {}

  std::shared_ptr<T> value_;
};

}  // namespace patina::aliases
