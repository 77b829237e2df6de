// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "process_setup.hpp"

#include "cli/options.hpp"
#include "log.hpp"

#include <patina/base/hooks.hpp>

#include <sys/stat.h>
#include <unistd.h>

#include <csignal>
#include <cstdlib>
#include <exception>
#include <new>
#include <string_view>
#include <system_error>

namespace patina::app {

namespace {

// Safe to call in a signal handler. The alarm ends the process if the write blocks, as it can on a
// pipe that nobody reads.
[[noreturn]] void exit_for_limit(std::string_view line) {
  close_log();
  ::alarm(2);
  [[maybe_unused]] const ssize_t written = ::write(STDERR_FILENO, line.data(), line.size());
  std::_Exit(exit_limit);
}

[[noreturn]] void exit_for_memory() {
  exit_for_limit("out of memory: raise the limit (ulimit -v, ulimit -d), or lower --memory\n");
}

// std::thread and asio throw when a resource limit is reached. This function exits with a clear
// message in those cases. Any other uncaught exception is a bug.
void exit_if_limit_was_thrown() {
  try {
    if (const std::exception_ptr thrown = std::current_exception()) std::rethrow_exception(thrown);
  } catch (const std::bad_alloc&) {
    exit_for_memory();
  } catch (const std::system_error& error) {
    if (error.code().value() == EAGAIN)
      exit_for_limit(
          "cannot start a thread: raise the limit of processes (ulimit -u, TasksMax) "
          "or of memory (ulimit -v)\n");
    if (error.code().value() == EMFILE || error.code().value() == ENFILE)
      exit_for_limit("Too many open files: raise the limit (ulimit -n)\n");
  } catch (...) {
    return;
  }
}

// Writes the queued log lines before the process aborts, because they may show what led to the bug.
void flush_log_at_abort() {
  base::hooks.assertion = [](std::string_view, const std::source_location&) { close_log(); };
  std::signal(SIGABRT, [](int) {
    close_log();
    std::signal(SIGABRT, SIG_DFL);
    std::raise(SIGABRT);
  });
}

}  // namespace

void set_up_process() {
  ::umask(S_IRWXG | S_IRWXO);
  std::signal(SIGPIPE, SIG_IGN);
  std::signal(SIGXFSZ, SIG_IGN);
  std::signal(SIGXCPU,
              [](int) { exit_for_limit("out of CPU time: lift the limit (ulimit -t)\n"); });
  std::set_new_handler(exit_for_memory);
  static const std::terminate_handler usual = std::get_terminate();
  std::set_terminate([] {
    exit_if_limit_was_thrown();
    close_log();
    usual();
  });
  flush_log_at_abort();
}

void hide_rows(const std::filesystem::path& folder) {
  namespace fs = std::filesystem;
  std::error_code error;
  const fs::perms allowed = fs::status(folder / "identity.0", error).permissions();
  const fs::perms others = fs::perms::group_all | fs::perms::others_all;
  const fs::perms removed = error ? others : others & ~allowed;
  for (const char* const name : {"rows.db", "rows.db-wal", "rows.db-shm"})
    fs::permissions(folder / name, removed, fs::perm_options::remove, error);
}

}  // namespace patina::app
