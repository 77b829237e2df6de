// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Waits for a source file to be saved, a key to be pressed, or the terminal to change its size.
//
// Interface:
//   FileWatch watch(folders, poll)     the C++ files below `folders`, as they are now
//   watch.wait(input)                  the next event; `input` is where keys come from
//   watch.wait_for(input, ms)          the same, or nothing if none has begun within that time
//
// What has changed is always found by looking at the files (size, and the time of change, which no
// copy or move can set). It looks every 300 ms, and at once when the system sends a notice. So
// editors that write aside and rename, files that come and go, and mounts that drop their notices
// need no rules of their own. Invariants: an event comes once 50 ms have passed without a further
// change; a file that is only read, and any file that is not C++, is no event.
// Thread rule: one thread at a time.
#pragma once

#include <grader/course/manifest.hpp>
#include <grader/engine/os/os_notice.hpp>

#include <chrono>
#include <cstdint>
#include <deque>
#include <filesystem>
#include <map>
#include <optional>
#include <utility>
#include <vector>

namespace grader {

struct WatchEvent {
  enum class Kind { changed, key, resized, closed };  // closed: the terminal is gone
  Kind kind = Kind::closed;
  char key = 0;
  std::vector<std::filesystem::path> files;  // what changed, came or went
};

// Keeps a queue small, whatever is typed or saved: it holds one save, with all changed files, and
// at most this many of any other event, such as presses of one key.
inline constexpr int equal_events_max = 16;
void enqueue(std::deque<WatchEvent>& queue, const WatchEvent& event);

// The learner's sources of all labs, and the folders of these tests.
std::vector<std::filesystem::path> folders_to_watch(const Course& course,
                                                    const std::vector<const Test*>& tests);

class FileWatch {
 public:
  FileWatch(std::vector<std::filesystem::path> folders, bool wants_polling);

  WatchEvent wait(int input_fd);
  std::optional<WatchEvent> wait_for(int input_fd, int patience_ms);
  bool is_polling() const { return notices_.fd() < 0; }

 private:
  using Stamp = std::pair<std::int64_t, std::uintmax_t>;  // time of change, size
  using Files = std::map<std::filesystem::path, Stamp>;

  Files look() const;
  std::vector<std::filesystem::path> changes();
  std::vector<std::filesystem::path> changes_until_quiet();

  std::vector<std::filesystem::path> folders_;
  os::Notices notices_;
  Files known_;
  std::chrono::steady_clock::time_point next_look_;
  std::optional<std::pair<int, int>> terminal_size_;
};

}  // namespace grader
