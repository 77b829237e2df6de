// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Runs a program in a pseudo-terminal of 100 columns by 40 rows, so that a bench can read its
// screen.
//
// Interface:
//   PseudoTerminal terminal(command)   starts the program; the destructor stops it
//   terminal.read(patience_ms)         the program's output since the last call; nullopt once the
//                                      program has closed the terminal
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
