// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Helpers for the processes in a measurement: their CPU time, and a clean exit on a signal.
//
// Interface:
//   cpu_time_of(pid)               the CPU time that all threads of the process have used so far
//   mind_signals(), is_ending()    after Ctrl-C the measurement ends early, and cleans up
// Thread rule: any thread.
#pragma once

#include "../apps/patina/demo/ending.hpp"

#include <chrono>
#include <csignal>
#include <ctime>

#include <unistd.h>

namespace patina::bench {

using namespace std::chrono_literals;

using app::is_ending;

inline void mind_signals() {
  struct sigaction action {};
  action.sa_handler = [](int) { app::has_ending_signal = true; };
  for (const int signal : {SIGINT, SIGTERM, SIGHUP}) ::sigaction(signal, &action, nullptr);
}

inline std::chrono::nanoseconds cpu_time_of(pid_t process) {
  clockid_t clock{};
  timespec time{};
  if (::clock_getcpuclockid(process, &clock) != 0 || ::clock_gettime(clock, &time) != 0) return 0ns;
  return std::chrono::seconds(time.tv_sec) + std::chrono::nanoseconds(time.tv_nsec);
}

}  // namespace patina::bench
