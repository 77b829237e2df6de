// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Runs `watch` in a bench's copy of the course, and reads the screens that it draws.
//
// Interface:
//   WatchedTerminal terminal(grader, copy, "1b")   starts `watch 1b`; the destructor ends it
//   terminal.next_screen()                         waits for the next screen; nullopt if none comes
//   terminal.skip_screens()                        discards the screens drawn so far
//   terminal.is_preview(screen)                    true if the screen shows the quick run of one
//                                                  test, false if it shows the run of the whole
//                                                  task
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
