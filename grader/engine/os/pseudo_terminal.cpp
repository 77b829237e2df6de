// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/os/own_children.hpp>
#include <grader/engine/os/pseudo_terminal.hpp>

#include <fcntl.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <cstdlib>

namespace grader::os {

// If no pseudo-terminal can be opened, read() behaves as if the terminal were closed.
PseudoTerminal::PseudoTerminal(const Command& command)
    : master_(::posix_openpt(O_RDWR | O_NOCTTY | O_CLOEXEC)) {
  std::array<char, 128> name{};
  if (master_ < 0 || ::grantpt(master_) != 0 || ::unlockpt(master_) != 0 ||
      ::ptsname_r(master_, name.data(), name.size()) != 0)
    return;
  const winsize size{40, 100, 0, 0};
  ::ioctl(master_, TIOCSWINSZ, &size);
  std::vector<std::string> words = {"env"};
  words.insert(words.end(), command.environment.begin(), command.environment.end());
  words.insert(words.end(), command.arguments.begin(), command.arguments.end());
  std::vector<char*> arguments = pointers_to(words);
  const int inside = ::open(name.data(), O_RDWR | O_NOCTTY | O_CLOEXEC);
  if (inside < 0) return;
  child_ = fork_own();
  if (child_ == 0) {
    ::setsid();
    ::ioctl(inside, TIOCSCTTY, 0);  // so that the child gets SIGHUP when the bench exits
    for (const int fd : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) ::dup2(inside, fd);
    if (::chdir(command.folder.c_str()) == 0) ::execvp(arguments[0], arguments.data());
    ::_exit(127);
  }
  ::close(inside);
}

PseudoTerminal::~PseudoTerminal() {
  if (child_ > 0) {
    ::kill(-child_, SIGINT);  // as Ctrl-C does
    ::close(master_);
    wait_own(child_);
  } else if (master_ >= 0) {
    ::close(master_);
  }
}

std::optional<std::string> PseudoTerminal::read(int patience_ms) const {
  if (child_ < 0) return std::nullopt;
  pollfd output{master_, POLLIN, 0};
  if (::poll(&output, 1, patience_ms) <= 0) return "";
  std::array<char, 4096> buffer{};
  const ssize_t count = ::read(master_, buffer.data(), buffer.size());
  if (count <= 0) return std::nullopt;
  return std::string(buffer.data(), static_cast<std::size_t>(count));
}

}  // namespace grader::os
