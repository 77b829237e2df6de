// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A `watch` that runs in a bench's copy of the course, and the screens that it draws.
//
// Interface:
//   WatchedTerminal terminal(grader, copy, "1b")   starts `watch 1b`; the destructor ends it
//   terminal.next_screen()                         waits for it; nothing if it never comes
//   terminal.skip_screens()                        forgets those that are drawn by now
//   terminal.is_preview(screen)                    is it of a preview, and not of the whole task?
//
// Thread rule: one thread.
#pragma once

#include <grader/engine/os/pseudo_terminal.hpp>

#include <filesystem>
#include <optional>
#include <string>

namespace grader {

class WatchedTerminal {
 public:
  WatchedTerminal(const std::filesystem::path& grader, const std::filesystem::path& copy,
                  const std::string& what);

  std::optional<std::string> next_screen();
  void skip_screens();
  bool is_preview(const std::string& screen) const;

 private:
  os::PseudoTerminal terminal_;
  const std::string preview_mark_;
  std::string unread_;
};

}  // namespace grader
