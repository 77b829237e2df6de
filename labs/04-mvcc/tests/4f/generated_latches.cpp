// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4f: random sequences of tasks that ask for latches, wait, and are dropped at any point.
#include <testkit/catch.hpp>
#include <testkit/mvcc/latch_world.hpp>
#include <testkit/reach.hpp>
#include <testkit/sequences.hpp>

#include <bit>

using namespace testkit;
using patina::mvcc::Latched;

// A task that calls acquire() when it is made, and may be polled much later.
struct Asker {
  std::optional<Latched> held;
  patina::Waker waker;  // from the task's last poll
  bool is_polled = false;
  patina::Task<Latched> acquiring;
  std::optional<patina::JoinHandle<void>> handle;

  explicit Asker(patina::Task<Latched> task) : acquiring(std::move(task)) {}

  patina::Poll<Latched> poll(patina::Context& context) {
    is_polled = true;
    waker = context.waker().clone();
    return acquiring.poll(context);
  }
  static patina::Task<> hold(Asker& asker) { asker.held.emplace(co_await asker); }
};

static const Reach reach("4f latches",
                         {"acquire", "acquire and poll later", "release", "drop a waiting task",
                          "drop before the first poll", "wake spuriously"},
                         // These operations need a task that has requested keys.
                         {{"release", "no task"},
                          {"drop a waiting task", "no task"},
                          {"wake spuriously", "no task"}});

struct LatchModel : LatchWorld {
  struct Known {
    std::size_t number;
    unsigned keys;  // a bit for each of `names`
    std::unique_ptr<Asker> task;
  };
  const Holder::Keys names = {"", "k", std::string("k\0", 2), std::string(70, 'x') + "1",
                              std::string(70, 'x') + "2"};
  std::vector<Known> tasks;  // in the order of their first polls
  std::optional<Known> unspawned;
  std::size_t started = 0;
  bool has_run = true;  // the executor has run since the last change

  Kinds kinds() const {
    unsigned held = 0;
    std::size_t waiting = 0;
    bool waits_for_several = false;
    bool is_woken = false;
    bool is_unpolled = unspawned.has_value();
    for (const auto& [number, keys, task] : tasks)
      if (task->held) held |= keys;
    for (const auto& [number, keys, task] : tasks) {
      is_unpolled |= !task->is_polled;
      if (task->held || !task->is_polled) continue;
      waits_for_several |= !std::has_single_bit(keys);
      is_woken |= waiting == 0 && (held & keys) == 0;
      ++waiting;
    }
    return {{"no task", tasks.empty()},
            {"a key is held", held != 0},
            {"a task waits", waiting > 0},
            {"a task waits for several keys", waits_for_several},
            {"several tasks wait", waiting > 1},
            {"a task has its turn, and has not run", is_woken},
            {"a task was never polled", is_unpolled}};
  }

  Known draw_task(Dice& dice, const char* verb) {
    std::string text = numbered("task ", started) + verb + " the keys {";
    Holder::Keys keys;
    unsigned bits = 0;
    for (std::size_t left = dice.size(dice.one_in(8) ? 20 : 3); left > 0; --left) {
      const std::size_t key = dice.below(names.size());
      keys.push_back(names[key]);
      bits |= 1U << key;
      text += numbered(" ", key);
    }
    // A task with all five keys already conflicts with every other task that has a key. So it can
    // take 70 more keys: even if their hashes collide with other keys, no new conflict arises.
    const bool is_wide = bits == 31;
    for (std::size_t i = 0; is_wide && i < 70; ++i) keys.push_back(numbered("a", i));
    step(text + (is_wide ? " }, and 70 others" : " }"));
    return {started++, bits, std::make_unique<Asker>(latches.acquire(std::move(keys)))};
  }

  // Usually runs the executor. Sometimes it does not, so that a newly spawned task is still queued
  // when the next operation wakes an older task, and is polled before that older task.
  void run_mostly(Dice& dice) {
    has_run = !dice.one_in(3);
    if (!has_run) return;
    step("run the tasks");
    executor.run_until_stalled();
  }

  void spawn(Known known, Dice& dice) {
    known.task->handle.emplace(executor.spawn(Asker::hold(*known.task)));
    tasks.push_back(std::move(known));
    run_mostly(dice);
  }

  void acquire(Dice& dice) {
    if (tasks.size() >= 80) return;
    reach.count("acquire", *this);
    spawn(draw_task(dice, " is spawned, and asks for"), dice);
  }

  // Calls acquire() for a task, and spawns or drops the task in a later operation. Tasks must get a
  // key in the order of their first polls, not in the order of their calls of acquire().
  void ask_later(Dice& dice) {
    if (!unspawned) {
      unspawned = draw_task(dice, ", which is not spawned yet, calls acquire() with");
      return;
    }
    const bool is_dropped = dice.one_in(3);
    step(numbered(is_dropped ? "drop task " : "spawn task ", unspawned->number));
    reach.count(is_dropped ? "drop before the first poll" : "acquire and poll later", *this);
    Known known = *std::exchange(unspawned, std::nullopt);
    if (!is_dropped) spawn(std::move(known), dice);
  }

  void drop(Dice& dice) {
    for (std::size_t left = 1 + dice.below(2); left > 0 && !tasks.empty(); --left) {
      const std::size_t at = dice.one_in(2) ? 0 : dice.below(tasks.size());
      const Asker& task = *tasks[at].task;
      step(numbered("drop task ", tasks[at].number));
      const char* const unfinished =
          task.is_polled ? "drop a waiting task" : "drop before the first poll";
      reach.count(task.held ? "release" : unfinished, *this);
      tasks.erase(tasks.begin() + static_cast<std::ptrdiff_t>(at));
    }
    run_mostly(dice);
  }

  void wake(Dice& dice) {
    if (tasks.empty()) return;
    const auto& [number, keys, task] = tasks[dice.below(tasks.size())];
    if (task->held || !task->is_polled) return;
    reach.count("wake spuriously", *this);
    if (dice.one_in(2)) {
      step(numbered("poll the acquire() of task ", number) + " with a new Waker from now on");
      task->handle.reset();
      task->handle.emplace(executor.spawn(Asker::hold(*task)));
    } else {
      step(numbered("wake task ", number) + " for no reason");
      task->waker.wake();
    }
    run_mostly(dice);
  }

  void compare() const {
    if (!has_run) return;
    unsigned held = 0;
    unsigned asked_alone = 0;
    std::array<bool, 32> is_awaited{};  // indexed by the bit mask of a waiting task's keys
    for (const auto& [number, keys, task] : tasks) {
      if (task->held) {
        check((held & keys) == 0, "no two tasks hold the same key");
        check((asked_alone & keys) == 0 && !is_awaited[keys], "store.first-come",
              "no task gets a key before one that asked for it earlier");
        held |= keys;
      } else {
        is_awaited[keys] = true;
        if (std::has_single_bit(keys)) asked_alone |= keys;
      }
    }
    for (std::size_t pass = 0; pass < names.size(); ++pass)
      for (unsigned keys = 0; keys < 32; ++keys)
        if ((held & keys) != 0 && std::exchange(is_awaited[keys], false)) held |= keys;
    check(is_awaited == std::array<bool, 32>{},
          "a task waits only for a holder, or for a task that itself waits for one");
  }
};

TEST_CASE("4f.29 In any sequence, a key has one holder, and no task waits in vain", "[4f.29]") {
  using M = LatchModel;
  check_sequences<M>({&M::acquire, &M::drop, &M::drop, &M::ask_later, &M::wake}, 4000);
}
