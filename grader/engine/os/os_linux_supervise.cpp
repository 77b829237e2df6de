// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Linux: one judged process under limits. The supervisor, which is us, reads what comes and watches
// the limits; the warden (warden.hpp) starts the judged process and ends what it leaves behind.
#include <grader/engine/os/head_and_tail.hpp>
#include <grader/engine/os/interruption.hpp>
#include <grader/engine/os/os.hpp>
#include <grader/engine/os/own_children.hpp>
#include <grader/engine/os/process_tree.hpp>
#include <grader/engine/os/waiting.hpp>
#include <grader/engine/os/warden.hpp>

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cassert>
#include <cerrno>
#include <chrono>
#include <climits>

namespace grader::os {
namespace {

using Clock = std::chrono::steady_clock;

constexpr int sample_ms = 20;
constexpr int answer_ms = 500;            // a process has to say where it is
constexpr int stack_samples = 250;        // a millisecond apart
constexpr std::int64_t asleep_ms = 1000;  // this long without CPU time counts as asleep
constexpr std::int64_t patience = 30;     // so many times its limit, however busy the machine is

// Without taking its status away: wait_own() does that.
bool has_ended(pid_t process) {
  siginfo_t info{};
  return ::waitid(P_PID, static_cast<id_t>(process), &info, WEXITED | WNOHANG | WNOWAIT) == 0 &&
         info.si_pid == process;
}

// A file takes a block at least, and a thousand empty ones are no smaller a trouble than a full
// one.
std::size_t bytes_below(const std::filesystem::path& folder) {
  constexpr std::size_t block_bytes = 4096;
  std::size_t sum = 0;
  std::error_code error;
  for (std::filesystem::recursive_directory_iterator at(folder, error), end; !error && at != end;
       at.increment(error)) {
    std::error_code gone;
    const std::uintmax_t size = at->is_regular_file(gone) ? at->file_size(gone) : 0;
    sum += gone ? block_bytes : block_bytes + static_cast<std::size_t>(size);
  }
  return sum;
}

class Supervision {
 public:
  Supervision(const Job& job, Channels& channels, pid_t warden)
      : job_(job), channels_(channels), warden_(warden) {}

  Ended run() {
    while (!is_over_) {
      wait_and_read();
      if (!is_over_ && is_due()) sample();
    }
    drain();
    wait_own(warden_);
    if (ended_.cut == Cut::stopped) end_strays();
    if (is_interrupted()) throw Interrupted();
    ended_.output = output_.text();
    // The sandbox itself has failed. Code that says so without its records only gets no points.
    if (!job_.sandbox.empty() && ended_.records.empty() && ended_.output.starts_with("bwrap: "))
      ended_.was_started = false;
    ended_.wall_ms = elapsed_ms();
    ended_.was_paused = watched_.was_paused();
    return ended_;
  }

 private:
  std::int64_t elapsed_ms() const {
    return std::chrono::duration_cast<std::chrono::milliseconds>(Clock::now() - start_).count();
  }
  bool is_due() {
    if (elapsed_ms() < next_sample_ms_) return false;
    next_sample_ms_ = elapsed_ms() + sample_ms;
    return true;
  }

  void wait_and_read() {
    std::array<pollfd, 3> watched{{{channels_.status.read, POLLIN, 0},
                                   {records_open_ ? channels_.records.read : -1, POLLIN, 0},
                                   {output_open_ ? channels_.output.read : -1, POLLIN, 0}}};
    ::poll(watched.data(), watched.size(), sample_ms);
    if (watched[1].revents != 0) records_open_ = read_records();
    if (watched[2].revents != 0) output_open_ = read_output();
    if (watched[0].revents != 0) read_status();
  }

  // What is still in the pipes once every process that could write is gone. The pipes do not block
  // for long: nobody holds their write ends any more.
  void drain() {
    ::fcntl(channels_.records.read, F_SETFL, O_NONBLOCK);
    ::fcntl(channels_.output.read, F_SETFL, O_NONBLOCK);
    while (records_open_ && read_records()) {
    }
    while (output_open_ && output_.total() <= 4 * job_.limits.output_bytes && read_output()) {
    }
  }

