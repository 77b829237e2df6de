// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2i: random sequences of pushes, pops and steals in one thread, compared with a std::deque.
#include <testkit/catch.hpp>
#include <testkit/reach.hpp>
#include <testkit/sequences.hpp>

#include <patina/deque.hpp>

#include <bit>

using namespace testkit;

namespace {

const Reach reach("2i Deque", {"push", "pop", "steal"});

class Model {
 public:
  explicit Model(Dice& dice) : first_capacity_(std::size_t{1} << dice.below(8)) {
    step(numbered("make a deque with room for ", first_capacity_));
    deque_ = std::make_unique<patina::Deque<int>>(first_capacity_);
  }

  // The same address may be in the deque several times.
  void push(Dice& dice) {
    reach.count("push", *this);
    if (!dice.one_in(10)) last_item_ = (last_item_ + 1) % items_.size();
    step(numbered("push item ", last_item_));
    deque_->push(&items_[last_item_]);
    expected_.push_back(last_item_);
    length_max_ = std::max(length_max_, expected_.size());
  }
  void pop(Dice&) {
    reach.count("pop", *this);
    step("pop");
    const std::string popped = name_of(deque_->pop());
    const std::string newest = expected_.empty() ? "nothing" : numbered("item ", expected_.back());
    REQUIRE(popped == newest);
    if (!expected_.empty()) expected_.pop_back();
  }
  void steal(Dice&) {
    reach.count("steal", *this);
    step("steal");
    const patina::Steal<int> answer = deque_->steal();
    check(!answer.is_retry(), "steal answers \"retry\" only if another thread was faster");
    const std::string stolen = name_of(answer.is_success() ? answer.item() : nullptr);
    const std::string oldest = expected_.empty() ? "nothing" : numbered("item ", expected_.front());
    REQUIRE(stolen == oldest);
    check(answer.is_empty() == expected_.empty(), "a steal from an empty deque answers \"empty\"");
    if (expected_.empty()) return;
    expected_.pop_front();
    ++steals_;
  }
  void compare() const {}

  // These kinds of state assume a ring buffer that doubles its capacity when it is full.
  Kinds kinds() const {
    const std::size_t capacity = std::max(first_capacity_, std::bit_ceil(length_max_));
    const bool wraps = steals_ % capacity + expected_.size() > capacity;
    return {{"empty", expected_.empty()},
            {"one item", expected_.size() == 1},
            {"full", expected_.size() == capacity},
            {"the items wrap around the ring", wraps},
            {"full, and the items wrap around", wraps && expected_.size() == capacity},
            {"has grown twice", capacity >= 4 * first_capacity_},
            {"has grown, and is empty again", capacity > first_capacity_ && expected_.empty()}};
  }

 private:
  std::string name_of(const int* item) const {
    if (item == nullptr) return "nothing";
    if (std::less<>()(item, items_.data()) || std::less<>()(&items_.back(), item))
      return "a wild pointer";
    return numbered("item ", static_cast<std::size_t>(item - items_.data()));
  }

  std::size_t first_capacity_;
  std::unique_ptr<patina::Deque<int>> deque_;
  std::vector<int> items_ = std::vector<int>(1001);
  std::deque<std::size_t> expected_;
  std::size_t last_item_ = 0;
  std::size_t length_max_ = 0;
  std::size_t steals_ = 0;
};

}  // namespace

TEST_CASE("2i.17 With any capacity and after any calls, pop gives the newest and steal the oldest",
          "[2i.17]") {
  check_sequences<Model>({&Model::push, &Model::pop, &Model::steal}, 15'000, Shrink::numbers);
  if (broken_rules() > 0) return;
  step("push 70,000 items, steal half of them, and pop the others");
  std::vector<int> items(70'000);
  patina::Deque<int> deque(1);
  for (int& item : items) deque.push(&item);
  std::size_t wrong_items = 0;
  for (std::size_t i = 0; i < items.size() / 2; ++i) {
    const patina::Steal<int> stolen = deque.steal();
    wrong_items += stolen.is_success() && stolen.item() == &items[i] ? 0 : 1;
  }
  for (std::size_t i = items.size(); i-- > items.size() / 2;)
    wrong_items += deque.pop() == &items[i] ? 0 : 1;
  CHECK(wrong_items == 0);
}
