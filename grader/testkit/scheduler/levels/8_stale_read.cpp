// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A stale read: with relaxed operations, a thread may see the flag set but still read old data.
#include "../level.hpp"

namespace testkit::scheduler {
namespace {

struct SaleSign {
  atomic<int> price = 9;
  atomic<bool> sale = false;
  plain<int> paid = 0;

  void thread_a() {
    price.store(5, relaxed);
    sale.store(true, relaxed);
  }
  void thread_b() {
    if (sale.load(relaxed)) {
      int seen = price.load(relaxed);
      paid = seen;
    }
  }

  void check_end() const { check(paid != 9, "nobody pays the full price in a sale"); }
  ValueLabels labels() const {
    return {label("price", price), label("sale", sale), label("paid", paid)};
  }
};

struct FixedSaleSign : SaleSign {
  void thread_a() {
    price.store(5, relaxed);
    sale.store(true, release);
  }
  void thread_b() {
    if (sale.load(acquire)) {
      int seen = price.load(relaxed);
      paid = seen;
    }
  }
};

const bool has_stale_read = add_level<SaleSign, FixedSaleSign>();

}  // namespace
}  // namespace testkit::scheduler
