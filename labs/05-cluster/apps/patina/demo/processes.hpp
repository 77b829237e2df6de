// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Processes: the nodes of a demo or of a bench, each a process of `patina node` on loopback.
//
// Interface:
//   Processes processes(folder, count)     nodes 1 to count; data and logs in `folder`. They run
//                                          `patina` in the demo; a bench names it
//   processes.start(node)                  false: it runs already
//   processes.add_words(node, words)       for the command of its later starts
//   processes.kill(node)                   at once, as a power cut would (SIGKILL); false: it is
//                                          down
//   processes.stop(node)                   in good order (SIGTERM); after 10 s it is killed
//   processes.stop_all()                   the same for all, at the same time
//   processes.lead(from, to, port)         from its next start, `from` finds `to` at this port
//   processes.add_node(peers)              the next id; its --peers names these nodes and itself
//   processes.set_peers(node, peers)       what its --peers names from its next start
//   processes.set_variable(node, name, value)   in the environment of its later starts
//   processes.take_status(node)            once: waitpid's status, if it exited, or died of a
//                                          signal that kill() and stop() did not send
//   processes.is_up(node), port(node), redis_port(node), http_port(node), log_of(node),
//   pid_of(node), data_of(node), last_log_line(node)
//
// Invariants: when this process ends, in whatever way, its nodes end too (PR_SET_PDEATHSIG).
// No two Processes objects on a machine choose the same port, even while their nodes are down.
// Thread rule: one thread starts and ends nodes; others may ask, but not during add_node().
#pragma once

#include <patina/storage/posix.hpp>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <sys/types.h>

namespace patina::app {

class Processes {
 public:
  // `port_offset` is added to the usual ports. Where a port is taken, the node gets any free one.
  Processes(std::string folder, int count, std::string program = "/proc/self/exe",
            int port_offset = 0);
  Processes(const Processes&) = delete;
  Processes& operator=(const Processes&) = delete;
  ~Processes() { stop_all(); }

  int count() const { return static_cast<int>(nodes_.size()); }
  bool start(int node);
  void add_words(int node, std::vector<std::string> words) { at(node).added = std::move(words); }
  bool kill(int node);
  void stop(int node) { stop(std::vector<int>{node}); }
  void stop_all();
  void lead(int from, int to, std::uint16_t port) { at(from).ways[to] = port; }
  int add_node(std::vector<int> peers);
  void set_peers(int node, std::vector<int> peers) { at(node).peers = std::move(peers); }
  void set_variable(int node, const std::string& name, std::string value) {
    at(node).variables[name] = std::move(value);
  }
  std::optional<int> take_status(int node);
  bool is_up(int node);
  std::uint16_t port(int node) const { return at(node).port; }  // for other nodes
  std::uint16_t redis_port(int node) const { return at(node).redis_port; }
  std::uint16_t http_port(int node) const { return at(node).http_port; }
  pid_t pid_of(int node) const { return at(node).pid; }  // 0: it is down
  std::string data_of(int node) const { return folder_ + "/node" + std::to_string(node); }
  std::string log_of(int node) const { return folder_ + "/node" + std::to_string(node) + ".log"; }
  std::string last_log_line(int node) const;
  std::string last_sign_of_life(int node);  // the same, with the signal if one has killed it

 private:
  struct Process {
    std::uint16_t port = 0;
    std::uint16_t redis_port = 0;
    std::uint16_t http_port = 0;
    pid_t pid = 0;  // 0: it is down
    std::vector<std::string> added = {};
    std::map<int, std::uint16_t> ways = {};  // to other nodes, if not to their own ports
    std::vector<int> peers = {};             // that its --peers names, itself too
    std::map<std::string, std::string> variables = {};
    std::optional<int> status = {};
  };
  void add_nodes(int count, const std::vector<int>& peers);
  Process& at(int node) { return nodes_[static_cast<std::size_t>(node - 1)]; }
  const Process& at(int node) const { return nodes_[static_cast<std::size_t>(node - 1)]; }
  std::vector<std::string> command(int node) const;
  void stop(const std::vector<int>& nodes);

  std::string folder_;
  std::string program_;
  int port_offset_;
  std::vector<Process> nodes_;
  std::vector<storage::detail::Descriptor> reservations_;  // one for each port of each node
};

}  // namespace patina::app
