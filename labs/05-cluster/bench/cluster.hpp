// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Cluster: three nodes of the lab's program on loopback, with data on the disk, for one
// measurement.
//
// Interface:
//   Cluster cluster                starts them
//   cluster.wait_until_ready()     false: they do not answer, or Ctrl-C came
//   cluster.cpu_time()             what the nodes and this process have used so far
//   cluster.connect(node, client)  false: it does not answer
//   mind_signals(), is_ending()    after Ctrl-C the measurement ends early, in good order
// Invariant: the nodes and their data are gone after the destructor.
// Thread rule: one thread; connect() and is_ending() may be called by all.
#pragma once

#include "demo/ending.hpp"
#include "demo/processes.hpp"
#include "folder.hpp"

#include <server/resp/client.hpp>

#include <chrono>
#include <csignal>
#include <ctime>
#include <string>
#include <thread>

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

class Cluster {
 public:
  static constexpr int size = 3;

  Cluster() : nodes_(folder_.path(), size, PATINA_PROGRAM) {
    for (int node = 1; node <= size; ++node) nodes_.start(node);
  }

  bool connect(int node, resp::Client& client) const {
    return client.connect("127.0.0.1", nodes_.redis_port(node), 10s);
  }

  bool wait_until_ready() {
    const auto end = std::chrono::steady_clock::now() + 20s;
    for (int node = 1; node <= size; ++node)
      while (!answers(node)) {
        if (is_ending() || !nodes_.is_up(node) || std::chrono::steady_clock::now() > end)
          return false;
        std::this_thread::sleep_for(20ms);
      }
    return true;
  }

  std::chrono::nanoseconds cpu_time() const {
    std::chrono::nanoseconds sum = cpu_time_of(::getpid());
    for (int node = 1; node <= size; ++node) sum += cpu_time_of(nodes_.pid_of(node));
    return sum;
  }

 private:
  bool answers(int node) const {
    resp::Client client;
    if (!connect(node, client)) return false;
    const auto reply = client.run({"GET", "anything"});
    return reply && !reply->is_error();
  }

  Folder folder_;
  app::Processes nodes_;  // ended before their folder goes
};

}  // namespace patina::bench
