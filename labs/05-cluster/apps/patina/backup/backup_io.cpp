// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "backup_io.hpp"

#include <poll.h>

#include <array>
#include <chrono>
#include <cstdlib>
#include <cstring>
#include <thread>

namespace patina::app {

namespace {

// Call this after a failed read or write. Returns true iff that call should be repeated. After
// EAGAIN, it first waits until the descriptor is ready.
bool await_descriptor(int file, short event) {
  if (errno == EINTR) return true;
  if (errno != EAGAIN) return false;
  pollfd ready{file, event, 0};
  ::poll(&ready, 1, -1);
  return true;
}

// How long to wait for the other end of a named pipe. A blocking open() would wait forever.
constexpr std::chrono::milliseconds other_end_wait_max{10'000};

int open_pipe_to_write(const std::string& path) {
  constexpr std::chrono::milliseconds pause{50};
  for (std::chrono::milliseconds waited{0};; waited += pause) {
    const int file = ::open(path.c_str(), O_WRONLY | O_NONBLOCK | O_CLOEXEC);
    if (file >= 0 || errno != ENXIO || waited >= other_end_wait_max) return file;
    std::this_thread::sleep_for(pause);
  }
}

// Returns true iff the pipe is empty and has no writer. tee() returns 0 in just that case, and
// unlike read() it removes no data from the pipe.
bool lacks_writer(int file) {
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0) return false;
  const BackupDescriptor reading(ends[0]), writing(ends[1]);
  return ::tee(file, writing.get(), 1, SPLICE_F_NONBLOCK) == 0;
}

// Waits for a writer with poll(), because read() would report the end of the file until a writer
// has opened the pipe.
int open_pipe_to_read(const std::string& path) {
  const int file = ::open(path.c_str(), O_RDONLY | O_NONBLOCK | O_CLOEXEC);
  if (file < 0) return file;
  pollfd ready{file, POLLIN, 0};
  if (::poll(&ready, 1, other_end_wait_max.count()) != 0 || !lacks_writer(file)) return file;
  ::close(file);
  errno = ENXIO;
  return -1;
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

OpenedBackup open_stream(const std::string& path, int standard, int flags) {
  BackupDescriptor opened(path == "-" ? ::fcntl(standard, F_DUPFD_CLOEXEC, STDERR_FILENO + 1)
                          : flags == O_RDONLY ? open_pipe_to_read(path)
                                              : open_pipe_to_write(path));
  if (opened.get() < 0 && errno == ENXIO)
    return unexpected(CommandFailure{exit_usage, "nobody has opened the other end of the pipe " +
                                                     path + ": start that program first"});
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
