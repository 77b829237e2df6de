// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The part of Arc (task 2a) that the server uses, implemented with std::shared_ptr.
#pragma once

#include <patina/send.hpp>

#include <memory>
#include <utility>

namespace patina::aliases {

template <class T>
class Arc {
 public:
  template <class... Arguments>
  static Arc make(Arguments&&... arguments) {
    return Arc(std::make_shared<T>(std::forward<Arguments>(arguments)...));
  }
  const T* operator->() const { return value_.get(); }

 private:
  explicit Arc(std::shared_ptr<T> value) : value_(std::move(value)) {}

  std::shared_ptr<T> value_;

  PATINA_UNSAFE_SEND(Arc, (Send<T> && Sync<T>));
};

}  // namespace patina::aliases
