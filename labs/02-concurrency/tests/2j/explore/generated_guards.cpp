// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2j under the explorer: threads make random calls on one epoch-based collector.
#include <testkit/catch.hpp>
#include <testkit/drawn_programs.hpp>

#include <patina/epoch.hpp>
#include <patina/rt/cell.hpp>

using namespace testkit;

namespace {

namespace rt = patina::rt;

const Reach reach("2j guards", {"read", "replace", "flush", "repin", "drop and pin", "nest"});

struct Page {
  rt::cell<int> text{0};
};

struct Shared {
  rt::atomic<Page*> current{new Page};
  int garbage = 0;  // pages whose deletion is deferred and has not run yet
  int readers = 0;  // threads that keep a pointer
  patina::Collector collector{};
};

// Makes the random calls of one thread. The explorer reports a page that is freed too early, twice
// or never.
struct User {
  Shared& shared;
  Dice dice;
  std::size_t length;
  Page* page = nullptr;  // the page that was loaded under the current guard, or null

  Kinds kinds() const {
    return {{"keeps no page", page == nullptr},
            {"keeps a page", page != nullptr},
            {"another thread keeps a page", shared.readers > (page == nullptr ? 0 : 1)},
            {"garbage waits", shared.garbage > 0}};
  }

  void run() {
    while (length > 0) {
      auto guard = shared.collector.pin();
      while (length > 0 && call_one(guard)) continue;
      let_go();
    }
  }

  // Makes one random call. Returns false if the caller must now drop the guard.
  bool call_one(patina::Collector::Guard& guard) {
    constexpr std::string_view names[] = {"read",  "read",  "replace",      "replace", "flush",
                                          "flush", "repin", "drop and pin", "nest"};
    const std::string_view name = names[dice.next() % std::size(names)];
    --length;
    begin_operation(reach, name, *this);
    if (name == "read" && page == nullptr) {
      ++shared.readers;
      page = shared.current.load(rt::memory_order_acquire);
    } else if (name == "replace") {
      Page* const old = shared.current.exchange(new Page, rt::memory_order_acq_rel);
      ++shared.garbage;
      guard.defer([old, garbage = &shared.garbage] {
        --*garbage;
        old->text.set(-1);
        delete old;
      });
    } else if (name == "flush") {
      guard.flush();
    } else if (name == "repin") {
      let_go();
      guard.repin();
    } else if (name == "nest") {
      shared.collector.pin().flush();
    }
    return name != "drop and pin";
  }

  void let_go() {
    if (page == nullptr) return;
    check(std::exchange(page, nullptr)->text.get() == 0, "a page lives as long as its guard");
    --shared.readers;
  }
};

void play(Dice dice, std::size_t length) {
  Shared shared;
  for (auto flushes = dice.next() % 3; flushes > 0; --flushes) shared.collector.pin().flush();
  std::vector<User> users;
  for (auto left = 2 + dice.next() % 2; left > 0; --left)
    users.push_back({shared, Dice(dice.next()), length});
  run_together(users);
  delete shared.current.load();
}

}  // namespace

TEST_CASE("2j.21 A guard keeps its page alive while threads replace, repin and flush at random",
          "[2j.21]") {
  explore_programs({.count = 400, .length_max = 7}, play);
}
