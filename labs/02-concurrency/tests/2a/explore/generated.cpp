// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2a under the explorer: random sequences of calls in three threads.
#include <testkit/catch.hpp>
#include <testkit/explore.hpp>
#include <testkit/sequences.hpp>

#include <patina/arc.hpp>
#include <patina/rt/cell.hpp>
#include <patina/rt/thread.hpp>

using namespace testkit;

struct Page {
  patina::rt::cell<int> text{0};
  Page() = default;
  Page(const Page& other) : text(other.text.get()) {}
  ~Page() { text.set(-1); }
};

static void use_page(std::optional<patina::Arc<Page>> own, Dice dice) {
  for (patina::ArcWeak<Page> weak; own && !dice.one_in(5);) {
    check((*own)->text.get() >= 0, "arc.shared-life", "an owner finds its value alive");
    const auto way = dice.next() % 6;
    if (way == 0)
      check(own->downgrade().upgrade().has_value(), "arc.weak-watches",
            "a value with an owner upgrades");
    if (Page* const page = way == 1 ? own->get_mut() : nullptr) page->text.set(1);
    if (way == 2) own->make_mut().text.set(2);
    if (way == 2) check(own->get_mut() != nullptr, "make_mut leaves a sole owner");
    if (way == 2) return check(std::move(*own).try_unwrap().has_value(), "a sole owner unwraps");
    if (way == 3 && std::move(*own).try_unwrap()) return;
    if (way == 4) weak = std::exchange(own, std::nullopt)->clone().downgrade();
    if (way == 4) own = patina::ArcWeak<Page>(weak).upgrade();
    if (way == 5) weak = {};
  }
}

TEST_CASE("2a.31 In any sequence of calls, no owner writes while another reads", "[2a.31]") {
  step("clone, downgrade, upgrade, write and unwrap in three threads");
  for (std::uint64_t i = 0; i < 200; ++i) {
    const auto body = [drawn = Dice(seed()).next() + 3 * i] {
      auto page = patina::Arc<Page>::make();
      patina::rt::thread one(use_page, page, Dice(drawn)), two(use_page, page, Dice(drawn + 1));
      use_page(std::move(page), Dice(drawn + 2));
      one.join();
      two.join();
    };
    if (explore::explore({.plan = explore::Plan::random, .executions_max = 16}, body).has_failed())
      return;
  }
}
