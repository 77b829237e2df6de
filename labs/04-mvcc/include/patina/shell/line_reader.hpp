// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// LineReader: the lines that somebody types, or that a script holds.
//
// Interface:
//   LineReader lines(in)        a stream; std::cin at a terminal gets a prompt
//   lines.is_terminal()         does a person type?
//   lines.read("patina> ")      the next line, without its end; none at the end of the input
//
// At a terminal lines can be edited, and the arrow keys bring earlier ones back, where libedit was
// there when this was compiled. Everywhere else a line is read as it is, and no prompt is printed.
// Thread rule: one thread, and one LineReader for the terminal: libedit has one state for all.
#pragma once

#include <patina/storage/text_lines.hpp>

#include <cstdlib>
#include <iostream>
#include <istream>
#include <memory>
#include <optional>
#include <string>

#include <termios.h>
#include <unistd.h>

#ifdef PATINA_HAS_LIBEDIT  // the build has found the library, and links it
#include <editline/readline.h>
#endif

namespace patina::shell {

class LineReader {
 public:
  explicit LineReader(std::istream& in)
      : lines_(in), is_terminal_(&in == &std::cin && ::isatty(STDIN_FILENO) != 0) {}

  bool is_terminal() const { return is_terminal_; }

  std::optional<std::string> read(const std::string& prompt) {
    if (is_terminal_) return read_terminal(prompt);
    std::string line;
    if (!lines_.read(line)) return std::nullopt;
    return line;
  }

 private:
  static std::optional<std::string> read_terminal(const std::string& prompt) {
#ifdef PATINA_HAS_LIBEDIT
    struct Free {
      void operator()(char* text) const noexcept { std::free(text); }
    };
    // libedit turns the suspend key on for each line, and also sends SIGTSTP itself when it reads
    // a Ctrl-Z. If the key is off, as ./grade leaves it in a container, no shell could resume this
    // program. See "setty" and "bind" in editrc(5).
    termios terminal{};
    ::rl_pre_input_hook = nullptr;
    if (::tcgetattr(STDIN_FILENO, &terminal) == 0 && terminal.c_cc[VSUSP] == _POSIX_VDISABLE)
      ::rl_pre_input_hook = [](auto...) {
        ::rl_parse_and_bind("bind ^Z ed-unassigned");
        return ::rl_parse_and_bind("setty -d -susp");
      };
    const std::unique_ptr<char, Free> typed(::readline(prompt.c_str()));
    if (!typed) return std::nullopt;
    if (*typed != '\0') ::add_history(typed.get());
    return std::string(typed.get());
#else
    std::cout << prompt << std::flush;
    std::string line;
    if (!std::getline(std::cin, line)) return std::nullopt;
    return line;
#endif
  }

  storage::TextLines lines_;
  bool is_terminal_;
};

}  // namespace patina::shell
