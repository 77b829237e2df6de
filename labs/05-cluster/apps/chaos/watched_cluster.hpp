// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// WatchedCluster: the nodes of a run of chaos, their links, and all that was found wrong with them.
//
// Interface:
//   members(), ports()            the nodes that belong to the cluster now; their ports for clients
//   start, kill, stop             as of Processes
//   join(), remove(node)          a new node under a new id; retires one, and waits for that
//   switches(node)                of its disk and its clock (preload/switches.hpp)
//   rest(time), wait_for(...)     let time pass, and watch the nodes meanwhile
//   expect_exit(node)             it may exit until its next start; await_exit(node) gives the code
//   await_health()                until every member answers, has its replicas and has caught up
//   note(text)                    adds a line to faults.log, with the time as in the nodes' logs
//   fail(text), findings()        what was found wrong
//
// Invariants: it is a finding if a node dies of a signal that chaos did not send, if it exits
// unexpectedly, or if its resident memory passes the budget. After a finding or Ctrl-C, is_over()
// is true and every wait ends at once. Thread rule: one thread.
#pragma once

#include "connection.hpp"
#include "demo/processes.hpp"
#include "links.hpp"
#include "preload/switches.hpp"

#include <chrono>
#include <cstdint>
#include <fstream>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace patina::chaos {

struct ClusterShape {
  std::string program;
  int nodes = 3;
  int port_offset = 0;
  std::uint64_t memory_budget_mib = 256;  // 0: none
  bool collects_garbage = true;
};

class WatchedCluster {
 public:
  WatchedCluster(const std::string& folder, const ClusterShape& shape);

  const std::vector<int>& members() const { return members_; }
  const ClientPorts& ports() const { return ports_; }
  const app::Processes& nodes() const { return nodes_; }
  Links& links() { return links_; }
  Switches& switches(int node) { return *watched_.at(node).switches; }

  void start(int node);
  void kill(int node);
  void kill_all();
  void stop(int node);
  int join();
  void remove(int node);

  void rest(std::chrono::milliseconds time);
  // Returns true iff the condition came true in time.
  bool wait_for(std::chrono::milliseconds time, const std::function<bool()>& condition);
  void expect_exit(int node) { watched_.at(node).may_exit = true; }
  std::optional<int> await_exit(int node, std::chrono::seconds time);
  bool await_health();
  void watch();

  std::optional<resp::Reply> ask(int node, const resp::Words& words) const;
  std::string log_since_start(int node) const;
  std::uint64_t resident_mib(int node) const;  // now; 0 while it is down
  std::map<int, std::uint64_t> peak_resident_mib() const;

  void note(const std::string& text);
  void fail(const std::string& text);
  void fail(int node, const std::string& text);  // "Node 2 " + text, and the end of its log
  const std::string& findings() const { return findings_; }
  bool is_over() const;

 private:
  struct Watched {
    Switches* switches = nullptr;  // mapped until the program ends
    bool may_exit = false;
    std::optional<int> exit_code;
    std::uintmax_t log_bytes_at_start = 0;
    std::uint64_t peak_mib = 0;
  };

  void prepare(int node, std::vector<std::string> words);
  void publish_ports();
  void watch_exit(int node, Watched& watched);
  void watch_memory(int node, Watched& watched);

  const ClusterShape shape_;
  std::ofstream journal_;
  Links links_;
  app::Processes nodes_;
  std::vector<int> members_;
  std::map<int, Watched> watched_;  // every node that there ever was
  ClientPorts ports_;
  std::string findings_;
};

}  // namespace patina::chaos
