// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Building blocks for the random programs that test task 2h: the channels that a program's threads
// share, and Call, which makes one send, receive or select and checks the result.
//
// Interface:
//   Shared                         two Links, which are channels, and a Clock; open() each of them
//   Call call(shared)              fill in its cases, then draw_name(), and run() it in any thread
//   link.check_messages()          checks that senders and receivers agree on what was delivered
// Thread rule: one thread at a time, as under the explorer.
#pragma once

#include <testkit/check.hpp>
#include <testkit/sequences.hpp>

#include <patina/rendezvous.hpp>
#include <patina/select.hpp>
#include <patina/ticks.hpp>

#include <algorithm>
#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace testkit::drawn_selects {

using namespace std::chrono_literals;
namespace rt = patina::rt;

inline constexpr std::size_t cases_max = 4;

// A channel without a buffer, or with room for one message.
struct Link {
  std::string name;
  bool has_buffer = false;
  std::optional<patina::Sender<int>> sender;
  std::optional<patina::Receiver<int>> receiver;
  bool is_sender_gone = false;
  bool is_receiver_gone = false;
  std::vector<int> sent;  // the messages whose send has reported success
  std::vector<int> received;

  void open(std::size_t index, bool is_rendezvous) {
    name = numbered("channel ", index);
    has_buffer = !is_rendezvous;
    step(name + (has_buffer ? " has room for one message" : " is a rendezvous"));
    auto ends = has_buffer ? patina::bounded<int>(1) : patina::rendezvous<int>();
    sender.emplace(std::move(ends.sender));
    receiver.emplace(std::move(ends.receiver));
  }
  void drop(bool is_sender) {
    (is_sender ? is_sender_gone : is_receiver_gone) = true;
    is_sender ? sender.reset() : receiver.reset();
  }
  bool is_gone(bool is_sender) const { return is_sender ? is_sender_gone : is_receiver_gone; }
  std::ptrdiff_t length() const { return std::ssize(sent) - std::ssize(received); }

  // REQUIRES: all other threads sleep.
  void check_messages() const {
    for (const int message : received)
      check(std::count(sent.begin(), sent.end(), message) == 1 &&
                std::count(received.begin(), received.end(), message) == 1,
            "meet.both-agree", "a message arrives once, and only if its sender was told so");
    check(length() <= (has_buffer ? 1 : 0), "meet.both-agree",
          "a message that was sent has reached a receiver, or is in the buffer");
  }
};

// A timer channel from after(), tick() or never(). The times are chosen so that no tick is ever
// received exactly one period late, because the contract does not settle when the tick after such a
// tick is due.
struct Clock {
  std::optional<patina::Receiver<patina::Tick>> receiver;
  std::optional<rt::clock::time_point> due;
  std::optional<rt::clock::duration> period;

  void open(Dice& dice) {
    constexpr std::uint64_t times_ms[] = {0, 900, 1500, 330, 730, 1730};
    const std::size_t kind = dice.next() % (std::size(times_ms) + 1);
    if (kind == std::size(times_ms)) {
      step("the clock is never()");
      receiver.emplace(patina::never<patina::Tick>());
      return;
    }
    const std::chrono::milliseconds time(times_ms[kind]);
    due = rt::clock::now() + time;
    if (kind >= 3) period = time;
    step(numbered(period ? "the clock is tick(" : "the clock is after(", times_ms[kind]) + "ms)");
    receiver.emplace(period ? patina::tick(time) : patina::after(time));
  }
  bool is_due() const { return due && *due <= rt::clock::now(); }
  void take(patina::Tick tick) {
    check(is_due(), "ticks.once", "a clock gives a message only when it is due, and only once");
    check(tick.due == *due, "ticks.late", "a tick says when it was due");
    const auto now = rt::clock::now();
    if (period)
      due = (*due + *period < now ? now : *due) + *period;
    else
      due.reset();
  }
};

struct Shared {
  Link links[2];
  Clock clock;
};

struct Case {
  Link* link = nullptr;  // null if the case receives from the clock
  bool sends = false;
  int message = 0;

  std::string describe() const {
    if (link == nullptr) return "receive from the clock";
    return (sends ? "send to " : "receive from ") + link->name;
  }
};

class Call {
 public:
  explicit Call(Shared& shared) : shared_(shared) {}

  std::string_view name;
  std::vector<Case> cases;
  // For a try_ call, the deadline is the time at which the call began.
  rt::clock::time_point deadline = rt::clock::time_point::max();
  std::optional<std::size_t> chosen;
  bool has_ended = false;

  bool is_select() const { return name.find("select") != std::string_view::npos; }
  bool has_case(const Link* link, bool sends) const {
    return std::any_of(cases.begin(), cases.end(),
                       [&](const Case& one) { return one.link == link && one.sends == sends; });
  }