  bool read_records() {
    std::array<char, 65536> buffer{};
    const ssize_t count = ::read(channels_.records.read, buffer.data(), buffer.size());
    if (count <= 0) return false;
    if (ended_.records.size() < job_.limits.records_bytes)
      ended_.records.append(buffer.data(), static_cast<std::size_t>(count));
    else
      stop(Cut::output);
    return true;
  }

  bool read_output() {
    std::array<char, 65536> buffer{};
    const ssize_t count = ::read(channels_.output.read, buffer.data(), buffer.size());
    if (count <= 0) return false;
    output_.add({buffer.data(), static_cast<std::size_t>(count)});
    if (output_.total() > job_.limits.output_bytes) stop(Cut::output);
    return true;
  }

  void read_status() {
    if (judged_ == 0) {
      const ssize_t count = ::read(channels_.status.read, &judged_, sizeof judged_);
      if (count != sizeof judged_ || judged_ < 0) ended_.was_started = false, is_over_ = true;
      return;
    }
    WardenReport report;
    const ssize_t count = ::read(channels_.status.read, &report, sizeof report);
    is_over_ = true;
    if (count != sizeof report) {  // somebody ended the warden
      if (ended_.cut == Cut::none) ended_.cut = Cut::stopped;
      return;
    }
    if (ended_.cut == Cut::none) watched_.advance_to(elapsed_ms());
    ended_.orphans = report.orphans;
    ended_.cpu_ms = report.cpu_ms;
    if (ended_.cut != Cut::none) return;
    take_ending(report.wait_status);
    const bool has_used_up = ended_.signal == SIGKILL && report.cpu_ms >= job_.limits.cpu_ms;
    if (ended_.signal == SIGXCPU || has_used_up) ended_.cut = Cut::cpu;
    if (ended_.exit_code == 127 && ended_.records.empty()) ended_.was_started = false;
  }

  // A sandbox ends as a shell does: with 128 and the signal that ended the program in it.
  void take_ending(int status) {
    constexpr int of_signal = 128;
    if (WIFSIGNALED(status)) ended_.signal = WTERMSIG(status);
    if (!WIFEXITED(status)) return;
    if (job_.sandbox.empty() || WEXITSTATUS(status) <= of_signal)
      ended_.exit_code = WEXITSTATUS(status);
    else
      ended_.signal = WEXITSTATUS(status) - of_signal;
  }

  // The warden has ended: its report is in the pipe, or somebody ended it before it could write.
  void read_last_words() {
    pollfd status{channels_.status.read, POLLIN, 0};
    while (!is_over_ && ::poll(&status, 1, 0) > 0) read_status();
    if (is_over_) return;
    is_over_ = true;
    if (ended_.cut == Cut::none) ended_.cut = Cut::stopped;
  }

  void sample() {
    if (has_ended(warden_)) read_last_words();
    if (is_over_ || judged_ == 0 || ended_.cut != Cut::none) return;
    if (is_interrupted()) return stop(Cut::stopped);
    watched_.advance_to(elapsed_ms());
    const TreeUse use = measure(warden_);
    ended_.memory_bytes_max = std::max(ended_.memory_bytes_max, use.memory_bytes);
    if (use.cpu_ms != last_cpu_ms_ || use.is_runnable) last_active_ms_ = watched_.ms();
    last_cpu_ms_ = use.cpu_ms;
    waiting_.note(watched_.ms(), use);
    if (use.memory_bytes > job_.limits.memory_bytes) return stop(Cut::memory);
    if (use.cpu_ms > job_.limits.cpu_ms) return stop(Cut::cpu);
    const int threads_max = job_.limits.threads;
    if (threads_max > 0 && use.threads > threads_max) return stop(Cut::threads);
    if (!job_.watched.empty() && bytes_below(job_.watched) > job_.limits.output_bytes)
      return stop(Cut::output);
    const bool is_stuck = job_.ends_at_deadlock && !use.is_runnable && is_deadlocked(judged_);
    ended_.all_asleep = is_stuck || watched_.ms() - last_active_ms_ >= asleep_ms;
    const int limit_ms = ended_.all_asleep ? job_.limits.asleep_wall_ms : job_.limits.wall_ms;
    const bool is_late = is_stuck || watched_.ms() - waiting_.ms() > limit_ms;
    ended_.was_starved = !is_late && watched_.ms() > patience * job_.limits.wall_ms;
    if (is_late || ended_.was_starved) stop(Cut::wall);
  }

