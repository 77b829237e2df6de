// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "serve.hpp"

#include <testkit/channel.hpp>

#include <fcntl.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstdlib>

#include "../exploration.hpp"
#include "../hooks.hpp"
#include "../livelock.hpp"
#include "../trace.hpp"
#include "view.hpp"

namespace testkit::explore {
namespace {

constexpr suseconds_t watchdog_tick_us = 100'000;  // the watchdog's period, in CPU time
constexpr int stuck_ticks_max = 4;

void on_watchdog_tick(int) {
  static std::uint64_t progress = 0;
  static int stuck_ticks = 0;
  const std::uint32_t steps = world.steps + world.spins + overtime.steps;
  const std::uint64_t now = std::uint64_t{world.epoch} << 32 | steps;
  stuck_ticks = std::exchange(progress, now) == now ? stuck_ticks + 1 : 0;
  if (stuck_ticks < stuck_ticks_max || !is_watched()) return;
  const OutsideArena outside;
  const std::uint32_t event = note([] { return Event{0, "hang", "", 0, "", "", {}, 0, 0, ""}; });
  fail(Kind::livelock,
       "thread " + std::to_string(world.current) + " runs on and on, and reaches no operation",
       Where(), {event});
}

void set_watchdog(suseconds_t tick_us) {
  struct sigaction action {};
  action.sa_handler = on_watchdog_tick;
  action.sa_flags = SA_ONSTACK | SA_NODEFER | SA_RESTART;
  ::sigaction(SIGVTALRM, &action, nullptr);
  const itimerval timer{{0, tick_us}, {0, tick_us}};
  ::setitimer(ITIMER_VIRTUAL, &timer, nullptr);
}

// Runs `work` with stdout and stderr discarded. Computing a view takes many executions, and the
// learner should see the output of only one.
template <class Work>
auto without_prints(const Work& work) {
  const int output = ::dup(STDOUT_FILENO);
  const int errors = ::dup(STDERR_FILENO);
  const int nowhere = ::open("/dev/null", O_WRONLY);
  ::dup2(nowhere, STDOUT_FILENO);
  ::dup2(nowhere, STDERR_FILENO);
  auto result = work();
  ::dup2(output, STDOUT_FILENO);
  ::dup2(errors, STDERR_FILENO);
  for (const int descriptor : {output, errors, nowhere}) ::close(descriptor);
  return result;
}

// Returns true iff `work` would end the process. A forked child tries the work, and kills itself
// with SIGKILL if the work returns. So any other end of the child means that the work has ended it.
bool exits_during(const std::function<void()>& work) {
  const pid_t copy = ::fork();
  if (copy == 0) {
    set_watchdog(watchdog_tick_us);  // fork does not copy timers
    work();
    ::raise(SIGKILL);
  }
  int status = 0;
  while (copy > 0 && ::waitpid(copy, &status, 0) < 0 && errno == EINTR) continue;
  return copy > 0 && !(WIFSIGNALED(status) && WTERMSIG(status) == SIGKILL);
}

std::string answer_view(const Program& program, const std::string& request) {
  const std::size_t cut = request.find("; ");
  if (cut == std::string::npos) return "{}";
  const std::optional<Finding> mode = finding_of(request.substr(0, cut + 1));
  const std::optional<StepMoves> moves = moves_in(request.substr(cut + 2));
  if (!mode || !moves) return "{}";
  const StepSubject subject{program, mode->is_weak, mode->is_unfair};
  const StepView view =
      without_prints([&] { return view_of(subject, *moves, {.would_exit = exits_during}); });
  if (view.played == moves->size()) play_moves(subject, *moves, Tracing::nothing);
  return json_of(view);
}

std::string answer_trail(const Program& program, const std::string& choices) {
  const std::optional<Finding> finding = finding_of(choices);
  FollowedTrail followed;
  if (finding) {
    const StepSubject subject{program, finding->is_weak, finding->is_unfair};
    followed = without_prints([&] { return moves_of_trail(subject, finding->trail); });
  }
  Record record("trail");
  record.add("moves", text_of(followed.moves)).add("fits", followed.fits ? 1 : 0);
  record.add("fails", followed.fails ? 1 : 0).add("quiet", world.options.is_quiet ? 1 : 0);
  record.add("memory", world.options.memory == Memory::weak ? "weak" : "sequential");
  std::string line = record.line();
  line.pop_back();
  return line;
}

std::string read_request() {
  std::string line;
  for (int next = std::getchar(); next != '\n'; next = std::getchar()) {
    if (next == EOF) std::_Exit(0);
    line += static_cast<char>(next);
  }
  return line;
}

void write_answer(std::string text) {
  text += '\n';
  for (std::size_t done = 0; done < text.size();) {
    const ssize_t count = ::write(STDIN_FILENO, text.data() + done, text.size() - done);
    if (count <= 0) std::_Exit(0);
    done += static_cast<std::size_t>(count);
  }
}

}  // namespace

bool is_stepped() { return is_connected() && choices() == "step"; }

void serve_views(const Options& options, const Program& program) {
  const Hooked hooked;
  begin_exploration(options);
  set_watchdog(watchdog_tick_us);
  for (std::string request = read_request(); request != "next"; request = read_request()) {
    const std::string rest = request.substr(request.find(' ') + 1);
    write_answer(request.starts_with("view ") ? answer_view(program, rest)
                                              : answer_trail(program, rest));
  }
  set_watchdog(0);
  write_answer("{}");
}

}  // namespace testkit::explore
