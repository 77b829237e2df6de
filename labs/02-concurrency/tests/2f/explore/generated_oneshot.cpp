// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2f under the explorer: random calls on the two ends of a oneshot, in two threads.
#include <testkit/catch.hpp>
#include <testkit/drawn_programs.hpp>

#include <patina/async/flag_waker.hpp>
#include <patina/oneshot.hpp>
#include <patina/rt/cell.hpp>

#include <optional>

using namespace testkit;
using patina::Context;
using patina::FlagWaker;
using patina::oneshot;
using patina::rt::thread;

// The last argument lists the calls that cannot occur, because their end was used up or dropped.
static const Reach reach("2f oneshot",
                         {"send", "is_closed", "drop the sender", "poll", "poll with a new Waker",
                          "try_recv", "close", "drop the receiver"},
                         {{"send", "sent"},
                          {"is_closed", "sent"},
                          {"drop the sender", "sent"},
                          {"send", "no sender"},
                          {"is_closed", "no sender"},
                          {"drop the sender", "no sender"},
                          {"poll", "no receiver"},
                          {"poll with a new Waker", "no receiver"},
                          {"try_recv", "no receiver"},
                          {"close", "no receiver"},
                          {"drop the receiver", "no receiver"}});

class OneshotCalls {
 public:
  explicit OneshotCalls(patina::Oneshot<int> ends)
      : sender_(std::move(ends.sender)), receiver_(std::move(ends.receiver)) {}

  // A close that happened before the sender's thread started must be visible to that thread.
  void before_the_sender_starts() { is_closed_for_sure_ = is_closing_; }

  void use_sender(Dice dice) {
    patina::rt::this_thread::yield();  // The receiver may begin a call first.
    if (dice.one_in(2)) {
      begin("is_closed");
      const bool is_closed = sender_->is_closed();
      check(is_closed ? is_closing_ : !is_closed_for_sure_, "async.oneshot-close",
            "is_closed says whether the receiver has closed, or is gone");
      is_closed_for_sure_ = is_closed;
      end();
    }
    const bool sends = !dice.one_in(3);
    begin(sends ? "send" : "drop the sender");
    is_dropping_ = !sends;
    if (sends) send();
    sender_.reset();
    is_sender_gone_ = true;
    end();
  }

  void use_receiver(Dice& dice) {
    static constexpr std::string_view calls[] = {
        "poll",     "poll",  "poll with a new Waker", "poll with a new Waker",
        "try_recv", "close", "drop the receiver"};
    if (!receiver_ || has_answer_) return;
    const std::string_view name = calls[dice.next() % std::size(calls)];
    begin(name);
    if (name == "close" || name == "drop the receiver") is_closing_ = true;
    if (name == "close") receiver_->close();
    if (name == "drop the receiver") receiver_.reset();
    if (name == "try_recv") note(receiver_->try_recv());
    if (name == "poll with a new Waker") latest_ = FlagWaker();
    if (name.starts_with("poll")) poll();
    end();
  }

  // REQUIRES: the sender's thread has been joined.
  void finish() {
    // The contract: "The Waker of the *latest* poll will be woken when another poll can get
    // further."
    if (is_waiting_ && !has_answer_ && !is_closing_)
      check(latest_.wakes() > wakes_before_poll_, "async.latest-waker",
            "the Waker of the latest poll is woken");
    if (receiver_ && !has_answer_) {
      step("the sender has ended; call try_recv");
      note(receiver_->try_recv());
      check(has_answer_, "async.oneshot", "the receiver has its answer once the sender is gone");
    }
    // The contract of close(): "No value from now on; one that came counts." That is, later sends
    // fail, but a value that was sent before close() is still received.
    check(!has_answer_ || has_value_ == is_sent_, "async.oneshot-close",
          "the receiver gets the value if and only if the sender did not get it back");
  }

  Kinds kinds() const {
    return {{"nothing has happened", !is_closing_ && !is_sender_gone_ && !is_waiting_},
            {"a Waker waits", is_waiting_},
            {"sent", is_sent_},
            {"no sender", is_sender_gone_ && !is_sent_},
            {"closed", is_closing_ && receiver_},
            {"no receiver", !receiver_},
            {"the other end is in a call", calls_ > 0}};
  }

 private:
  void begin(std::string_view operation) {
    begin_operation(reach, operation, *this);
    ++calls_;
  }
  void end() { --calls_; }

  // If there is no receiver, send must return the value to its caller.
  void send() {
    letter_.set(7);
    const auto result = std::move(*sender_).send(7);
    is_sent_ = result.has_value();
    check(is_sent_ ? !is_closed_for_sure_ : is_closing_ && result.error() == 7,
          "async.oneshot-close", "the value comes back if and only if the receiver has closed");
  }

  void poll() {
    Context context(latest_.waker());
    wakes_before_poll_ = latest_.wakes();
    note(receiver_->poll(context));
    is_waiting_ = !has_answer_;
  }

  void note(patina::Poll<patina::Result<int, patina::Canceled>> answer) {
    has_answer_ = answer.is_ready();
    has_value_ = has_answer_ && (*answer).has_value();
    check(has_answer_ || !is_closing_, "async.oneshot-close", "a closed receiver does not wait");
    check(!has_value_ || (**answer == 7 && letter_.get() == 7), "the value arrives");
    check(!has_answer_ || has_value_ || is_closing_ || is_dropping_,
          "Canceled comes only after a close, or if the sender goes without sending");
  }

  std::optional<patina::OneshotSender<int>> sender_;
  std::optional<patina::OneshotReceiver<int>> receiver_;
  patina::rt::cell<int> letter_{0};
  FlagWaker latest_;
  int wakes_before_poll_ = 0;
  int calls_ = 0;  // the number of calls in progress
  bool is_waiting_ = false;
  bool has_answer_ = false;
  bool has_value_ = false;
  bool is_closing_ = false;
  bool is_closed_for_sure_ = false;
  bool is_dropping_ = false;
  bool is_sent_ = false;
  bool is_sender_gone_ = false;
};

static void use_oneshot(Dice dice, std::size_t length) {
  OneshotCalls calls(oneshot<int>());
  if (dice.one_in(2)) calls.use_receiver(dice);
  calls.before_the_sender_starts();
  thread other([&calls, own = Dice(dice.next())] { calls.use_sender(own); });
  if (dice.one_in(4)) explore::await_sleep_of_others();
  for (std::size_t i = 0; i < length; ++i) calls.use_receiver(dice);
  other.join();
  calls.finish();
}

TEST_CASE("2f.36 A thread that polls while another sends gets the value now or is woken for it",
          "[2f.36]") {
  step("send in one thread, poll in the other");
  const explore::Result found = explore::explore([] {
    FlagWaker flag;
    Context context(flag.waker());
    auto [sender, receiver] = oneshot<int>();
    thread other([to = std::move(sender)]() mutable { static_cast<void>(std::move(to).send(7)); });
    auto answer = receiver.poll(context);
    other.join();
    if (!answer.is_ready()) {
      check(flag.wakes() == 1, "a pending receiver is woken when the value comes");
      answer = receiver.poll(context);
    }
    check(answer.is_ready() && (*answer).value_or(0) == 7, "the value arrives");
  });
  if (found.has_failed()) return;
  step("use both ends at random");
  explore_programs({.count = 300, .length_max = 3, .executions_each = 10}, use_oneshot);
}
