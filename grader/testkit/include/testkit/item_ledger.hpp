// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Records when each item entered and left a concurrent queue, and then checks the queue's results.
//
// Interface. Items are numbered from 0:
//   ledger.now()                     a logical time that grows with each call; call it before each
//                                    operation, and pass the result as `began`
//   item = ledger.begin_put()        call it before a put
//   ledger.end_put(item)             call it after the put; if the put failed, cancel_put(item)
//   ledger.took(item, began)         an operation that began at this time has returned the item
//   ledger.took_oldest(item, began)  the same, and it must have been the oldest item
//   ledger.answered_empty(began), answered_not_empty(began)
//   ledger.check_each_taken(), check_order(rule), check_answers(rule)   after the last call
//
// check_order() and check_answers() compare times from different threads, so they are valid only
// with sequentially consistent memory. They fail only if no order of the overlapping calls explains
// the results.
// Thread rule: one thread at a time, as under the explorer.
#pragma once

#include <cstddef>
#include <limits>
#include <vector>

namespace testkit {

class ItemLedger {
 public:
  // `once_rule` is the id of the rule to report if an item does not come out exactly once.
  explicit ItemLedger(const char* once_rule) : once_rule_(once_rule) {}

  int now() { return ++time_; }
  std::size_t begin_put();
  void end_put(std::size_t item);
  void cancel_put(std::size_t item);
  void took(std::size_t item, int began);
  void took_oldest(std::size_t item, int began);
  void answered_empty(int began);
  void answered_not_empty(int began);

  std::size_t length() const;  // the number of items that were put and are not taken yet

  void check_each_taken() const;
  void check_order(const char* rule) const;
  void check_answers(const char* rule) const;

 private:
  static constexpr int never = std::numeric_limits<int>::max();
  struct Span {
    int began = never;
    int ended = never;
  };
  struct Item {
    Span put;
    Span take;
    bool was_oldest = false;
    bool is_cancelled = false;
  };

  const char* once_rule_;
  int time_ = 0;
  std::vector<Item> items_;
  std::vector<Span> empty_answers_;
  std::vector<Span> not_empty_answers_;
};

}  // namespace testkit
