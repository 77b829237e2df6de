// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/cli/progress.hpp>
#include <grader/cli/terminal.hpp>
#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/course/translation.hpp>
#include <grader/report/time_left.hpp>

#include <unistd.h>

#include <chrono>
#include <condition_variable>
#include <cstdio>
#include <filesystem>
#include <memory>
#include <mutex>
#include <thread>

namespace grader {
namespace {

std::mutex line_mutex;  // guards is_line_shown, and the terminal's last line
bool is_line_shown = false;

void show_line(const std::string& text) {
  std::fprintf(stderr, "\r\033[K%s", text.c_str());
  std::fflush(stderr);
  is_line_shown = true;
}

// The engine works in English meanwhile.
template <class... Values>
std::string say_translated(std::string_view id, const Values&... values) {
  const std::string* const text = current_translation().find(sentence(id));
  return text == nullptr ? say(id, values...) : fmt::format(fmt::runtime(*text), values...);
}

std::string sentence_of(std::string_view stage, int done, int total, std::string_view what) {
  if (stage == "build" && total == 0) return say_translated("progress.build-begins");
  return say_translated("progress." + std::string(stage), done, total, what);
}

// Mutants take about equally long, so the first few foretell the rest.
class ProofEstimate {
 public:
  std::string added_to(const std::string& text, int done, int total) {
    const auto now = std::chrono::steady_clock::now();
    if (done <= 1) began_ = now;
    const auto spent = std::chrono::floor<std::chrono::seconds>(now - began_);
    if (done <= 1 || spent < std::chrono::seconds(20)) return text;
    const auto left = time_at_same_pace(spent, done - 1, total - done);
    return say("progress.left", text, std::chrono::ceil<std::chrono::minutes>(left).count());
  }

 private:
  std::chrono::steady_clock::time_point began_;
};

// Shows that the work goes on. It has a thread of its own, because a compiler may say nothing for a
// minute. A terminal's line counts the seconds; logs and pipes get a line twice a minute.
class Ticker {
 public:
  explicit Ticker(bool is_terminal)
      : is_terminal_(is_terminal), thread_([this](const std::stop_token& stop) { tick(stop); }) {}

  void tell(std::string text) {
    const std::lock_guard lock(line_mutex);
    text_ = std::move(text);
    if (is_terminal_) show_line(line());
  }

 private:
  std::string line() const {
    return seconds_ < 3 ? text_ : say_translated("progress.so-far", text_, seconds_);
  }

  void tick(const std::stop_token& stop) {
    std::unique_lock lock(line_mutex);
    for (;;) {
      wake_.wait_for(lock, stop, std::chrono::seconds(1), [] { return false; });
      if (stop.stop_requested()) return;
      ++seconds_;
      if (text_.empty()) continue;
      if (is_terminal_ && is_line_shown) show_line(line());
      if (!is_terminal_ && seconds_ % 30 == 15) std::fprintf(stderr, "%s\n", line().c_str());
    }
  }

  const bool is_terminal_;
  int seconds_ = 0;
  std::condition_variable_any wake_;
  std::string text_;
  std::jthread thread_;  // last: it uses all of the above
};

// Whole or not at all: a course platform must never read half a report.
bool replace_report(const std::filesystem::path& file, const std::string& report) {
  const std::filesystem::path draft = file.string() + ".part";
  std::error_code error;
  std::filesystem::create_directories(file.parent_path(), error);
  if (write_through(draft, report)) {
    std::filesystem::rename(draft, file, error);
    if (!error) return true;
  }
  std::filesystem::remove(draft, error);
  return false;
}

}  // namespace

Progress progress_line(const Context&) {
  const auto ticker = std::make_shared<Ticker>(::isatty(STDERR_FILENO) != 0 && !is_dumb_terminal());
  const auto estimate = std::make_shared<ProofEstimate>();
  return [ticker, estimate](std::string_view stage, int done, int total, std::string_view what) {
    if (stage == "error") {
      clear_progress();
      return fmt::print(stderr, "{}\n", what);
    }
    const std::string text = sentence_of(stage, done, total, what);
    ticker->tell(stage == "prove" ? estimate->added_to(text, done, total) : text);
  };
}

void clear_progress() {
  const std::lock_guard lock(line_mutex);
  if (is_line_shown) std::fputs("\r\033[K", stderr);
  is_line_shown = false;
}

void deliver(const std::string& report, const std::string& file) {
  if (file.empty()) {
    std::fwrite(report.data(), 1, report.size(), stdout);
    std::fflush(stdout);
    return;
  }
  const bool is_written =
      is_link_or_stream(file) ? write_through(file, report) : replace_report(file, report);
  if (!is_written) throw UsageError(say("deliver.cannot-write", file));
}

}  // namespace grader
