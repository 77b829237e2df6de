// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "processes.hpp"

#include <patina/storage/posix.hpp>

#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstddef>
#include <cstring>
#include <fstream>
#include <numeric>
#include <string_view>
#include <thread>
#include <utility>

#include <arpa/inet.h>
#include <netinet/in.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/un.h>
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

// Reserves a port for as long as the returned socket is open. Returns nothing if another cluster
// has reserved it. The reservation is a socket name in Linux's abstract namespace (see unix(7)), so
// it does not keep a node from binding the port, and it disappears when this process ends.
// If the system refuses such a socket for any other reason, the port is used without a reservation.
std::optional<storage::detail::Descriptor> reserve(std::uint16_t port) {
  storage::detail::Descriptor socket(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0));
  const std::string name = '\0' + ("patina-port-" + std::to_string(port));
  sockaddr_un at{};
  at.sun_family = AF_UNIX;
  const std::size_t size = offsetof(sockaddr_un, sun_path) + name.copy(at.sun_path, name.size());
  const auto* address = reinterpret_cast<const sockaddr*>(&at);
  if (::bind(socket.get(), address, static_cast<socklen_t>(size)) != 0 && errno == EADDRINUSE)
    return std::nullopt;
  return socket;
}

// Signals that end a program. They wait while a child is made: one that came between fork and exec
// would run this program's handler in the child, and be lost.
sigset_t ending_signals() {
  sigset_t signals;
  ::sigemptyset(&signals);
  for (const int signal : {SIGINT, SIGTERM, SIGHUP}) ::sigaddset(&signals, signal);
  return signals;
}

// This program's environment, with `variables` in place of those of the same name.
std::vector<std::string> environment_with(const std::map<std::string, std::string>& variables) {
  std::vector<std::string> lines;
  for (char** each = ::environ; *each != nullptr; ++each) {
    const std::string_view line = *each;
    if (!variables.contains(std::string(line.substr(0, line.find('='))))) lines.emplace_back(line);
  }
  for (const auto& [name, value] : variables) lines.push_back(name + "=" + value);
  return lines;
}

std::vector<char*> as_exec_list(const std::vector<std::string>& texts) {
  std::vector<char*> list;
  for (const std::string& text : texts) list.push_back(const_cast<char*>(text.c_str()));
  list.push_back(nullptr);
  return list;
}

bool is_death_by(int signal, int status) {
  return WIFSIGNALED(status) && WTERMSIG(status) == signal;
}

[[noreturn]] void become(const std::string& program, const std::vector<std::string>& command,
                         const std::vector<std::string>& environment, const std::string& log,
                         pid_t parent) {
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
  ::execve(program.c_str(), as_exec_list(command).data(), as_exec_list(environment).data());
  ::_exit(127);
}

}  // namespace

Processes::Processes(std::string folder, int count, std::string program, int port_offset)
    : folder_(std::move(folder)), program_(std::move(program)), port_offset_(port_offset) {
  std::vector<int> all(static_cast<std::size_t>(count));
  std::iota(all.begin(), all.end(), 1);
  add_nodes(count, all);
}

int Processes::add_node(std::vector<int> peers) {
  peers.push_back(count() + 1);
  add_nodes(1, peers);
  return count();
}

void Processes::add_nodes(int count, const std::vector<int>& peers) {
  std::vector<storage::detail::Descriptor> held;
  for (int left = count; left > 0; --left) {
    const int node = this->count() + 1;
    Process process;
    process.peers = peers;
    for (const auto& [port, wanted] :
         {std::pair(&process.port, 7100 + node), std::pair(&process.redis_port, 6380 + node),
          std::pair(&process.http_port, 8180 + node)}) {
      // If another cluster has reserved a port, the next try asks for any free port (0).
      auto next = static_cast<std::uint16_t>(wanted + port_offset_);
      while (true) {
        auto [socket, number] = free_port(std::exchange(next, 0));
        held.push_back(std::move(socket));
        *port = number;
        if (number == 0) break;  // the system has no free port to give
        if (auto reservation = reserve(number)) {
          reservations_.push_back(std::move(*reservation));
          break;
        }
      }
    }
    nodes_.push_back(process);
  }
}

std::vector<std::string> Processes::command(int node) const {
  const std::string number = std::to_string(node);
  std::vector<std::string> words = {"patina",  "node",
                                    "--id",    number,
                                    "--data",  data_of(node),
                                    "--redis", "127.0.0.1:" + std::to_string(at(node).redis_port),
                                    "--http",  "127.0.0.1:" + std::to_string(at(node).http_port),
                                    "--peers"};
  for (const int peer : at(node).peers) {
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
  const std::vector<std::string> environment = environment_with(at(node).variables);
  const std::string log = log_of(node);
  const pid_t parent = ::getpid();
  const sigset_t waiting = ending_signals();
  ::sigprocmask(SIG_BLOCK, &waiting, nullptr);
  const pid_t pid = ::fork();
  if (pid == 0) become(program_, words, environment, log, parent);
  ::sigprocmask(SIG_UNBLOCK, &waiting, nullptr);
  at(node).pid = pid > 0 ? pid : 0;
  return pid > 0;
}

bool Processes::kill(int node) {
  if (!is_up(node)) return false;
  const pid_t pid = std::exchange(at(node).pid, 0);
  ::kill(pid, SIGKILL);
  int status = 0;
  const pid_t ended = storage::detail::unbroken([&] { return ::waitpid(pid, &status, 0); });
  if (ended == pid && !is_death_by(SIGKILL, status)) at(node).status = status;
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
    // A node that has only just started has no handler yet.
    if (at(node).status && is_death_by(SIGTERM, *at(node).status)) at(node).status.reset();
  }
}

bool Processes::is_up(int node) {
  Process& process = at(node);
  int status = 0;
  if (process.pid != 0 && ::waitpid(process.pid, &status, WNOHANG) == process.pid) {
    process.pid = 0;
    process.status = status;
  }
  return process.pid != 0;
}

std::string Processes::last_sign_of_life(int node) {
  const std::optional<int> status = is_up(node) ? std::nullopt : at(node).status;
  if (!status || !WIFSIGNALED(*status)) return last_log_line(node);
  const int signal = WTERMSIG(*status);
  return "killed by signal " + std::to_string(signal) + " (" + ::strsignal(signal) +
         ") after: " + last_log_line(node);
}

std::string Processes::last_log_line(int node) const {
  std::ifstream text(log_of(node));
  std::string last;
  for (std::string line; std::getline(text, line);)
    if (!line.empty()) last = line;
  return last;
}

std::optional<int> Processes::take_status(int node) {
  static_cast<void>(is_up(node));
  return std::exchange(at(node).status, std::nullopt);
}

}  // namespace patina::app