  void stop(Cut cut) {
    if (ended_.cut != Cut::none) return;
    ended_.cut = cut;
    // A debugger reads what the program has made of itself, so it is for programs that we trust.
    const bool is_slow = cut == Cut::wall || cut == Cut::cpu;
    const bool is_busy = is_slow && !ended_.all_asleep && sample_stacks();
    if (is_slow && !is_busy && job_.sandbox.empty()) ended_.stacks = stacks_of(judged_);
    if ((is_slow || cut == Cut::memory) && ended_.stacks.empty()) ask_where_it_is();
    ::kill(warden_, SIGTERM);
  }

  // In a sandbox it is the child of the first process there, which is bubblewrap's own child.
  pid_t program() const {
    if (job_.sandbox.empty()) return judged_;
    const std::vector<pid_t> first = children(judged_);
    const std::vector<pid_t> second = first.empty() ? first : children(first.front());
    return second.empty() ? judged_ : second.front();
  }

  // One look would seldom find a coroutine that loops: most of the time it is suspended, and on no
  // stack. Returns whether the program answered (testkit/stack.hpp).
  bool sample_stacks() {
    const std::size_t said = ended_.records.size();
    if (said == 0) return false;
    for (int i = 0; i < stack_samples && records_open_; ++i) {
      signal_running_threads(program(), SIGURG);
      ::poll(nullptr, 0, 1);
      pollfd answer{channels_.records.read, POLLIN, 0};
      if (::poll(&answer, 1, 0) > 0) records_open_ = read_records();
    }
    return ended_.records.find("\"sample\":1}", said) != std::string::npos;
  }

  // A program that has greeted answers by a record, and goes no further (testkit/stack.hpp).
  void ask_where_it_is() {
    const std::size_t said = ended_.records.size();
    if (said == 0) return;
    signal_threads(program(), SIGUSR2);
    for (int i = 0; i < answer_ms / sample_ms && ended_.records.size() == said; ++i) {
      pollfd answer{channels_.records.read, POLLIN, 0};
      if (::poll(&answer, 1, sample_ms) > 0) records_open_ = read_records();
      if (!records_open_) return;
    }
  }

  const Job& job_;
  Channels& channels_;
  const pid_t warden_;
  pid_t judged_ = 0;
  const Clock::time_point start_ = Clock::now();
  std::int64_t next_sample_ms_ = sample_ms;
  std::int64_t last_cpu_ms_ = 0;
  std::int64_t last_active_ms_ = 0;
  WatchedTime watched_;
  Waiting waiting_;
  bool records_open_ = true;
  bool output_open_ = true;
  bool is_over_ = false;
  HeadAndTail output_;
  Ended ended_;
};

}  // namespace

Ended supervise(const Job& job) {
  Channels channels;
  std::vector<std::string> words = job.sandbox;
  words.push_back(job.program.string());
  words.insert(words.end(), job.arguments.begin(), job.arguments.end());
  words.push_back("--channel=" + std::to_string(assignment_fd) + "," + std::to_string(records_fd));
  std::vector<std::string> variables = job.environment;
  const std::vector<char*> arguments = pointers_to(words);
  const std::vector<char*> environment = pointers_to(variables);

  // While we hold the reading end ourselves: if the program were dead already, as one that dies
  // before main may be, the write would end us by SIGPIPE.
  assert(job.assignment.size() <= PIPE_BUF);
  [[maybe_unused]] const ssize_t ignored =
      ::write(channels.assignment.write, job.assignment.data(), job.assignment.size());
  channels.assignment.close_write();

  const pid_t warden = fork_own();
  if (warden == 0) become_warden(job, channels, arguments.data(), environment.data());
  channels.assignment.close_read();
  channels.records.close_write();
  channels.output.close_write();
  channels.status.close_write();
  if (warden < 0) {
    Ended ended;
    ended.was_started = false;
    return ended;
  }
  return Supervision(job, channels, warden).run();
}

}  // namespace grader::os
