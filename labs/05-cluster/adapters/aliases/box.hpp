// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The part of Box (task 1a) that the server uses, implemented with std::unique_ptr.
#pragma once

#include <patina/send.hpp>

#include <memory>
#include <utility>

namespace patina::aliases {

template <class T>
class Box {
 public:
  template <class... Arguments>
  static Box make(Arguments&&... arguments) {
    return Box(std::make_unique<T>(std::forward<Arguments>(arguments)...));
  }
  const T* operator->() const { return value_.get(); }

 private:
  explicit Box(std::unique_ptr<T> value) : value_(std::move(value)) {}

  std::unique_ptr<T> value_;

  PATINA_UNSAFE_SEND(Box, Send<T>);
};

}  // namespace patina::aliases
