// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2c under the explorer: threads send, receive, time out, and drop their ends, at random.
#include <testkit/catch.hpp>
#include <testkit/channel_ledger.hpp>
#include <testkit/drawn_programs.hpp>
#include <testkit/reentrant.hpp>

#include <patina/channel.hpp>

using namespace testkit;
using namespace std::chrono_literals;
namespace rt = patina::rt;

struct Message {
  Reentrant number;
  PATINA_UNSAFE_SEND(Message, true);
};
using Sender = patina::Sender<Message>;
using Receiver = patina::Receiver<Message>;

// The combinations of call and state that cannot occur. A send needs a sender, and a receive needs
// a receiver. No thread drops an end that it shares with other threads. Unread messages are
// destroyed only when no receiver is left.
static Reach::Pairs impossible_calls() {
  Reach::Pairs pairs = {{"drop the sender", "shared ends"}, {"drop the receiver", "shared ends"}};
  for (const char* call : {"send", "try_send", "send_for", "send_until", "drop the sender"})
    pairs.emplace_back(call, "no sender");
  for (const char* call : {"recv", "try_recv", "recv_for", "recv_until", "drop the receiver"}) {
    pairs.emplace_back(call, "no receiver");
    pairs.emplace_back(call, "in the destructor of an unread message");
  }
  return pairs;
}

static const Reach reach("2c",
                         {"send", "try_send", "send_for", "send_until", "drop the sender", "recv",
                          "try_recv", "recv_for", "recv_until", "drop the receiver", "len",
                          "clone"},
                         impossible_calls());

// Makes the random calls of one thread, through a sender, a receiver, or both.
struct ChannelUser {
  ChannelLedger& ledger;
  Callbacks& callbacks;
  std::size_t index;
  Dice dice;
  // If true, all threads use the same Sender and Receiver objects. The main thread drops them after
  // it has joined those threads.
  bool shares_ends;
  std::shared_ptr<Sender> sender{};
  std::shared_ptr<Receiver> receiver{};
  int dropping_thread = -1;  // the id of the thread that is dropping the receiver, or -1
  bool is_called_back = false;
  bool has_ended = false;

  Kinds kinds() const {
    const auto& [senders, receivers] = ledger.now;
    return {{"unbounded", !ledger.is_bounded()},
            {"empty", ledger.length() == 0},
            {"has a message and room", ledger.length() > 0 && !ledger.is_full()},
            {"full", ledger.is_full()},
            {"no sender", senders.is_gone()},
            {"no receiver", receivers.is_gone()},
            {"a send waits", senders.calls > 0 && ledger.is_full()},
            {"a receive waits", receivers.calls > 0 && ledger.length() == 0},
            {"another thread drops an end", senders.drops + receivers.drops > 0 && !is_called_back},
            {"shared ends", shares_ends},
            {"in the destructor of an unread message", is_called_back}};
  }

  void run(std::size_t length) {
    for (std::size_t i = 0; i < length; ++i) call_one();
    if (!shares_ends && sender && dice.one_in(2)) make_call("drop the sender");
    if (!shares_ends && receiver && dice.one_in(3)) make_call("drop the receiver");
    has_ended = true;
  }

  // A thread that holds both ends might wait for itself, so it waits only with a deadline.
  void call_one() {
    std::vector<std::string_view> calls = {"len", "clone"};
    if (sender) calls.insert(calls.end(), {"try_send", "try_send", "send_for", "send_until"});
    if (receiver) calls.insert(calls.end(), {"try_recv", "try_recv", "recv_for", "recv_until"});
    if (!sender || !receiver) calls.insert(calls.end(), 2, sender ? "send" : "recv");
    if (sender && !shares_ends) calls.emplace_back("drop the sender");
    if (receiver && !shares_ends) calls.emplace_back("drop the receiver");
    if (sender || receiver) make_call(calls[dice.next() % calls.size()]);
  }

  void make_call(std::string_view name) {
    begin_operation(reach, name, *this);
    if (name == "drop the sender") return drop(sender, ledger.now.senders);
    if (name == "drop the receiver") return drop_receiver();
    if (name == "len") return ask_length();
    if (name == "clone") return clone();
    name.find("send") != std::string_view::npos ? send(name) : receive(name);
  }

