// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Gate: in an explored test, wait() holds a thread back until another thread calls open().
// Thread rule: as for explore().
#pragma once

#include <testkit/explore/atomic.hpp>
#include <testkit/explore/park.hpp>

#include <cstdint>

namespace testkit {

// A Gate uses only relaxed atomics. It adds no happens-before order, and so cannot hide a data race
// in the code under test.
class Gate {
 public:
  void wait() const {
    while (word_.load(patina::rt::memory_order_relaxed) == 0) patina::rt::park(word_, 0);
  }
  void open() {
    is_open_ = true;
    word_.store(1, patina::rt::memory_order_relaxed);
    patina::rt::unpark_all(word_);
  }
  bool is_open() const { return is_open_; }

 private:
  patina::rt::atomic<std::uint32_t> word_{0};
  bool is_open_ = false;
};

}  // namespace testkit
