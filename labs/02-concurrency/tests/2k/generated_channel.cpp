// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2k: random sequences of sends, receives, drops and closes on async channels, in one thread.
#include <testkit/catch.hpp>
#include <testkit/polled_task.hpp>
#include <testkit/reach.hpp>
#include <testkit/sequences.hpp>

#include <patina/async_channel.hpp>

#include <list>

using namespace testkit;

namespace {

// The combinations of call and state that cannot occur. A send needs a sender, and that sender must
// outlive the send. The receiver's calls need the receiver.
Reach::Pairs impossible_calls() {
  Reach::Pairs pairs = {{"drop the sender", "sends wait"},
                        {"drop the sender", "room is promised"},
                        {"drop the sender", "closed, and sends are not polled yet"}};
  for (const char* call : {"send", "poll", "drop the send", "try_send", "drop the sender"})
    pairs.emplace_back(call, "no sender");
  for (const char* call : {"recv", "try_recv", "close", "drop the receiver"})
    pairs.emplace_back(call, "no receiver");
  return pairs;
}

const Reach reach("2k async channel",
                  {"send", "poll", "drop the send", "try_send", "drop the sender", "recv",
                   "try_recv", "close", "drop the receiver"},
                  impossible_calls());

class Model {
 public:
  explicit Model(Dice& dice) { open(dice); }
  Model(const Model&) = delete;
  Model& operator=(const Model&) = delete;

  void send(Dice& dice) {
    if (!sender_ || sends_.size() >= 40) return;
    Send& send = sends_.emplace_back(++last_number_, *sender_);
    announce("send", send);
    if (!dice.one_in(4)) poll_one(std::prev(sends_.end()), false);
  }
  void poll(Dice& dice) {
    if (sends_.empty()) return;
    const auto send = choose(dice);
    poll_one(send, dice.one_in(2));
  }
  void drop_send(Dice& dice) {
    if (sends_.empty()) return;
    const auto send = choose(dice);
    announce("drop the send", *send);
    std::erase(line_, &*send);
    sends_.erase(send);
  }
  void try_send(Dice&) {
    if (!sender_) return;
    const int number = ++last_number_;
    step("message " + std::to_string(number) + ": try_send");
    reach.count("try_send", *this);
    const auto result = sender_->try_send(MoveOnly("message", number));
    check(result.has_value() == (!is_closed_ && line_.size() < room()), rule(),
          "try_send succeeds iff the channel is open, and has room that is not promised");
    if (result) return messages_.push_back(number);
    check(result.error().is_closed == is_closed_, "async.channel-close",
          "a refusal says whether the channel is closed");
    check(result.error().value.value() == number, "a refused message comes back");
  }

  // A try_recv does not replace the Waker of a recv that waits.
  void receive(Dice& dice) {
    if (!receiver_) return;
    const bool is_try = dice.one_in(3);
    const bool has_new_waker = !is_try && dice.one_in(2);
    announce(is_try ? "try_recv" : "recv", waker_words(has_new_waker));
    auto future = receiver_->recv();
    auto answer = is_try ? receiver_->try_recv() : receiving_.poll(future, has_new_waker);
    const std::string received = !answer.is_ready()       ? "pending"
                                 : !(*answer).has_value() ? "ChannelClosed"
                                                          : std::to_string((*answer)->value());
    const std::string expected = !messages_.empty()       ? std::to_string(messages_.front())
                                 : is_closed_ || !sender_ ? "ChannelClosed"
                                                          : "pending";
    REQUIRE(received == expected);
    if (!messages_.empty()) messages_.pop_front();
  }

  // Sometimes closes the channel or drops one of its ends. This is rare, so that a channel gets
  // many calls before it ends. Opens a new channel some time after the old one has ended.
  void end_something(Dice& dice) {
    const std::size_t kind = dice.below(8);
    if (kind == 1 && receiver_) {
      announce("close");
      is_closed_ = true;
      receiving_.forget();
      receiver_->close();
    } else if (kind == 2 && receiver_) {
      announce("drop the receiver");
      is_closed_ = true;
      messages_.clear();
      receiving_.forget();
      receiver_.reset();
    } else if (kind == 3 && sender_ && sends_.empty()) {
      announce("drop the sender");
      sender_.reset();
    } else if (kind > 5 && (is_closed_ || !sender_)) {
      open(dice);
    }
  }