  // The deadline of a call that ends in _until may have passed already.
  rt::clock::time_point draw_deadline(std::string_view name) {
    return rt::clock::now() + (name.ends_with("_until") && dice.one_in(3) ? -1s : 1s);
  }
  static void check_timeout(std::string_view result, rt::clock::time_point deadline) {
    check(result != "timeout" || rt::clock::now() >= deadline, "chan.timed-wait",
          "a call times out only at its deadline");
  }

  void send(std::string_view name) {
    const auto deadline = draw_deadline(name);
    const ChannelLedger::Moment start = ledger.now;
    const int number = ledger.begin_send(index);
    const auto judge = [&](const auto& result) {
      ledger.end_send(start, number, outcome(result));
      check_timeout(outcome(result), deadline);
      check(result || result.error().message.number.value() == number, "chan.nothing-lost",
            "a message that was not sent comes back");
    };
    const auto message = [&] { return Message{Reentrant("message", number, callbacks)}; };
    if (name == "send") return judge(sender->send(message()));
    if (name == "try_send") return judge(sender->try_send(message()));
    judge(name == "send_for" ? sender->send_for(message(), 1s)
                             : sender->send_until(message(), deadline));
  }

  void receive(std::string_view name) {
    const auto deadline = draw_deadline(name);
    const ChannelLedger::Moment start = ledger.now;
    ledger.begin_receive();
    const auto judge = [&](const auto& result) {
      ledger.end_receive(start, result ? result->number.value() : -1, outcome(result));
      check_timeout(outcome(result), deadline);
    };
    if (name == "recv") return judge(receiver->recv());
    if (name == "try_recv") return judge(receiver->try_recv());
    judge(name == "recv_for" ? receiver->recv_for(1s) : receiver->recv_until(deadline));
  }

  void ask_length() const {
    const ChannelLedger::Moment start = ledger.now;
    if (sender) ledger.check_length(start, sender->len());
    if (receiver) ledger.check_length(start, receiver->len());
  }

  void clone() const {
    if (sender) static_cast<void>(sender->clone());
    if (receiver) static_cast<void>(receiver->clone());
  }

  template <class End>
  static void drop(std::shared_ptr<End>& end, ChannelLedger::Side& side) {
    if (!end) return;
    --side.ends;
    ++side.drops;
    end.reset();
    --side.drops;
  }

  void drop_receiver() {
    dropping_thread = explore::this_thread_id();
    drop(receiver, ledger.now.receivers);
    dropping_thread = -1;
  }

  // Unread messages are destroyed "while no lock is held: their destructors may use this channel".
  void on_message_dropped() {
    if (dropping_thread != explore::this_thread_id()) return;
    dropping_thread = -1;
    is_called_back = true;
    call_one();
    is_called_back = false;
  }
};

// Creates the channel and distributes its ends: the first user always gets a sender, and the second
// a receiver. Then sends some messages, and receives some of them.
static void hand_out_ends(std::vector<ChannelUser>& users, std::size_t capacity, Dice& dice) {
  auto ends = capacity == 0 ? patina::unbounded<Message>() : patina::bounded<Message>(capacity);
  const auto sender = std::make_shared<Sender>(std::move(ends.sender));
  const auto receiver = std::make_shared<Receiver>(std::move(ends.receiver));
  for (ChannelUser& user : users) {
    const bool has_both = dice.one_in(3);
    const bool sends = user.index == 0 || (user.index > 1 && dice.one_in(2));
    if (sends || has_both) {
      user.sender = user.shares_ends ? sender : std::make_shared<Sender>(*sender);
      ++user.ledger.now.senders.ends;
    }
    if (!sends || has_both) {
      user.receiver = user.shares_ends ? receiver : std::make_shared<Receiver>(*receiver);
      ++user.ledger.now.receivers.ends;
    }
  }
  const std::size_t passed = dice.one_in(3) ? dice.below(4) : 0;
  const std::size_t held = dice.one_in(2) ? dice.below(capacity == 0 ? 3 : capacity + 1) : 0;
  step(numbered("begin with messages in the channel: ", held));
  for (std::size_t i = 0; i < passed + held; ++i) {
    users[0].send("try_send");
    if (i < passed) users[1].receive("try_recv");
  }
}