  // Chooses the function to call. It chooses one that blocks without a deadline only if the test is
  // able to end that wait.
  void draw_name(Dice& dice, bool is_select) {
    constexpr std::string_view names[3][4] = {
        {"try_recv", "recv_until", "recv", "recv"},
        {"try_send", "send_until", "send", "send"},
        {"try_select", "select_until", "select", "select_biased"}};
    const bool can_end =
        shared_.clock.period ||
        std::any_of(cases.begin(), cases.end(), [](const Case& one) { return one.link; });
    const std::size_t patience = dice.next() % (can_end ? 4 : 2);
    name = names[is_select ? 2 : cases[0].sends ? 1 : 0][patience];
    if (patience == 0) deadline = rt::clock::now();
    if (patience == 1) deadline = rt::clock::now() - 400ms + std::chrono::seconds(dice.next() % 3);
    throws_ = is_select && dice.one_in(5);
  }

  std::string describe() const {
    std::string text = std::string(name) + "(";
    if (name.ends_with("_until"))
      text += std::to_string(deadline.time_since_epoch() / 1ms) + " ms, ";
    for (const Case& one : cases) text += (&one == cases.data() ? "" : ", ") + one.describe();
    return text + (throws_ ? "), whose handlers throw" : ")");
  }

  void run() {
    if (is_select())
      select();
    else if (cases[0].link == nullptr)
      receive(*shared_.clock.receiver);
    else if (cases[0].sends)
      send(*cases[0].link->sender);
    else
      receive(*cases[0].link->receiver);
    check(chosen || rt::clock::now() >= deadline, "select.timed",
          "a call gives up only at its deadline");
    has_ended = true;
  }

 private:
  struct HandlerFailure {};

  void choose(std::size_t index, bool is_disconnected) {
    check(!chosen, "select.one", "a select does only one case");
    chosen = index;
    const Case& one = cases[index];
    check(!is_disconnected || (one.link != nullptr && one.link->is_gone(!one.sends)),
          "meet.nobody-comes", "a call is told \"disconnected\" only if the other side is gone");
  }
  void note_received(std::size_t index, int message) {
    cases[index].link->received.push_back(message);
  }
  void note_received(std::size_t, patina::Tick tick) { shared_.clock.take(tick); }

  // on_received() and on_sent() ignore a call that has timed out or would have blocked.
  template <class Result>
  void on_received(std::size_t index, const Result& result) {
    if (!result && outcome(result) != "disconnected") return;
    choose(index, !result);
    if (result) note_received(index, *result);
  }
  template <class Result>
  void on_sent(std::size_t index, const Result& result) {
    if (!result && outcome(result) != "disconnected") return;
    choose(index, !result);
    if (result) cases[index].link->sent.push_back(cases[index].message);
  }

  void send(const patina::Sender<int>& sender) {
    if (name == "send") return on_sent(0, sender.send(cases[0].message));
    if (name == "try_send") return on_sent(0, sender.try_send(cases[0].message));
    on_sent(0, sender.send_until(cases[0].message, deadline));
  }
  template <class T>
  void receive(const patina::Receiver<T>& receiver) {
    if (name == "recv") return on_received(0, receiver.recv());
    if (name == "try_recv") return on_received(0, receiver.try_recv());
    on_received(0, receiver.recv_until(deadline));
  }

  // The cases are allocated on the heap, so that the explorer reports a use after free if a channel
  // touches a case after the select has returned.
  patina::SelectCase* new_case(std::size_t index) {
    const auto received = [this, index](const auto& result) {
      on_received(index, result);
      if (throws_) throw HandlerFailure{};
    };
    const auto sent = [this, index](const auto& result) {
      on_sent(index, result);
      if (throws_) throw HandlerFailure{};
    };
    const Case& one = cases[index];
    if (one.link == nullptr) return new auto(patina::on_recv(*shared_.clock.receiver, received));
    if (one.sends) return new auto(patina::on_send(*one.link->sender, one.message, sent));
    return new auto(patina::on_recv(*one.link->receiver, received));
  }

  template <class... Cases>
  std::optional<std::size_t> select_of(Cases&... all) const {
    if (name == "select") return patina::select(all...);
    if (name == "select_biased") return patina::select_biased(all...);
    if (name == "try_select") return patina::try_select(all...);
    return patina::select_until(deadline, all...);
  }

  void select() {
    std::unique_ptr<patina::SelectCase> all[cases_max];
    for (std::size_t i = 0; i < cases.size(); ++i) all[i].reset(new_case(i));
    try {
      const auto index = cases.size() == 1   ? select_of(*all[0])
                         : cases.size() == 2 ? select_of(*all[0], *all[1])
                         : cases.size() == 3 ? select_of(*all[0], *all[1], *all[2])
                                             : select_of(*all[0], *all[1], *all[2], *all[3]);
      check(index == chosen, "select.one", "a select returns the case whose handler it has called");
      check(!chosen || !throws_, "select.one", "the exception of a handler reaches the caller");
    } catch (const HandlerFailure&) {
    }
  }

  Shared& shared_;
  bool throws_ = false;
};

}  // namespace testkit::drawn_selects
