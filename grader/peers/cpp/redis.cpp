// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Benchmarks one redis-server on loopback, which syncs its log before it answers (appendfsync
// always). It gets the workloads of labs/05-cluster/bench from the same client, but only those that
// keep many commands in flight.
#include "../../../labs/03-raft/bench/folder.hpp"
#include "../../../labs/05-cluster/bench/measure.hpp"

#include <thread>

#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/wait.h>

namespace {

using namespace patina::bench;

// Returns an unused TCP port, or 0 if there is none.
std::uint16_t free_port() {
  const int socket = ::socket(AF_INET, SOCK_STREAM, 0);
  sockaddr_in address = loopback(0);
  socklen_t size = sizeof address;
  auto* const any = reinterpret_cast<sockaddr*>(&address);
  const bool is_bound = ::bind(socket, any, size) == 0 && ::getsockname(socket, any, &size) == 0;
  ::close(socket);
  return is_bound ? ntohs(address.sin_port) : 0;
}

// The server and its data are gone after the destructor.
class Redis {
 public:
  Redis() : port_(free_port()), pid_(::fork()) {
    if (pid_ == 0) become_server();
  }
  ~Redis() {
    if (pid_ <= 0) return;
    ::kill(pid_, SIGKILL);
    ::waitpid(pid_, nullptr, 0);
  }
  Redis(const Redis&) = delete;
  Redis& operator=(const Redis&) = delete;

  [[nodiscard]] bool wait_until_ready() const {
    for (const auto end = Clock::now() + 20s; pid_ > 0 && !is_ending() && Clock::now() < end;) {
      if (Connection(port_).is_open()) return true;
      std::this_thread::sleep_for(20ms);
    }
    return false;
  }
  [[nodiscard]] std::vector<std::uint16_t> ports() const { return {port_}; }
  [[nodiscard]] std::chrono::nanoseconds cpu_time() const {
    return cpu_time_of(::getpid()) + cpu_time_of(pid_);
  }

 private:
  // Log rewriting is turned off, because Redis does it in a child process, which cpu_time() would
  // not count.
  [[noreturn]] void become_server() const {
    ::setpgid(0, 0);
    ::prctl(PR_SET_PDEATHSIG, SIGKILL);
    ::dup2(::open("/dev/null", O_WRONLY), STDOUT_FILENO);
    ::execlp("redis-server", "redis-server", "--bind", "127.0.0.1", "--port",
             std::to_string(port_).c_str(), "--dir", folder_.path().c_str(), "--save", "",
             "--appendonly", "yes", "--appendfsync", "always", "--auto-aof-rewrite-percentage", "0",
             nullptr);
    ::_exit(127);
  }

  Folder folder_;
  std::uint16_t port_;
  pid_t pid_;
};

}  // namespace

int main(int count, char** words) {
  mind_signals();
  for (const Row& row : rows)
    if (row.operation != Operation::pair && row.clients * row.pipeline >= 50)
      add_row<Redis>(row, "redis");
  benchmark::Initialize(&count, words);
  benchmark::RunSpecifiedBenchmarks();
}