// Runs each user in a thread. Each time all those threads are blocked or done, the main thread
// joins one that is done, and drops its ends.
static void run_users(std::vector<ChannelUser>& users, std::size_t length) {
  std::vector<rt::thread> threads;
  for (ChannelUser& user : users) threads.emplace_back([&user, length] { user.run(length); });
  ChannelLedger& ledger = users[0].ledger;
  for (std::size_t round = 0; round < users.size(); ++round) {
    explore::await_sleep_of_others();
    ledger.check_sleepers();
    // The contract: "After the last receiver is gone ... unread messages are destroyed."
    check(!ledger.now.receivers.is_gone() || lives().alive == 0, "chan.unread-dies",
          "no message outlives the last receiver");
    for (ChannelUser& user : users) {
      if (!user.has_ended || !threads[user.index].joinable()) continue;
      threads[user.index].join();
      step(numbered("drop the ends that are left of thread ", user.index + 1));
      user.ask_length();
      user.drop_receiver();
      ChannelUser::drop(user.sender, ledger.now.senders);
      break;
    }
  }
}

static void use_channel(Dice& dice, std::size_t user_count, std::size_t length,
                        bool is_sequential) {
  const std::size_t capacity = dice.next() % 4;
  step(capacity == 0 ? "make an unbounded channel" : numbered("make a channel for ", capacity));
  ChannelLedger ledger(capacity == 0 ? std::nullopt : std::optional<int>(capacity), is_sequential);
  Callbacks callbacks;
  const bool shares_ends = dice.one_in(5);
  std::vector<ChannelUser> users;
  for (std::size_t i = 0; i < user_count; ++i)
    users.push_back({ledger, callbacks, i, Dice(dice.next()), shares_ends});
  callbacks.on_drop = [&users] {
    for (ChannelUser& user : users) user.on_message_dropped();
  };
  hand_out_ends(users, capacity, dice);
  run_users(users, length);
}

// Each new thread makes one call, so that many of them sleep at once.
static void gather_sleepers(Dice dice, std::size_t length) {
  const std::size_t capacity = dice.below(4);
  step(capacity == 0 ? "make an unbounded channel" : numbered("make a channel for ", capacity));
  ChannelLedger ledger(capacity == 0 ? std::nullopt : std::optional<int>(capacity), false);
  Callbacks callbacks;
  auto ends = capacity == 0 ? patina::unbounded<Message>() : patina::bounded<Message>(capacity);
  ledger.now.senders.ends = ledger.now.receivers.ends = 1;
  std::vector<rt::thread> threads;
  for (const std::size_t sends = dice.below(5); threads.size() < length;) {
    const bool is_send = dice.next() % 4 < sends;
    const bool is_timed = dice.one_in(3);
    const char* const name = is_send ? (is_timed ? "send_for" : "send")  //
                                     : (is_timed ? "recv_for" : "recv");
    ChannelUser user{ledger, callbacks, threads.size(), dice, false};
    if (is_send) user.sender = std::make_shared<Sender>(ends.sender);
    if (!is_send) user.receiver = std::make_shared<Receiver>(ends.receiver);
    threads.emplace_back([name, user = std::move(user)]() mutable { user.make_call(name); });
    if (dice.one_in(2) && threads.size() < length) continue;
    explore::await_sleep_of_others();
    ledger.check_sleepers();
  }
  step("drop the first sender and receiver, which ends all waits");
  ledger.now.senders.ends = ledger.now.receivers.ends = 0;
  ledger.now.senders.drops = ledger.now.receivers.drops = 1;
  ends = patina::unbounded<Message>();
  for (auto& each : threads) each.join();
}

TEST_CASE(
    "2c.35 In any sequence of calls, each answer is true, and a thread sleeps until it can go on",
    "[2c.35]") {
  if (!explore_programs({.count = 120, .length_max = 10, .steps_each_max = 4000}, gather_sleepers))
    return;
  const auto sequential = [](Dice dice, std::size_t length) {
    const std::size_t user_count = dice.one_in(2) ? 3 : 2;
    use_channel(dice, user_count, length, true);
  };
  const auto weak = [](Dice dice, std::size_t length) { use_channel(dice, 3, length, false); };
  DrawnPrograms programs{.count = 500, .length_max = 4, .steps_each_max = 1200};
  programs.memory = explore::Memory::sequential;
  if (!explore_programs(programs, sequential)) return;
  programs.count = 100;
  programs.memory = explore::Memory::weak;
  explore_programs(programs, weak);
}
