// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Checks the results of calls on a channel (task 2c) that several threads use at once.
//
// Interface:
//   const ChannelLedger::Moment start = ledger.now;   before each call
//   begin_send(sender), end_send(start, message, outcome)
//   begin_receive(), end_receive(start, message, outcome)
//   check_length(start, length)
//   check_sleepers()                  when all threads have ended or sleep
//
// An outcome is a string from patina::outcome, such as "done" or "disconnected". A call in progress
// may or may not have taken effect yet, so the ledger keeps a lower and an upper bound for the
// channel's length. With weak memory, a call may not see the effect of a call that has already
// returned in another thread. In that mode (`is_sequential` is false), the ledger does not check
// results that may just be out of date, such as "the channel is empty" or "the channel is full".
// Thread rule: one thread at a time, as under the explorer.
#pragma once

#include <testkit/check.hpp>

#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

namespace testkit {

class ChannelLedger {
 public:
  struct Side {
    int calls = 0;  // calls that are in progress
    int done = 0;   // calls that have sent or received a message
    int ends = 0;   // senders or receivers whose destruction has not begun
    int drops = 0;  // destructions in progress

    bool is_gone() const { return ends == 0 && drops == 0; }
  };
  struct Moment {
    Side senders;
    Side receivers;
  };

  ChannelLedger(std::optional<int> capacity, bool is_sequential)
      : capacity_(capacity), is_sequential_(is_sequential) {}

  int length() const { return now.senders.done - now.receivers.done; }
  bool is_bounded() const { return capacity_.has_value(); }
  bool is_full() const { return length() == capacity_; }

  // Returns the number of the new message.
  int begin_send(std::size_t sender) {
    ++now.senders.calls;
    messages_.push_back({sender, Fate::sent});
    return static_cast<int>(messages_.size()) - 1;
  }

  void end_send(const Moment& start, int message, std::string_view outcome) {
    --now.senders.calls;
    // "After the last receiver is gone, every send gives its message back."
    check(outcome == "disconnected" || !is_sequential_ || !start.receivers.is_gone(),
          "chan.counts-ends", "a send says disconnected once the last receiver is gone");
    check(outcome != "disconnected" || now.receivers.ends == 0, "chan.counts-ends",
          "a send says disconnected only if no receiver is left");
    if (outcome == "done") {
      ++now.senders.done;
      // "A channel that holds up to `capacity` messages."
      check(!capacity_ || now.receivers.ends == 0 || length() - now.receivers.calls <= *capacity_,
            "chan.capacity", "a send succeeds only if there is room");
      return;
    }
    check(messages_[message].fate == Fate::sent, "chan.nothing-lost",
          "a message that comes back was not received");
    messages_[message].fate = Fate::refused;
    // "Sends if there is room now."
    if (outcome != "disconnected" && is_sequential_)
      check(capacity_ && most_since(start) >= *capacity_, "chan.looks-before-giving-up",
            "a send gives up only if the channel was full at some moment of the call");
  }

  void begin_receive() { ++now.receivers.calls; }

  // `message` is ignored unless the outcome is "done".
  void end_receive(const Moment& start, int message, std::string_view outcome) {
    --now.receivers.calls;
    if (outcome == "done") return take(message);
    if (outcome == "disconnected") {
      // "Fails once there is none and no sender is left."
      check(now.senders.ends == 0, "chan.counts-ends",
            "a receive says disconnected only if no sender is left");
      check(length() <= now.receivers.calls, "chan.sent-arrives",
            "a receive says disconnected only if no message is left");
    } else if (is_sequential_) {
      // "The next message, if there is one now."
      check(least_since(start) <= 0, "chan.looks-before-giving-up",
            "a receive gives up only if the channel was empty at some moment of the call");
      // "... the remaining messages are still received, and then every receive returns
      // Disconnected."
      check(!start.senders.is_gone() || start.senders.done > start.receivers.done,
            "chan.counts-ends", "a receive says disconnected once senders and messages are gone");
    }
  }

  // "How many messages are in the channel at this moment."
  void check_length(const Moment& start, std::size_t answer) const {
    if (!is_sequential_) return;
    const int least = now.receivers.ends == 0 ? 0 : least_since(start);
    const auto length = static_cast<long long>(answer);
    check(length >= 0 && length >= least && length <= most_since(start), "chan.capacity",
          "len is a length that the channel had during the call");
  }

  // "No wakeup is lost: while a message or room is there, a thread that waits for it is awake."
  void check_sleepers() const {
    check(now.receivers.calls == 0 || !now.senders.is_gone(), "chan.end-wakes-all",
          "no receiver sleeps after the last sender is gone");
    check(now.senders.calls == 0 || !now.receivers.is_gone(), "chan.end-wakes-all",
          "no sender sleeps after the last receiver is gone");
    check(now.receivers.calls == 0 || length() == 0, "no receiver sleeps while there is a message");
    check(now.senders.calls == 0 || is_full(), "no sender sleeps while there is room");
  }

  // The test itself keeps the fields `ends` and `drops` of `now` up to date.
  Moment now;

 private:
  enum class Fate { sent, refused, received };
  struct Entry {
    std::size_t sender;
    Fate fate;
  };

  int least_since(const Moment& start) const {
    return start.senders.done - now.receivers.done - now.receivers.calls;
  }
  int most_since(const Moment& start) const {
    return now.senders.done + now.senders.calls - start.receivers.done;
  }

  // "Each message is received once", and "the messages of one sender are received in the order in
  // which they were sent". So an earlier message of the same sender may be missing only if a
  // receive that is still in progress could have taken it.
  void take(int message) {
    ++now.receivers.done;
    const bool is_known = message >= 0 && message < static_cast<int>(messages_.size());
    check(is_known && messages_[message].fate == Fate::sent, "chan.in-order",
          "a received message was sent, and comes once");
    if (!is_known) return;
    messages_[message].fate = Fate::received;
    int overtaken = 0;
    for (int i = 0; i < message; ++i)
      if (messages_[i].sender == messages_[message].sender && messages_[i].fate == Fate::sent)
        ++overtaken;
    check(overtaken <= now.receivers.calls, "chan.in-order",
          "the messages of one sender arrive in their order");
  }

  std::optional<int> capacity_;
  bool is_sequential_;
  std::vector<Entry> messages_;
};

}  // namespace testkit
