// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The lesson: the order of two threads decides what a customer pays.
#include "../level.hpp"

namespace testkit::scheduler {
namespace {

struct FlashSale {
  atomic<int> price = 9;
  atomic<int> paid = 0;

  void thread_a() {
    price = 5;  // the sale begins
    price = 9;  // the sale ends
  }
  void thread_b() {
    int seen = price;
    paid = seen;
  }

  void check_end() const { check(paid == 9, "the customer pays the full price"); }
  ValueLabels labels() const { return {label("price", price), label("paid", paid)}; }
};

const bool has_lesson = add_level<FlashSale>();

}  // namespace
}  // namespace testkit::scheduler
