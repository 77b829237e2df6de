// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4g: random sequences on a WaitQueue. A place is one waiter in the line (queue) for a key. Places
// enter a line, wait, are woken by call(), and leave at any point.
#include <patina/executor.hpp>
#include <patina/mvcc/wait_queue.hpp>
#include <testkit/catch.hpp>
#include <testkit/mvcc/print.hpp>
#include <testkit/reach.hpp>
#include <testkit/sequences.hpp>

#include <array>
#include <list>
#include <optional>
#include <string>

using namespace testkit;
using namespace patina::mvcc;

namespace {

const Reach lines_reach("4g lines", {"enter", "call", "turn", "drop a turn", "leave"},
                        // These operations need a place in the line.
                        {{"turn", "empty line"},
                         {"drop a turn", "empty line"},
                         {"leave", "empty line"}});

// The model of two lines. A transaction may have several places in a line. The tasks do not run
// after every operation, so wakeups can pile up.
struct LinesModel {
  enum class Kept { no_call, perhaps_a_call, a_call };
  struct Place {
    WaitPlace place;
    std::size_t number;
    Timestamp transaction;
    std::optional<patina::JoinHandle<void>> turn{};
    bool is_woken = false;  // its turn() will finish when the executor next runs
    Kept kept = Kept::no_call;
  };
  using Line = std::list<Place>;

  patina::VirtualTime time;
  patina::Executor executor{time};
  WaitQueue queue;
  const std::array<std::string, 2> keys = {"a", "ab"};
  std::array<Line, 2> lines;
  std::size_t entered = 0;

  static Kinds kinds_of(const Line& line) {
    const Place* const first = line.empty() ? nullptr : &line.front();
    return {{"empty line", first == nullptr},
            {"several places", line.size() > 1},
            {"two places of one transaction",
             line.size() > 1 && first->transaction == line.back().transaction},
            {"the first is busy", first != nullptr && !first->turn},
            {"the first waits", first != nullptr && first->turn && !first->is_woken},
            {"the first is woken", first != nullptr && first->is_woken},
            {"the first has a kept call", first != nullptr && first->kept == Kept::a_call},
            {"a later one waits", line.size() > 1 && line.back().turn}};
  }

  struct Counted {
    const Line& line;
    Kinds kinds() const { return kinds_of(line); }
  };

  // Models call(), which wakes the first place in the line. If that place is not waiting in turn()
  // now, the wakeup is kept for its next turn(). If the place is already woken, a second wakeup may
  // count either for this turn() or for the next.
  static void call_first(Line& line) {
    if (line.empty()) return;
    Place& first = line.front();
    if (first.turn && first.is_woken) first.kept = Kept::perhaps_a_call;
    if (first.turn) first.is_woken = true;
    if (!first.turn) first.kept = Kept::a_call;
  }

  static Line::iterator draw_place(Line& line, Dice& dice) {
    const std::size_t index = dice.one_in(2) ? dice.below(line.size()) : 0;
    return std::next(line.begin(), static_cast<std::ptrdiff_t>(index));
  }

  void enter(Dice& dice) {
    const std::size_t key = dice.below(2);
    const Timestamp transaction{10 * (1 + dice.below(3))};
    if (lines[key].size() == 70) return;
    step(numbered("place ", ++entered) + " enters the line for " + keys[key] +
         ", for transaction " + to_string(transaction));
    lines_reach.count("enter", Counted{lines[key]});
    lines[key].push_back({queue.enter(keys[key], transaction), entered, transaction});
  }

  void call(Dice& dice) {
    const std::size_t key = dice.below(2);
    step("call(" + keys[key] + ")");
    lines_reach.count("call", Counted{lines[key]});
    queue.call(keys[key]);
    call_first(lines[key]);
  }

  void ask_for_turn(Dice& dice) {
    Line& line = lines[dice.below(2)];
    if (line.empty()) return;
    Place& place = *draw_place(line, dice);
    if (place.turn) return;
    step(numbered("place ", place.number) + " asks for its turn, and the tasks run");
    lines_reach.count("turn", Counted{line});
    place.turn.emplace(executor.spawn(place.place.turn()));
    executor.run_until_stalled();
    place.is_woken = place.kept == Kept::a_call ||
                     (place.kept == Kept::perhaps_a_call && place.turn->is_finished());
    place.kept = Kept::no_call;
    check_turns();
  }

  // The contract lets a wakeup be lost if the turn() that it woke is dropped before it ends.
  void drop_turn(Dice& dice) {
    Line& line = lines[dice.below(2)];
    if (line.empty()) return;
    Place& place = *draw_place(line, dice);
    if (!place.turn) return;
    step(numbered("the turn() of place ", place.number) + " is dropped, and the tasks run");
    lines_reach.count("drop a turn", Counted{line});
    place.turn.reset();
    if (std::exchange(place.is_woken, false)) place.kept = Kept::perhaps_a_call;
    check_turns();
  }

  // When a place leaves the line, from any position, the places after it move up. A place that
  // becomes first in this way is woken.
  void leave(Dice& dice) {
    Line& line = lines[dice.below(2)];
    if (line.empty()) return;
    const auto place = draw_place(line, dice);
    step(numbered("place ", place->number) + " leaves its line");
    lines_reach.count("leave", Counted{line});
    const bool was_first = place == line.begin();
    line.erase(place);
    if (was_first) call_first(line);
  }

  void run_tasks(Dice&) {
    step("the tasks run");
    check_turns();
  }

  void check_turns() {
    executor.run_until_stalled();
    for (Line& line : lines) {
      for (Place& place : line) {
        if (!place.turn) continue;
        if (place.turn->is_finished() != place.is_woken)
          broke_rule(numbered("place ", place.number) +
                     (place.is_woken ? " is first and was called, but its turn() goes on waiting"
                                     : " gets a turn, but was not called since its last one"));
        if (std::exchange(place.is_woken, false)) place.turn.reset();
      }
    }
  }

  // The contract: the places in a key's line reach its front in the order in which they entered.
  void compare() const {
    REQUIRE(queue.is_empty() == (lines[0].empty() && lines[1].empty()));
    for (std::size_t key = 0; key < 2; ++key) {
      const Line& line = lines[key];
      if (line.empty()) continue;
      REQUIRE(queue.first(keys[key]) == line.front().transaction);
      check(line.front().place.is_first(), "the oldest place of a line is first");
      check(line.size() == 1 || !line.back().place.is_first(), "no later place is first");
    }
  }
};

}  // namespace

TEST_CASE("4g.33 In any sequence of calls, a place gets a turn if it is first and was called",
          "[4g.33]") {
  using M = LinesModel;
  check_sequences<M>(
      {&M::enter, &M::call, &M::ask_for_turn, &M::drop_turn, &M::leave, &M::run_tasks}, 10'000);
}
