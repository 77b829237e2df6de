// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Checks how the work of an operation grows with the size of its structure, without a clock.
//
// Interface:
//   check_work([](Meter& meter) {
//     Arena<int> arena;
//     meter.each("insert", [&](int i) { arena.insert(i); });   calls it meter.size() times
//     meter.all("for_each", [&] { arena.for_each(...); });     one call for that many items
//   });
//
// The scenario runs twice, with the sizes n and 10 * n. The work per item may be up to three times
// as high in the larger run, so amortised O(1) and O(log n) pass, and O(n) fails. Work is measured
// in two ways: as the basic blocks executed in std::string and in code that the test's file
// includes, and as the bytes passed to memmove, memcpy, memset and memcmp. The grader instruments
// each test file that includes this header directly.
// Thread rule: only the work of the calling thread counts.
#pragma once

#include <cstdint>
#include <functional>
#include <source_location>
#include <vector>

namespace testkit {

class Meter {
 public:
  struct Reading {
    const char* operation;
    std::source_location where;
    std::uint64_t blocks;  // for one item
    std::uint64_t bytes;
  };

  explicit Meter(int size) : size_(size) {}
  // Compares each operation, as soon as it has been measured, with the same operation of `smaller`.
  Meter(int size, const Meter& smaller) : size_(size), smaller_(&smaller) {}

  int size() const { return size_; }
  void each(const char* operation, const std::function<void(int)>& call,
            std::source_location where = std::source_location::current());
  void all(const char* operation, const std::function<void()>& call,
           std::source_location where = std::source_location::current());
  const std::vector<Reading>& readings() const { return readings_; }

 private:
  void compare_last_reading();

  int size_;
  const Meter* smaller_ = nullptr;  // null if there is nothing to compare with
  std::vector<Reading> readings_;
};

void check_work(const std::function<void(Meter&)>& scenario, int size = 200,
                std::source_location where = std::source_location::current());

// Runs `call`. When `call` reaches basic block number `block` (the first one it executes is 1), it
// is paused there while `interrupt` runs.
void interrupt_at_block(std::uint64_t block, const std::function<void()>& call,
                        const std::function<void()>& interrupt);

}  // namespace testkit
