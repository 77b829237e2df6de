// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2k under the explorer: threads wait for an async lock or channel, and cancel their waits, at
// random. A lost wakeup shows as a deadlock. The explorer also detects if a waiter's entry in the
// wait queue is used after its future was destroyed.
#include <testkit/catch.hpp>
#include <testkit/drawn_programs.hpp>
#include <testkit/item_ledger.hpp>
#include <testkit/polled_task.hpp>

#include <patina/async_channel.hpp>
#include <patina/async_mutex.hpp>
#include <patina/multi_executor.hpp>

using namespace testkit;

namespace {

using patina::MultiExecutor;

const Reach lock_reach("2k lock in threads", {"lock", "poll and drop", "try_lock"});

struct Locked {
  patina::AsyncMutex<int> mutex;
  int guards = 0;
  int callers = 0;
};

struct Locker {
  Locked& shared;
  Dice dice;
  std::size_t length;

  Kinds kinds() const {
    return {{"free", shared.callers == 0},
            {"a guard has it", shared.guards > 0},
            {"several others want it", shared.callers > 1}};
  }

  void run() {
    constexpr std::string_view names[] = {"lock", "lock", "poll and drop", "try_lock"};
    for (std::size_t i = 0; i < length; ++i) {
      const std::string_view name = names[dice.next() % std::size(names)];
      begin_operation(lock_reach, name, *this);
      ++shared.callers;
      call(name);
      --shared.callers;
    }
  }

  void call(std::string_view name) {
    if (name == "try_lock") {
      if (auto guard = shared.mutex.try_lock()) use(std::move(*guard));
      return;
    }
    auto future = shared.mutex.lock();
    if (auto guard = PolledTask().poll(future)) return use(std::move(guard).take());
    if (name == "lock") use(MultiExecutor::block_on(std::move(future)));
  }

  void use(patina::AsyncGuard<int> guard) {
    check(++shared.guards == 1, "async.lock", "one guard at a time has the lock");
    ++*guard;
    patina::rt::this_thread::yield();
    --shared.guards;
  }
};

void play_lock(Dice dice, std::size_t length) {
  Locked shared;
  std::vector<Locker> lockers;
  for (int i = 0; i < 3; ++i) lockers.push_back({shared, Dice(dice.next()), length});
  run_together(lockers);
  step("all threads have ended: try_lock");
  check(shared.mutex.try_lock().has_value(), "the lock is free in the end");
}

const Reach channel_reach("2k channel in threads",
                          {"send", "poll and drop", "try_send", "recv", "try_recv", "close"});

struct Traffic {
  std::size_t capacity;
  ItemLedger ledger{"async.channel"};
  int senders_waiting = 0;
  bool is_closed = false;
  bool is_drained = false;
};

// A thread that uses one end of the channel. A sender may begin with a send that is already
// waiting.
struct EndUser {
  Traffic& shared;
  Dice dice;
  std::size_t length;
  std::optional<patina::AsyncReceiver<int>> receiver{};
  std::unique_ptr<patina::AsyncSender<int>> sender{};
  std::optional<patina::AsyncSending<int>> sending{};
  std::size_t item = 0;  // the item of the current send

  Kinds kinds() const {
    return {{"empty", shared.ledger.length() == 0},
            {"full", shared.ledger.length() >= shared.capacity},
            {"several sends wait", shared.senders_waiting > 1},
            {"closed", shared.is_closed}};
  }

  void run() {
    constexpr std::string_view names[2][4] = {{"send", "send", "poll and drop", "try_send"},
                                              {"recv", "recv", "try_recv", "close"}};
    if (sending) end_send(dice.one_in(3));
    for (std::size_t i = 1; i < length; ++i) call(names[receiver ? 1 : 0][dice.next() % 4]);
    if (receiver && dice.one_in(2)) call("close");
    if (receiver && !dice.one_in(3))
      while (!shared.is_drained) call("recv");
    step(numbered("thread ", explore::this_thread_id()) + ": drop its end");
    if (receiver) shared.is_closed = true;
    receiver.reset();
    sender.reset();
  }

  void call(std::string_view name) {
    begin_operation(channel_reach, name, *this);
    if (name == "close") {
      shared.is_closed = true;
      receiver->close();
    } else if (receiver) {
      receive(name == "recv");
    } else if (name == "try_send") {
      item = shared.ledger.begin_put();
      note_result(sender->try_send(static_cast<int>(item)).has_value());
    } else {
      begin_send();
      if (sending) end_send(name == "send");
    }
  }

  void begin_send() {
    item = shared.ledger.begin_put();
    sending.emplace(sender->send(static_cast<int>(item)));
    ++shared.senders_waiting;
    if (auto result = PolledTask().poll(*sending)) finish((*result).has_value());
  }
  void end_send(bool waits) {
    step(numbered("thread ", explore::this_thread_id()) +
         (waits ? ": wait for its send" : ": drop its send"));
    const bool is_sent = waits && MultiExecutor::block_on(std::move(*sending)).has_value();
    check(is_sent || !waits || shared.is_closed, "async.channel-close",
          "a send fails only if the channel is closed");
    finish(is_sent);
  }
  void finish(bool is_sent) {
    --shared.senders_waiting;
    sending.reset();
    note_result(is_sent);
  }
  void note_result(bool is_sent) {
    is_sent ? shared.ledger.end_put(item) : shared.ledger.cancel_put(item);
  }

  void receive(bool waits) {
    using Answer = decltype(receiver->try_recv());
    const int began = shared.ledger.now();
    auto answer = waits ? Answer(MultiExecutor::block_on(receiver->recv())) : receiver->try_recv();
    if (!answer.is_ready()) return;
    if (!(*answer).has_value()) {
      shared.is_drained = true;
      return;
    }
    check(!shared.is_drained, "async.channel-close", "no message comes after ChannelClosed");
    shared.ledger.took_oldest(static_cast<std::size_t>(**answer), began);
  }
};

void play_channel(Dice dice, std::size_t length) {
  Traffic shared{1 + dice.next() % 2};
  step(numbered("make a channel for ", shared.capacity));
  std::deque<EndUser> users;
  {
    auto [sender, receiver] = patina::async_bounded<int>(shared.capacity);
    users.push_back({shared, Dice(dice.next()), length, std::move(receiver)});
    for (auto left = 1 + dice.next() % 3; left > 0; --left)
      users.push_back({shared, Dice(dice.next()), length, std::nullopt,
                       std::make_unique<patina::AsyncSender<int>>(sender)});
  }
  for (auto held = dice.below(shared.capacity + 1); held > 0; --held) users[1].call("try_send");
  for (std::size_t i = 1; i < users.size() && !dice.one_in(4); ++i) {
    step(numbered("poll a send for thread ", i));
    users[i].begin_send();
  }
  run_together(users);
  if (!shared.is_drained) return;
  shared.ledger.check_each_taken();
  shared.ledger.check_order("async.channel");
}

}  // namespace

TEST_CASE("2k.37 Whichever threads wait for the lock and give up, the others still get it",
          "[2k.37]") {
  explore_programs({.count = 60, .length_max = 3}, play_lock);
}

TEST_CASE("2k.38 Whichever threads send, give up and close, no message and no wake is lost",
          "[2k.38]") {
  explore_programs({.count = 150, .length_max = 4}, play_channel);
}
