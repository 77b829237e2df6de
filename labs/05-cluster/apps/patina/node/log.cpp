// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "log.hpp"

#include <poll.h>
#include <unistd.h>

#include <atomic>
#include <cerrno>
#include <condition_variable>
#include <deque>
#include <mutex>
#include <string_view>
#include <thread>

namespace patina::app {

namespace {

// These are not members of LogQueue, because close_log() may run in a signal handler, where it must
// neither create the queue nor take its lock.
std::atomic<std::size_t> unwritten_bytes = 0;  // queued lines, plus the line being written
std::atomic<bool> is_closed = false;

bool write_to_stderr(std::string_view text) {
  while (!text.empty()) {
    const ssize_t written = ::write(STDERR_FILENO, text.data(), text.size());
    pollfd writable{STDERR_FILENO, POLLOUT, 0};
    if (written >= 0)
      text.remove_prefix(static_cast<std::size_t>(written));
    else if (errno == EAGAIN)
      ::poll(&writable, 1, -1);
    else if (errno != EINTR)
      return false;
  }
  return true;
}

class LogQueue {
 public:
  // The queue is never destroyed, because its thread may still be blocked when the process exits.
  static LogQueue& instance() {
    static auto* const queue = new LogQueue;
    return *queue;
  }

  static bool is_full() { return unwritten_bytes >= bytes_max; }
  void push(std::string line) {
    // Count the line before checking is_closed, so that close_log() waits for every accepted line.
    unwritten_bytes += line.size();
    if (is_closed) {
      unwritten_bytes -= line.size();
      return;
    }
    const std::lock_guard lock(mutex_);
    lines_.push_back(std::move(line));
    changed_.notify_one();
  }

  std::atomic<std::uint64_t> dropped = 0;
  std::atomic<std::uint64_t> unreported = 0;  // lines lost to a full queue, not yet reported

 private:
  static constexpr std::size_t bytes_max = 1 << 20;

  LogQueue() { std::thread(&LogQueue::write_all, this).detach(); }

  [[noreturn]] void write_all() {
    for (std::unique_lock lock(mutex_);;) {
      changed_.wait(lock, [this] { return !lines_.empty(); });
      const std::string line = std::move(lines_.front());
      lines_.pop_front();
      lock.unlock();
      if (!write_to_stderr(line)) ++dropped;
      unwritten_bytes -= line.size();
      lock.lock();
    }
  }

  std::mutex mutex_;
  std::condition_variable changed_;
  std::deque<std::string> lines_;
};

void wait_a_second_for_the_reader() {
  for (int waited_ms = 0; waited_ms < 1000 && unwritten_bytes > 0; ++waited_ms)
    ::poll(nullptr, 0, 1);
}

}  // namespace

void Log::operator()(const seeing::LogLine& line) const {
  LogQueue& queue = LogQueue::instance();
  if (LogQueue::is_full()) {
    ++queue.dropped;
    ++queue.unreported;
    return;
  }
  const auto push = [&, now = now_ms()](const seeing::LogLine& each) {
    queue.push((is_json_ ? as_json(each, now) : as_text(each, now)) + "\n");
  };
  if (const std::uint64_t count = queue.unreported.exchange(0); count > 0)
    push({std::to_string(count) + " log lines were dropped, because their reader was too slow"});
  push(line);
}

std::uint64_t dropped_log_lines() { return LogQueue::instance().dropped; }

int end_log(int code, const std::string& sentence) {
  if (!sentence.empty()) LogQueue::instance().push(sentence + "\n");
  wait_a_second_for_the_reader();
  return code;
}

void close_log() {
  is_closed = true;
  wait_a_second_for_the_reader();
}

}  // namespace patina::app
