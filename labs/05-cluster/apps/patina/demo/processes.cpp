// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "processes.hpp"

#include <patina/storage/posix.hpp>

#include <chrono>
#include <csignal>
#include <thread>
#include <utility>

#include <arpa/inet.h>
#include <netinet/in.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

namespace patina::app {
namespace {

// A port of loopback that nobody uses now. It is held until all ports are chosen, so that none is
// given twice.
std::pair<storage::detail::Descriptor, std::uint16_t> free_port(std::uint16_t wanted) {
  storage::detail::Descriptor socket(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
  const int yes = 1;
  ::setsockopt(socket.get(), SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
  sockaddr_in at{};
  at.sin_family = AF_INET;
  at.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  at.sin_port = htons(wanted);
  if (::bind(socket.get(), reinterpret_cast<const sockaddr*>(&at), sizeof at) != 0) {
    at.sin_port = 0;
    static_cast<void>(::bind(socket.get(), reinterpret_cast<const sockaddr*>(&at), sizeof at));
  }
  socklen_t size = sizeof at;
  ::getsockname(socket.get(), reinterpret_cast<sockaddr*>(&at), &size);
  return {std::move(socket), ntohs(at.sin_port)};
}

// Signals that end a program. They wait while a child is made: one that came between fork and exec
// would run this program's handler in the child, and be lost.
sigset_t ending_signals() {
  sigset_t signals;
  ::sigemptyset(&signals);
  for (const int signal : {SIGINT, SIGTERM, SIGHUP}) ::sigaddset(&signals, signal);
  return signals;
}

[[noreturn]] void become(const std::string& program, const std::vector<std::string>& command,
                         const std::string& log, pid_t parent) {
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (::getppid() != parent) ::_exit(1);  // it ended before that call
  for (const int signal : {SIGINT, SIGTERM, SIGHUP}) ::signal(signal, SIG_DFL);
  ::signal(SIGXFSZ, SIG_IGN);  // a file that may not grow is an error, as a full disk is
  const sigset_t waiting = ending_signals();
  ::sigprocmask(SIG_UNBLOCK, &waiting, nullptr);
  ::setpgid(0, 0);  // Ctrl-C is for the prompt: the nodes hear of the end from it
  // asio's sockets outlive an exec. A connection that only this program closes would stay open, and
  // the other side would wait for ever.
  if (::close_range(STDERR_FILENO + 1, ~0U, 0) != 0)
    for (int file = STDERR_FILENO + 1; file < 1024; ++file) ::close(file);
  const int to = ::open(log.c_str(), O_WRONLY | O_CREAT | O_APPEND, 0600);
  const int nowhere = ::open("/dev/null", O_RDONLY);
  ::dup2(nowhere, STDIN_FILENO);
  ::dup2(to, STDOUT_FILENO);
  ::dup2(to, STDERR_FILENO);
  std::vector<char*> words;
  for (const std::string& word : command) words.push_back(const_cast<char*>(word.c_str()));
  words.push_back(nullptr);
  ::execv(program.c_str(), words.data());
  ::_exit(127);
}

}  // namespace

Processes::Processes(std::string folder, int count, std::string program)
    : folder_(std::move(folder)), program_(std::move(program)) {
  std::vector<storage::detail::Descriptor> held;
  for (int node = 1; node <= count; ++node) {
    Process process;
    for (const auto& [port, wanted] :
         {std::pair(&process.port, 7100 + node), std::pair(&process.redis_port, 6380 + node),
          std::pair(&process.http_port, 8180 + node)}) {
      auto [socket, number] = free_port(static_cast<std::uint16_t>(wanted));
      held.push_back(std::move(socket));
      *port = number;
    }
    nodes_.push_back(process);
  }
}

std::vector<std::string> Processes::command(int node) const {
  const std::string number = std::to_string(node);
  std::vector<std::string> words = {"patina",  "node",
                                    "--id",    number,
                                    "--data",  folder_ + "/node" + number,
                                    "--redis", "127.0.0.1:" + std::to_string(at(node).redis_port),
                                    "--http",  "127.0.0.1:" + std::to_string(at(node).http_port),
                                    "--peers"};
  for (int peer = 1; peer <= count(); ++peer) {
    const auto way = at(node).ways.find(peer);
    const std::uint16_t port = way == at(node).ways.end() ? at(peer).port : way->second;
    words.push_back(std::to_string(peer) + "=127.0.0.1:" + std::to_string(port));
  }
  words.insert(words.end(), at(node).added.begin(), at(node).added.end());
  return words;
}

bool Processes::start(int node) {
  if (is_up(node)) return false;
  const std::vector<std::string> words = command(node);
  const std::string log = log_of(node);
  const pid_t parent = ::getpid();
  const sigset_t waiting = ending_signals();
  ::sigprocmask(SIG_BLOCK, &waiting, nullptr);
  const pid_t pid = ::fork();
  if (pid == 0) become(program_, words, log, parent);
  ::sigprocmask(SIG_UNBLOCK, &waiting, nullptr);
  at(node).pid = pid > 0 ? pid : 0;
  return pid > 0;
}

bool Processes::kill(int node) {
  if (!is_up(node)) return false;
  const pid_t pid = std::exchange(at(node).pid, 0);
  ::kill(pid, SIGKILL);
  static_cast<void>(storage::detail::unbroken([pid] { return ::waitpid(pid, nullptr, 0); }));
  return true;
}

void Processes::stop_all() {
  std::vector<int> nodes;
  for (int node = 1; node <= count(); ++node) nodes.push_back(node);
  stop(nodes);
}

void Processes::stop(const std::vector<int>& nodes) {
  for (const int node : nodes)
    if (at(node).pid != 0) ::kill(at(node).pid, SIGTERM);
  const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(10);
  for (const int node : nodes) {
    while (is_up(node) && std::chrono::steady_clock::now() < end)
      std::this_thread::sleep_for(std::chrono::milliseconds(5));
    kill(node);
  }
}

bool Processes::is_up(int node) {
  Process& process = at(node);
  if (process.pid != 0 && ::waitpid(process.pid, nullptr, WNOHANG) == process.pid) process.pid = 0;
  return process.pid != 0;
}

}  // namespace patina::app
