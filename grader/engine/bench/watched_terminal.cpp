// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/bench/watched_terminal.hpp>

#include <chrono>

namespace grader {

WatchedTerminal::WatchedTerminal(const std::filesystem::path& grader,
                                 const std::filesystem::path& copy, const std::string& what)
    : terminal_({{grader.string(), "watch", what},
                 copy,
                 {"CCACHE_DISABLE=1", "PATINA_ROOT=" + copy.string(), "PATINA_LANG=en",
                  "TERM=xterm", "NO_COLOR=1"},
                 {}}),
      preview_mark_(say("watch.preview", what)) {}

// Every screen ends with the line that lists the keyboard shortcuts.
std::optional<std::string> WatchedTerminal::next_screen() {
  const std::string keys = say("watch.keys");
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::minutes(20);
  while (!has(unread_, keys)) {
    const std::optional<std::string> piece = terminal_.read(1000);
    if (!piece || std::chrono::steady_clock::now() > deadline) return std::nullopt;
    unread_ += *piece;
  }
  std::string screen = unread_.substr(0, unread_.find(keys));
  unread_.erase(0, screen.size() + keys.size());
  return screen;
}

void WatchedTerminal::skip_screens() {
  unread_.clear();
  std::optional<std::string> piece = terminal_.read(0);
  while (piece && !piece->empty()) piece = terminal_.read(0);
}

bool WatchedTerminal::is_preview(const std::string& screen) const {
  return has(screen, preview_mark_);
}

}  // namespace grader
