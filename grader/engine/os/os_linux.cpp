// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Linux: helper programs. Judged programs are os_linux_supervise.cpp's business.
#include <grader/engine/os/cgroup.hpp>
#include <grader/engine/os/interruption.hpp>
#include <grader/engine/os/os.hpp>
#include <grader/engine/os/own_children.hpp>
#include <grader/engine/os/process_tree.hpp>
#include <grader/engine/os/waiting.hpp>

#include <fcntl.h>
#include <poll.h>
#include <sched.h>
#include <sys/personality.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstdlib>
#include <fstream>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

extern char** environ;

namespace grader::os {
namespace {

// Each name once: of two equal ones a program takes the first, and a shell the last.
std::vector<std::string> environment_with(const std::vector<std::string>& additions) {
  std::vector<std::string> all = additions;
  for (char** entry = environ; *entry != nullptr; ++entry) {
    const std::string_view inherited = *entry;
    const std::string_view name = inherited.substr(0, inherited.find('=') + 1);
    if (std::none_of(additions.begin(), additions.end(),
                     [&](const std::string& one) { return one.starts_with(name); }))
      all.emplace_back(inherited);
  }
  return all;
}

// In a sandbox: what a stranger's code may read, so none of our settings but where programs are.
std::vector<std::string> bare_environment(const std::vector<std::string>& additions) {
  std::vector<std::string> all = additions;
  for (const char* name : {"PATH", "CXX"})
    if (const char* const value = std::getenv(name)) all.push_back(std::string(name) + "=" + value);
  return all;
}

// What a compiler may use that reads untrusted code: several times what the slowest file of the
// course takes. In a sandbox root can't raise a limit either.
void limit_compiler() {
  constexpr rlim_t seconds = 600;
  const std::pair<__rlimit_resource, rlim_t> limits[] = {{RLIMIT_CPU, seconds},
                                                         {RLIMIT_AS, rlim_t{4} << 30},
                                                         {RLIMIT_FSIZE, rlim_t{1} << 30},
                                                         {RLIMIT_CORE, 0}};
  for (const auto& [what, value] : limits) {
    const rlimit both{value, value};
    ::setrlimit(what, &both);
  }
}

[[noreturn]] void exec_helper(const Command& command, int output, std::vector<char*>& arguments,
                              std::vector<char*>& environment) {
  const int null = ::open("/dev/null", O_RDONLY);
  ::dup2(null, STDIN_FILENO);
  ::dup2(output, STDOUT_FILENO);
  ::dup2(output, STDERR_FILENO);
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (!command.sandbox.empty()) limit_compiler();
  if (!command.folder.empty() && ::chdir(command.folder.c_str()) != 0) ::_exit(127);
  ::execvpe(arguments[0], arguments.data(), environment.data());
  ::_exit(127);
}

// The time that a helper has in all, whether it writes, is silent, or has closed its output.
class HelperDeadline {
 public:
  explicit HelperDeadline(int seconds) : limit_ms_(std::int64_t{seconds} * 1000) {}

  // Both return false if the time is used up first. Without a limit they leave waiting to others.
  bool await_output(int fd) {
    for (pollfd output{fd, POLLIN, 0}; limit_ms_ > 0;) {
      if (has_passed()) return false;
      if (::poll(&output, 1, sample_ms) > 0) break;
    }
    return true;
  }

  bool await_exit(pid_t child) {
    for (int nap_ms = 1; limit_ms_ > 0; nap_ms = std::min(2 * nap_ms, sample_ms)) {
      siginfo_t ended{};
      const int error =
          ::waitid(P_PID, static_cast<id_t>(child), &ended, WEXITED | WNOHANG | WNOWAIT);
      if (error != 0 || ended.si_pid != 0) break;
      if (has_passed()) return false;
      ::poll(nullptr, 0, nap_ms);
    }
    return true;
  }

 private:
  bool has_passed() {
    watched_.advance_to((std::chrono::steady_clock::now() - start_) / std::chrono::milliseconds(1));
    return watched_.ms() >= limit_ms_;
  }

