// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests the view of a schedule (view/view.hpp): the state and the next moves that a player sees.
#include "../view/view.hpp"

#include "../exploration.hpp"
#include "../hooks.hpp"
#include "litmus.hpp"

using namespace litmus;

namespace {

using Body = void (*)();
using Words = std::vector<std::string>;

explore::StepSubject subject_of(Body& body, bool is_weak, bool is_unfair = false) {
  const auto run = [](void* held) { (*static_cast<Body*>(held))(), explore::end_thread(); };
  return {{run, &body, {}}, is_weak, is_unfair};
}

explore::StepView view_after(Body body, const std::string& moves, bool is_weak = false) {
  const explore::Hooked hooked;
  explore::begin_exploration({});
  return explore::view_of(subject_of(body, is_weak), explore::moves_in(moves).value());
}

// Describes each offered move as text, such as "b1 load 0 old".
Words offers_of(const explore::StepView& view) {
  Words offers;
  for (const auto& [move, events] : view.offers) {
    std::string text = explore::text_of({move});
    for (const std::string& part : {events[0].name, events[0].value, events[0].note})
      if (!part.empty()) text += " " + part;
    offers.push_back(text);
  }
  return offers;
}

constexpr unsigned line_of_load = __LINE__ + 4;
void lose_an_update() {
  Atomic likes(0);
  const auto add = [&] {
    const int before = likes.load();
    likes.store(before + 1);
  };
  threads(add, add);
  testkit::check(likes.load() == 2, "both count");
}

void publish_relaxed() {
  Atomic data(0), flag(0);
  threads([&] { data.store(1, relaxed), flag.store(1, relaxed); },
          [&] { testkit::check(flag.load(relaxed) <= data.load(relaxed), "the data is there"); });
}

void lock_in_two_orders() {
  rt::mutex a, b;
  threads([&] { const std::lock_guard first(a), second(b); },
          [&] { const std::lock_guard first(b), second(a); });
}

void wait_without_loop() {
  rt::mutex mutex;
  rt::condition_variable changed;
  bool is_set = false;
  const auto wait = [&] {
    std::unique_lock lock(mutex);
    if (!is_set) changed.wait(lock);
    testkit::check(is_set, "it is set");
  };
  threads(wait, [&] {
    const std::lock_guard lock(mutex);
    is_set = true;
    changed.notify_one();
  });
}

void race_on_a_cell() {
  rt::cell<int> pages(0);
  Atomic flag(0);
  threads([&] { pages.set(1), flag.store(1, relaxed); },
          [&] { flag.load(relaxed) == 1 ? pages.set(2) : void(); });
}

void spin_for_nobody() {
  Atomic flag(0);
  while (flag.load() == 0) rt::spin_hint();
}

TEST_CASE("A view has each thread's line, the values, the moves, and what has happened") {
  const explore::StepView view = view_after(lose_an_update, "bb");
  CHECK(view.end.empty());
  CHECK(view.threads[1].state == "done");
  CHECK(view.threads[2].stack.at(0).ends_with("view_test.cpp:" + std::to_string(line_of_load)));
  CHECK(view.values.at(0).value == "1");
  CHECK(offers_of(view) == Words{"a join", "c load 1"});
  CHECK(view.past.at(1).at(0).name == "store");
  CHECK(view_after(lose_an_update, "bcbcaa").text == "expected: both count");
  CHECK(view_after(lose_an_update, "bbccaa").end == "passed");
}

TEST_CASE("A view stops before the first move that is not possible") {
  for (const std::string moves : {"bca", "bcp", "bcb1", "bcb0.1c"}) {
    const explore::StepView view = view_after(lose_an_update, moves);
    CHECK(explore::json_of(view) == explore::json_of(view_after(lose_an_update, "bc")));
  }
  CHECK(view_after(lose_an_update, "bcbcaaaaa").played == 6);
}

TEST_CASE("An old value, a wake-up for no reason, a timeout and a failed exchange are moves") {
  CHECK(offers_of(view_after(publish_relaxed, "bbc", true)) ==
        Words{"a join", "c load 1", "c1 load 0 old"});
  CHECK(offers_of(view_after(wait_without_loop, "bb")) ==
        Words{"b wake up for no reason", "c lock"});
  const Body wait_a_second = [] {
    rt::atomic<std::uint32_t> word(0);
    rt::park_until(word, 0, rt::clock::now() + std::chrono::seconds(1));
  };
  CHECK(offers_of(view_after(wait_a_second, "a")) == Words{"a time out"});
  const Body exchange = [] {
    int expected = 0;
    Atomic(0).compare_exchange_weak(expected, 1);
  };
  CHECK(offers_of(view_after(exchange, "")) ==
        Words{"a compare_exchange 0 -> 1", "a1 compare_exchange 0, not exchanged for no reason"});
}

TEST_CASE("A view says who waits for what, and which accesses race") {
  const explore::StepView stuck = view_after(lock_in_two_orders, "bc");
  CHECK(stuck.end == "deadlock");
  CHECK(stuck.threads[1].object == "mutex 2");
  CHECK(stuck.values[1].threads == std::vector{2});
  const explore::StepView raced = view_after(race_on_a_cell, "bc");
  REQUIRE(raced.culprits.size() == 2);
  CHECK(raced.culprits[0].thread == 1);
  CHECK(raced.culprits[1].thread == 2);
}

TEST_CASE("The shrunk trail of a failure becomes moves that fail in the same way") {
  for (Body body : {lose_an_update, publish_relaxed, lock_in_two_orders, wait_without_loop,
                    race_on_a_cell, spin_for_nobody}) {
    const Result found = explore::explore(quiet(), body);
    const explore::Finding finding = explore::finding_of(found.choices).value();
    const explore::StepSubject subject = subject_of(body, finding.is_weak, finding.is_unfair);
    const explore::Hooked hooked;
    const explore::FollowedTrail followed = explore::moves_of_trail(subject, finding.trail);
    CHECK(followed.fails);
    const explore::StepView view = explore::view_of(subject, followed.moves);
    CHECK(view.played == followed.moves.size());
    CHECK(view.end == explore::name_of(found.failure.kind));
  }
}

TEST_CASE("Moves are read as they are written, and nothing else is") {
  for (const char* text : {"", "a", "abp", "a1b0.1c12"})
    CHECK(explore::text_of(explore::moves_in(text).value()) == text);
  for (const char* text : {"1", "q", "A", "a.1", "a1.", "a-1", "a256", "a b"})
    CHECK_FALSE(explore::moves_in(text).has_value());
}

}  // namespace

TEST_CASE("The choices of a failure can be read again, even if its schedule is empty") {
  for (const std::string text : {"sequential;;", "weak;; 0 1", "weak; 0x1 1x2; 1"})
    CHECK(explore::choices_of(explore::finding_of(text).value()) == text);
}
