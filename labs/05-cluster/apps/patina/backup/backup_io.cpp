// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "backup_io.hpp"

#include <poll.h>

#include <cstdlib>
#include <cstring>

namespace patina::app {

namespace {

// Returns true iff the call that has just failed is worth repeating.
bool await_descriptor(int file, short event) {
  if (errno == EINTR) return true;
  if (errno != EAGAIN) return false;
  pollfd ready{file, event, 0};
  ::poll(&ready, 1, -1);
  return true;
}

}  // namespace

bool write_fully(int file, std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t count = ::write(file, bytes.data(), bytes.size());
    if (count < 0 && !await_descriptor(file, POLLOUT)) return false;
    if (count > 0) bytes.remove_prefix(static_cast<std::size_t>(count));
  }
  return true;
}

std::optional<std::string> read_up_to(int file, std::size_t size) {
  std::string bytes(size, '\0');
  std::size_t done = 0;
  while (done < size) {
    const ssize_t count = ::read(file, bytes.data() + done, size - done);
    if (count == 0) break;
    if (count < 0 && !await_descriptor(file, POLLIN)) return std::nullopt;
    if (count > 0) done += static_cast<std::size_t>(count);
  }
  bytes.resize(done);
  return bytes;
}

bool is_stream(const std::string& path) {
  struct stat status {};
  return path == "-" || (::stat(path.c_str(), &status) == 0 && S_ISFIFO(status.st_mode));
}

// With O_NONBLOCK, a named pipe that nobody else has opened is an error and no endless wait.
OpenedBackup open_stream(const std::string& path, int standard, int flags) {
  BackupDescriptor opened(path == "-" ? ::fcntl(standard, F_DUPFD_CLOEXEC, STDERR_FILENO + 1)
                                      : ::open(path.c_str(), flags | O_NONBLOCK | O_CLOEXEC));
  if (opened.get() < 0) return system_failure(exit_usage, "open the pipe", path.c_str());
  if (::isatty(opened.get()) == 1)
    return unexpected(CommandFailure{
        exit_usage, "a backup is binary, and - is a terminal: use a pipe or a file"});
  return opened;
}

OpenedBackup open_spool() {
  const char* const given = std::getenv("TMPDIR");
  const std::string folder = given != nullptr && *given != '\0' ? given : "/var/tmp";
  std::string name = folder + "/patina-restore-XXXXXX";
  BackupDescriptor spool(::mkostemp(name.data(), O_CLOEXEC));
  if (spool.get() < 0)
    return system_failure(exit_disk, "create a file in $TMPDIR,", folder.c_str());
  ::unlink(name.c_str());
  return spool;
}

unexpected<CommandFailure> system_failure(int code, const char* act, const char* path) {
  const std::string cause = std::strerror(errno);
  return unexpected(CommandFailure{code, std::string("cannot ") + act + " " + path + ": " + cause});
}

unexpected<CommandFailure> no_regular_file(const std::string& path) {
  return unexpected(
      CommandFailure{exit_usage, path + " is no regular file: name one, or - for a pipe"});
}

}  // namespace patina::app