  static constexpr int sample_ms = 50;
  std::int64_t limit_ms_;
  std::chrono::steady_clock::time_point start_ = std::chrono::steady_clock::now();
  WatchedTime watched_;
};

// Returns when `fd` can be read. The helper itself is ended last, so that it reaps its children.
// SIGTERM lets ninja and make remove the files that they have begun.
void stop_if_interrupted(const Command& command, pid_t helper, int fd) {
  if (command.stopped_with == Stop::nothing) return;
  for (pollfd output{fd, POLLIN, 0}; ::poll(&output, 1, 20) <= 0;) {
    if (!is_interrupted(command.stopped_with)) continue;
    std::vector<pid_t> processes = descendants(helper);
    if (processes.empty()) processes.push_back(helper);
    for (const pid_t process : processes) ::kill(process, SIGTERM);
  }
}

}  // namespace

Completed run_process(const Command& command) {
  Completed completed;
  std::vector<std::string> words = command.sandbox;
  words.insert(words.end(), command.arguments.begin(), command.arguments.end());
  std::vector<std::string> variables = command.sandbox.empty()
                                           ? environment_with(command.environment)
                                           : bare_environment(command.environment);
  std::vector<char*> arguments = pointers_to(words);
  std::vector<char*> environment = pointers_to(variables);
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0) return {-1, "", false};
  const pid_t child = fork_own();
  if (child == 0) exec_helper(command, ends[1], arguments, environment);
  ::close(ends[1]);
  if (child < 0) {
    ::close(ends[0]);
    return {-1, "", false};
  }
  const std::size_t any_number = std::string().max_size();
  std::size_t bytes_max = command.sandbox.empty() ? any_number : std::size_t{16} << 20;
  if (command.output_bytes_max > 0) bytes_max = command.output_bytes_max;
  std::array<char, 4096> buffer{};
  HelperDeadline deadline(command.wall_s_max);
  while (deadline.await_output(ends[0])) {
    stop_if_interrupted(command, child, ends[0]);
    const ssize_t count = ::read(ends[0], buffer.data(), buffer.size());
    if (count < 0 && errno == EINTR) continue;
    if (count <= 0) break;
    const std::string_view piece(buffer.data(), static_cast<std::size_t>(count));
    if (completed.output.size() < bytes_max) completed.output += piece;
    if (command.on_output) command.on_output(piece);
  }
  if (!deadline.await_exit(child)) ::kill(child, SIGKILL);
  ::close(ends[0]);
  const int status = wait_own(child);
  completed.status = WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
  completed.was_started = completed.status != 127;
  if (completed.status != 0 && is_interrupted(command.stopped_with)) throw Interrupted();
  return completed;
}

void become_subreaper() {
  own_present();
  ::prctl(PR_SET_CHILD_SUBREAPER, 1);
}

void become(const std::vector<std::string>& arguments, const std::filesystem::path& folder) {
  std::vector<std::string> words = arguments;
  std::vector<char*> pointed = pointers_to(words);
  if (::chdir(folder.c_str()) == 0) ::execvp(pointed[0], pointed.data());
}

void keep_addresses_fixed() {
  constexpr unsigned long ask = 0xffffffff;
  const int present = ::personality(ask);
  if (present != -1) ::personality(static_cast<unsigned long>(present) | ADDR_NO_RANDOMIZE);
}

int processor_count() {
  static const int count =
      jobs_within(cgroup_limits("/"), static_cast<int>(usable_processors().size()));
  return count;
}

std::string processor_name() {
  static constexpr std::string_view mark = "model name";
  std::ifstream stream("/proc/cpuinfo");
  for (std::string line; std::getline(stream, line);) {
    const std::size_t colon = line.find(": ");
    if (line.starts_with(mark) && colon != std::string::npos) return line.substr(colon + 2);
  }
  return "";
}

double load() {
  double last_minute = 0;
  return ::getloadavg(&last_minute, 1) == 1 ? last_minute : 0;
}

std::vector<int> usable_processors() {
  cpu_set_t allowed;
  CPU_ZERO(&allowed);
  if (::sched_getaffinity(0, sizeof allowed, &allowed) != 0) return {0};
  std::map<std::string, int> threads_seen;   // by core
  std::vector<std::pair<int, int>> by_rank;  // the n-th thread of its core, number
  for (int number = 0; number < CPU_SETSIZE; ++number) {
    if (!CPU_ISSET(static_cast<std::size_t>(number), &allowed)) continue;
    std::ifstream stream("/sys/devices/system/cpu/cpu" + std::to_string(number) +
                         "/topology/thread_siblings_list");
    std::string core;
    if (!std::getline(stream, core)) core = std::to_string(number);
    by_rank.emplace_back(threads_seen[core]++, number);
  }
  std::sort(by_rank.begin(), by_rank.end());
  std::vector<int> numbers;
  for (const auto& [rank, number] : by_rank) numbers.push_back(number);
  return numbers;
}

// /proc/stat begins "cpu user nice system idle iowait irq softirq steal ..", in hundredths.
ProcessorTime processor_time() {
  ProcessorTime time;
  std::ifstream stream("/proc/stat");
  std::string word;
  stream >> word;
  const double tick_seconds = 1.0 / static_cast<double>(::sysconf(_SC_CLK_TCK));
  double ticks = 0;
  for (int field = 0; field < 8 && stream >> ticks; ++field)
    if (field != 3 && field != 4) time.all_seconds += ticks * tick_seconds;
  for (const int who : {RUSAGE_SELF, RUSAGE_CHILDREN}) {
    rusage used{};
    ::getrusage(who, &used);
    for (const timeval& part : {used.ru_utime, used.ru_stime})
      time.ours_seconds +=
          static_cast<double>(part.tv_sec) + 1e-6 * static_cast<double>(part.tv_usec);
  }
  return time;
}

}  // namespace grader::os
