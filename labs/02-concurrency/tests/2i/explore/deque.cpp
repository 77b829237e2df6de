// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2i under the explorer: an owner and thieves at a deque of few items.
#include <testkit/catch.hpp>
#include <testkit/explore.hpp>

#include <patina/deque.hpp>
#include <patina/rt/cell.hpp>
#include <patina/rt/thread.hpp>

using namespace testkit;
using patina::Deque;
using patina::Steal;
using patina::rt::thread;

// Whoever gets it takes it, and it notices the second one.
struct Item {
  patina::rt::cell<int> taken{0};
  void take() {
    taken.set(taken.get() + 1);
    check(taken.get() == 1, "an item is given out once");
  }
};

// returns how many items it got
static int steal_all(Deque<Item>& deque) {
  for (int got = 0;;) {
    const Steal<Item> stolen = deque.steal();
    if (stolen.is_empty()) return got;
    if (stolen.is_success()) {
      stolen.item()->take();
      ++got;
    }
  }
}
static int pop_all(Deque<Item>& deque) {
  int got = 0;
  while (Item* const item = deque.pop()) {
    item->take();
    ++got;
  }
  return got;
}

TEST_CASE("2i.01 Either the owner or a thief gets the last item, never both", "[2i.01]") {
  step("let the owner pop and a thief steal, with two items there");
  explore::explore([] {
    Item items[2];
    Deque<Item> deque;
    for (Item& item : items) deque.push(&item);
    int stolen = 0;
    thread thief([&] { stolen = steal_all(deque); });
    int got = pop_all(deque);
    thief.join();
    got += pop_all(deque);
    check(got + stolen == 2, "no item is lost");
  });
  step("let both compete for one item, and then push another one, whoever has won");
  explore::explore({.executions_max = 1000}, [] {
    Item first, second;
    Deque<Item> deque(2);
    deque.push(&first);
    thread thief([&] { steal_all(deque); });
    if (Item* const item = deque.pop()) item->take();
    thief.join();
    deque.push(&second);
    check(deque.pop() == &second, "the next item that is pushed can be popped");
  });
  step("let two thieves steal once each, with two items there");
  explore::explore({.executions_max = 1000}, [] {
    Item items[2];
    Deque<Item> deque(2);
    for (Item& item : items) deque.push(&item);
    const auto steal = [&] {
      check(!deque.steal().is_empty(), "deque.ends", "a thief that loses says retry, not empty");
    };
    thread thief(steal);
    steal();
    thief.join();
  });
}

TEST_CASE("2i.02 A thief sees everything that the owner did before the push", "[2i.02]") {
  step("write an item, push it, and let a thief read it");
  explore::explore([] {
    struct Page {
      patina::rt::cell<int> words{0};
    } page;
    Deque<Page> deque;
    thread thief([&] {
      const Steal<Page> stolen = deque.steal();
      if (stolen.is_success()) check(stolen.item()->words.get() == 300, "the page was written");
    });
    page.words.set(300);
    deque.push(&page);
    thief.join();
  });
}

TEST_CASE("2i.03 A deque that grows while a thief steals loses no item", "[2i.03]") {
  step("push three items into room for one, while a thief steals");
  explore::explore([] {
    Item items[3];
    Deque<Item> deque(1);
    int stolen = 0;
    thread thief([&] { stolen = steal_all(deque); });
    for (Item& item : items) deque.push(&item);
    const int got = pop_all(deque);
    thief.join();
    check(got + stolen == 3, "no item is lost");
  });
}

TEST_CASE("2i.04 A thief gets the right item, even if the owner uses the item's place again",
          "[2i.04]") {
  step("pop and push again in room for two, while a thief steals");
  explore::explore([] {
    Item items[4];
    Deque<Item> deque(2);
    deque.push(&items[0]);
    int stolen = 0;
    thread thief([&] { stolen = steal_all(deque); });
    int got = 0;
    for (int i = 1; i < 4; ++i) {
      deque.push(&items[i]);
      if (i == 2) got += pop_all(deque);
    }
    got += pop_all(deque);
    thief.join();
    check(got + stolen == 4, "no item is lost");
  });
}