  void compare() const {
    for (std::size_t i = 0; i < line_.size() && (is_closed_ || i < room()); ++i)
      if (!line_[i]->task.is_woken())
        return check(false, rule(),
                     "the latest Waker of send " + std::to_string(line_[i]->number) +
                         (is_closed_ ? " is woken by the close" : " is woken: it has room now"));
    check(!receiving_.sleeps() || (messages_.empty() && sender_), "async.channel",
          "the latest Waker of a recv is woken by a message, and by the last sender's end");
    check(std::cmp_equal(lives().alive, messages_.size() + sends_.size()), "async.channel-close",
          "a message lives only in a send, or in a channel that has a receiver");
  }

  Kinds kinds() const {
    const bool is_open = !is_closed_ && sender_;
    return {{"unbounded", capacity_ == SIZE_MAX},
            {"empty", messages_.empty()},
            {"full", room() == 0},
            {"a recv waits", receiving_.sleeps()},
            {"sends wait", is_open && line_.size() > room() + 1},
            {"room is promised", is_open && !line_.empty() && room() > 0},
            {"closed, and messages are inside", is_closed_ && !messages_.empty()},
            {"closed, and sends are not polled yet", is_closed_ && line_.size() > 1},
            {"no sender", !sender_},
            {"no receiver", !receiver_}};
  }

 private:
  struct Send {
    Send(int its_number, const patina::AsyncSender<MoveOnly>& sender)
        : number(its_number), future(sender.send(MoveOnly("message", number))) {}

    int number;
    patina::AsyncSending<MoveOnly> future;
    PolledTask task;
  };
  using Place = std::list<Send>::iterator;

  // The number of free places in the channel. They are reserved for the first sends in the queue.
  std::size_t room() const { return capacity_ - messages_.size(); }
  const char* rule() const { return is_closed_ ? "async.channel-close" : "async.back-pressure"; }

  void open(Dice& dice) {
    capacity_ = dice.one_in(6) ? SIZE_MAX : 1 + dice.below(4);
    step(capacity_ == SIZE_MAX ? "begin with a new unbounded channel"
                               : numbered("begin with a new channel for ", capacity_));
    line_.clear();
    sends_.clear();
    messages_.clear();
    receiving_.forget();
    is_closed_ = false;
    auto ends = capacity_ == SIZE_MAX ? patina::async_unbounded<MoveOnly>()
                                      : patina::async_bounded<MoveOnly>(capacity_);
    sender_.emplace(std::move(ends.sender));
    receiver_.emplace(std::move(ends.receiver));
  }

  Place choose(Dice& dice) {
    return std::next(sends_.begin(), static_cast<std::ptrdiff_t>(dice.below(sends_.size())));
  }
  void announce(const char* operation, const char* more = "") const {
    step(std::string(operation) + more);
    reach.count(operation, *this);
  }
  void announce(const char* operation, const Send& send, const char* more = "") const {
    step("message " + std::to_string(send.number) + ": " + operation + more);
    reach.count(operation, *this);
  }

  void poll_one(Place send, bool has_new_waker) {
    announce("poll", *send, waker_words(has_new_waker));
    if (!send->task.waits()) line_.push_back(&*send);
    const bool has_room =
        std::cmp_less(std::find(line_.begin(), line_.end(), &*send) - line_.begin(), room());
    auto answer = send->task.poll(send->future, has_new_waker);
    const bool is_sent = answer.is_ready() && (*answer).has_value();
    if (is_closed_)
      check(answer.is_ready() && !is_sent && (*answer).error().value() == send->number, rule(),
            "after a close, a send fails and gives its message back, even if it had room");
    else if (has_room)
      check(is_sent, rule(), "the send succeeds, since there is room for it");
    else
      check(!answer.is_ready(), rule(), "the send waits, since all room is filled or promised");
    if (is_sent) messages_.push_back(send->number);
    if (!answer.is_ready()) return;
    std::erase(line_, &*send);
    sends_.erase(send);
  }

  std::size_t capacity_ = 0;
  bool is_closed_ = false;
  std::optional<patina::AsyncSender<MoveOnly>> sender_;
  std::optional<patina::AsyncReceiver<MoveOnly>> receiver_;
  PolledTask receiving_;
  std::deque<int> messages_;
  std::list<Send> sends_;
  std::vector<Send*> line_;  // the waiting sends, in the order of their first polls
  int last_number_ = 0;
};

}  // namespace

TEST_CASE("2k.35 In any sequence of calls, a channel keeps its order, its promises and its wakes",
          "[2k.35]") {
  check_sequences<Model>({&Model::send, &Model::poll, &Model::drop_send, &Model::try_send,
                          &Model::receive, &Model::end_something},
                         20'000, Shrink::numbers);
}
