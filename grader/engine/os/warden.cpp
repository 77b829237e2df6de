// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/os/process_tree.hpp>
#include <grader/engine/os/warden.hpp>

#include <signal.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>

#include <algorithm>

namespace grader::os {
namespace {

// At `value` the system sends the limit's own signal; at the hard one SIGKILL, which says nothing.
void limit(__rlimit_resource what, rlim_t value, rlim_t room = 0) {
  const rlimit both{value, value + room};
  ::setrlimit(what, &both);
}

// The warden does not exec, so close-on-exec does not rid it of the pipes that other jobs of ours
// have open at this moment. closefrom() works on kernels before 5.9, too; close_range() does not.
void close_all_but(std::array<int, 4> kept) {
  std::sort(kept.begin(), kept.end());
  for (int fd = 3; fd < kept.back(); ++fd)
    if (!std::binary_search(kept.begin(), kept.end(), fd)) ::close(fd);
  ::closefrom(kept.back() + 1);
}

// Runs between fork and exec: nothing but system calls.
[[noreturn]] void become_judged(const Job& job, Channels& channels, char* const* arguments,
                                char* const* environment) {
  ::setsid();
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  const int null = ::open("/dev/null", O_RDONLY);
  // First out of the way of the fixed numbers, then onto them: dup2 onto itself keeps CLOEXEC.
  const int assignment = ::fcntl(channels.assignment.read, F_DUPFD_CLOEXEC, 10);
  const int records = ::fcntl(channels.records.write, F_DUPFD_CLOEXEC, 10);
  ::dup2(null, STDIN_FILENO);
  ::dup2(channels.output.write, STDOUT_FILENO);
  ::dup2(channels.output.write, STDERR_FILENO);
  ::dup2(assignment, assignment_fd);
  ::dup2(records, records_fd);
  ::prctl(PR_SET_PTRACER, PR_SET_PTRACER_ANY);  // where Yama lets only parents trace: gdb is none
  limit(RLIMIT_CORE, 0);
  limit(RLIMIT_CPU, static_cast<rlim_t>(job.limits.cpu_ms / 1000 + 2), 2);
  limit(RLIMIT_FSIZE, rlim_t{64} << 20);
  keep_addresses_fixed();
  sigset_t none;
  ::sigemptyset(&none);
  ::sigprocmask(SIG_SETMASK, &none, nullptr);
  if (::chdir(job.folder.c_str()) != 0) ::_exit(127);
  ::execve(arguments[0], arguments, environment);  // the program, or its sandbox
  ::_exit(127);
}

}  // namespace

void become_warden(const Job& job, Channels& channels, char* const* arguments,
                   char* const* environment) {
  ::prctl(PR_SET_CHILD_SUBREAPER, 1);
  ::prctl(PR_SET_PDEATHSIG, SIGTERM);  // if the supervisor is killed, we still end what we watch
  close_all_but({channels.assignment.read, channels.records.write, channels.output.write,
                 channels.status.write});
  sigset_t awaited;
  ::sigemptyset(&awaited);
  ::sigaddset(&awaited, SIGCHLD);
  for (const int signal : {SIGTERM, SIGINT, SIGQUIT, SIGHUP}) ::sigaddset(&awaited, signal);
  ::sigprocmask(SIG_BLOCK, &awaited, nullptr);
  sigset_t endured;  // a supervisor that is gone does not keep us from ending what we watch
  ::sigemptyset(&endured);
  ::sigaddset(&endured, SIGPIPE);
  ::sigprocmask(SIG_BLOCK, &endured, nullptr);
  const pid_t judged = ::fork();
  if (judged == 0) become_judged(job, channels, arguments, environment);
  // Only the judged process may hold these, or their ends would never be seen.
  channels.assignment.close_read();
  channels.records.close_write();
  channels.output.close_write();
  [[maybe_unused]] ssize_t ignored = ::write(channels.status.write, &judged, sizeof judged);

  WardenReport report;
  bool is_over = judged < 0;
  while (!is_over) {
    siginfo_t info;
    const int number = ::sigwaitinfo(&awaited, &info);
    if (number > 0 && number != SIGCHLD) break;
    int status = 0;
    pid_t ended = 0;
    while ((ended = ::waitpid(-1, &status, WNOHANG)) > 0) {
      if (ended != judged) continue;
      report.wait_status = status;
      is_over = true;
    }
  }
  const int left = end_descendants();
  report.orphans = is_over ? left : 0;
  rusage use{};
  ::getrusage(RUSAGE_CHILDREN, &use);
  report.cpu_ms = (use.ru_utime.tv_sec + use.ru_stime.tv_sec) * 1000 +
                  (use.ru_utime.tv_usec + use.ru_stime.tv_usec) / 1000;
  ignored = ::write(channels.status.write, &report, sizeof report);
  ::_exit(0);
}

}  // namespace grader::os
