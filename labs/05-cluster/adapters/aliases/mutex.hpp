// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The part of Mutex (task 2b) that the server uses, implemented with std::mutex, without poisoning.
#pragma once

#include <patina/send.hpp>

#include <mutex>

namespace patina::aliases {

template <class T>
class Mutex {
 public:
  template <class F>
  auto with(F use) const {
    const std::lock_guard lock(mutex_);
    return use(value_);
  }

 private:
  mutable std::mutex mutex_;
  mutable T value_;

  PATINA_UNSAFE_SEND(Mutex, Send<T>);
  PATINA_UNSAFE_SYNC(Mutex, Send<T>);
};

}  // namespace patina::aliases
