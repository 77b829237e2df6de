// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/tools/watch.hpp>

#include <poll.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <set>
#include <string>
#include <thread>

namespace grader {
namespace fs = std::filesystem;
namespace {

using Clock = std::chrono::steady_clock;

constexpr int quiet_ms = 50;
constexpr int polling_ms = 300;

int ms_until(Clock::time_point moment) {
  const auto left = std::chrono::ceil<std::chrono::milliseconds>(moment - Clock::now());
  return static_cast<int>(std::max<std::int64_t>(left.count(), 0));
}

bool is_watched(const fs::path& file) {
  static const std::set<std::string> kinds = {".hpp", ".h", ".cpp", ".cc", ".ipp"};
  const std::string name = file.filename().string();
  if (name == "attacks.txt") return true;  // of task 3j; other text files are notes
  return kinds.contains(file.extension().string()) && !name.starts_with(".") &&
         !name.starts_with("#");
}

// Polled, because a handler of SIGWINCH would also interrupt the system calls of a run.
std::pair<int, int> size_of_terminal(int fd) {
  winsize size{};
  ::ioctl(fd, TIOCGWINSZ, &size);
  return {size.ws_row, size.ws_col};
}

}  // namespace

std::vector<fs::path> folders_to_watch(const Course& course,
                                       const std::vector<const Test*>& tests) {
  std::set<fs::path> folders;
  for (const Lab& lab : course.labs) folders.insert(course.root / "labs" / lab.folder / "src");
  for (const Test* test : tests)
    folders.insert(course.root / "labs" / course.lab_of(course.task_of(*test)).folder / "tests" /
                   test->task);
  return {folders.begin(), folders.end()};
}

FileWatch::FileWatch(std::vector<fs::path> folders, bool wants_polling)
    : folders_(std::move(folders)) {
  if (!wants_polling) notices_ = os::Notices(folders_);
  known_ = look();
}

FileWatch::Files FileWatch::look() const {
  Files files;
  for (const fs::path& folder : folders_) {
    std::error_code error;
    for (fs::recursive_directory_iterator at(folder, error), end; !error && at != end;
         at.increment(error)) {
      if (!is_watched(at->path())) continue;
      struct stat about {};
      if (::stat(at->path().c_str(), &about) != 0) continue;  // gone since: it will be missed
      const std::int64_t changed_ns = about.st_ctim.tv_sec * 1'000'000'000 + about.st_ctim.tv_nsec;
      files[at->path()] = {changed_ns, static_cast<std::uintmax_t>(about.st_size)};
    }
  }
  return files;
}

std::vector<fs::path> FileWatch::changes() {
  const Files now = look();
  std::set<fs::path> changed;
  for (const auto& [file, stamp] : now) {
    const auto before = known_.find(file);
    if (before == known_.end() || before->second != stamp) changed.insert(file);
  }
  for (const auto& [file, stamp] : known_)
    if (!now.contains(file)) changed.insert(file);
  known_ = now;
  return {changed.begin(), changed.end()};
}

std::vector<fs::path> FileWatch::changes_until_quiet() {
  std::set<fs::path> seen;
  for (std::vector<fs::path> found = changes(); !found.empty(); found = changes()) {
    seen.insert(found.begin(), found.end());
    std::this_thread::sleep_for(std::chrono::milliseconds(quiet_ms));
  }
  next_look_ = Clock::now() + std::chrono::milliseconds(polling_ms);
  return {seen.begin(), seen.end()};
}

std::optional<WatchEvent> FileWatch::wait_for(int input_fd, int patience_ms) {
  const auto deadline = Clock::now() + std::chrono::milliseconds(patience_ms);
  do {
    const auto size = size_of_terminal(input_fd);
    if (std::exchange(terminal_size_, size).value_or(size) != size)
      return WatchEvent{WatchEvent::Kind::resized, 0, {}};
    pollfd fds[2] = {{notices_.fd(), POLLIN, 0}, {input_fd, POLLIN, 0}};
    if (::poll(fds, 2, ms_until(std::min(deadline, next_look_))) < 0 && errno != EINTR)
      return WatchEvent{};
    if (fds[0].revents != 0) notices_.drain();
    if (fds[0].revents != 0 || ms_until(next_look_) == 0) {
      if (auto files = changes_until_quiet(); !files.empty())
        return WatchEvent{WatchEvent::Kind::changed, 0, std::move(files)};
    }
    if (fds[1].revents == 0) continue;
    char key = 0;
    if (::read(input_fd, &key, 1) != 1) return WatchEvent{};
    return WatchEvent{WatchEvent::Kind::key, key, {}};
  } while (ms_until(deadline) > 0);
  return std::nullopt;
}

void enqueue(std::deque<WatchEvent>& queue, const WatchEvent& event) {
  const auto is_equal = [&](const WatchEvent& waiting) {
    return waiting.kind == event.kind && waiting.key == event.key;
  };
  const auto first = std::ranges::find_if(queue, is_equal);
  if (event.kind == WatchEvent::Kind::changed && first != queue.end()) {
    for (const std::filesystem::path& file : event.files)
      if (std::ranges::count(first->files, file) == 0) first->files.push_back(file);
  } else if (std::ranges::count_if(queue, is_equal) < equal_events_max) {
    queue.push_back(event);
  }
}

WatchEvent FileWatch::wait(int input_fd) {
  for (;;)
    if (std::optional<WatchEvent> event = wait_for(input_fd, polling_ms)) return *event;
}

}  // namespace grader
