// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A program in a terminal of its own, 100 columns by 40 rows, for a bench to read and type in.
//
// Interface:
//   PseudoTerminal terminal(command)   starts it; the destructor ends it
//   terminal.read(patience_ms)         what it has printed since the last call; nothing once it has
//                                      closed the terminal
//
// Thread rule: one thread.
#pragma once

#include <grader/engine/os/os.hpp>

#include <sys/types.h>

#include <optional>
#include <string>

namespace grader::os {

class PseudoTerminal {
 public:
  explicit PseudoTerminal(const Command& command);
  ~PseudoTerminal();
  PseudoTerminal(const PseudoTerminal&) = delete;
  PseudoTerminal& operator=(const PseudoTerminal&) = delete;

  std::optional<std::string> read(int patience_ms) const;

 private:
  int master_;
  pid_t child_ = -1;
};

}  // namespace grader::os
