// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/check.hpp>
#include <testkit/item_ledger.hpp>

#include <algorithm>
#include <string>

namespace testkit {
namespace {

std::string name_of(std::size_t item) { return "item " + std::to_string(item); }

}  // namespace

std::size_t ItemLedger::begin_put() {
  items_.emplace_back().put.began = now();
  return items_.size() - 1;
}

void ItemLedger::end_put(std::size_t item) { items_.at(item).put.ended = now(); }

void ItemLedger::cancel_put(std::size_t item) {
  items_.at(item).is_cancelled = true;
  check(items_[item].take.began == never, once_rule_, "an item that did not go in never comes out");
}

void ItemLedger::took(std::size_t item, int began) {
  if (item >= items_.size() || items_[item].is_cancelled)
    return check(false, once_rule_, "an item that did not go in never comes out");
  if (items_[item].take.began != never)
    return check(false, once_rule_, name_of(item) + " comes out only once");
  items_[item].take = {began, now()};
}

void ItemLedger::took_oldest(std::size_t item, int began) {
  took(item, began);
  if (item < items_.size()) items_[item].was_oldest = true;
}

void ItemLedger::answered_empty(int began) { empty_answers_.push_back({began, now()}); }

void ItemLedger::answered_not_empty(int began) { not_empty_answers_.push_back({began, now()}); }

std::size_t ItemLedger::length() const {
  return static_cast<std::size_t>(std::ranges::count_if(items_, [](const Item& item) {
    return item.put.ended != never && item.take.ended == never;
  }));
}

void ItemLedger::check_each_taken() const {
  for (std::size_t item = 0; item < items_.size(); ++item)
    if (items_[item].take.ended == never && !items_[item].is_cancelled)
      return check(false, once_rule_, name_of(item) + " comes out in the end, and is not lost");
}

void ItemLedger::check_order(const char* rule) const {
  for (std::size_t older = 0; older < items_.size(); ++older) {
    for (std::size_t newer = older + 1; newer < items_.size(); ++newer) {
      const bool is_older = items_[older].put.ended < items_[newer].put.began;
      const bool was_left = items_[newer].take.ended < items_[older].take.began;
      if (items_[newer].was_oldest && is_older && was_left)
        return check(false, rule, name_of(older) + " comes out before the newer " + name_of(newer));
    }
  }
}

void ItemLedger::check_answers(const char* rule) const {
  for (const Span& call : empty_answers_) {
    for (std::size_t item = 0; item < items_.size(); ++item)
      if (items_[item].put.ended < call.began && call.ended < items_[item].take.began)
        return check(false, rule, "no call answers \"empty\" while " + name_of(item) + " is there");
  }
  for (const Span& call : not_empty_answers_) {
    const auto may_be_there = [&](const Item& item) {
      return item.put.began < call.ended && call.began < item.take.ended;
    };
    check(std::ranges::any_of(items_, may_be_there), rule,
          "a call answers \"not empty\" only if an item was there at some moment of the call");
  }
}

}  // namespace testkit
