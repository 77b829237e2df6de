// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The part of the channel (task 2c) that the server uses, implemented as a std::deque with one
// sender and one receiver.
// REQUIRES: the receiver outlives the sender.
#pragma once

#include <patina/send.hpp>

#include <condition_variable>
#include <deque>
#include <memory>
#include <mutex>
#include <optional>
#include <utility>

namespace patina::aliases {

template <class T>
struct MessageQueue {
  std::mutex mutex;
  std::condition_variable has_message;
  std::deque<std::optional<T>> messages;  // std::nullopt marks the end: the sender is gone

  void push(std::optional<T> message) {
    const std::lock_guard lock(mutex);
    messages.push_back(std::move(message));
    has_message.notify_one();
  }
};

template <class T>
struct Sender {
  struct Close {
    void operator()(MessageQueue<T>* closed) const { closed->push(std::nullopt); }
  };
  std::unique_ptr<MessageQueue<T>, Close> queue;

  [[nodiscard]] bool send(T message) const {
    queue->push(std::move(message));
    return true;
  }
};

template <class T>
struct Receiver {
  std::unique_ptr<MessageQueue<T>> queue;

  // REQUIRES: each earlier call returned a message.
  [[nodiscard]] std::optional<T> recv() const {
    std::unique_lock lock(queue->mutex);
    queue->has_message.wait(lock, [this] { return !queue->messages.empty(); });
    std::optional<T> message = std::move(queue->messages.front());
    queue->messages.pop_front();
    return message;
  }

  PATINA_UNSAFE_SEND(Receiver, Send<T>);
};

template <class T>
struct Channel {
  Receiver<T> receiver{std::make_unique<MessageQueue<T>>()};
  Sender<T> sender{{receiver.queue.get(), {}}};
};

template <class T>
Channel<T> locked_channel() {
  assert_send<T>();
  return {};
}

}  // namespace patina::aliases
