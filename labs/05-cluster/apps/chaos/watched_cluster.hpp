// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// WatchedCluster: the nodes of a chaos run, the links between them, and the violations (findings)
// that the run has found.
//
// Interface:
//   members(), ports()            the nodes that belong to the cluster now; their ports for clients
//   start, kill, stop             like the functions of the same names in Processes
//   join()                        adds a node with a new id
//   remove(node)                  removes a node from the cluster, and waits until that is done
//   switches(node)                controls the node's disk and clock faults (preload/switches.hpp)
//   rest(time), wait_for(...)     let time pass, and watch the nodes meanwhile
//   expect_exit(node)             allows the node to exit, until it is next started
//   await_exit(node, time)        waits for the node to exit, and returns its exit code
//   await_health()                waits until all members answer, have their replicas and catch up
//   note(text)                    adds a line to faults.log, with a timestamp in the same format as
//                                 in the nodes' logs
//   fail(text), findings()        fail() records a finding, and findings() returns all of them
//
// Invariants: a finding is recorded if a node dies of a signal that chaos did not send, exits
// unexpectedly, or exceeds its budget of resident memory. After a finding or Ctrl-C, is_over() is
// true and every wait ends at once.
// Thread rule: one thread.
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
  std::uint64_t memory_budget_mib = 256;  // 0 means no limit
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
  std::uint64_t resident_mib(int node) const;  // current usage; 0 while the node is down
  std::map<int, std::uint64_t> peak_resident_mib() const;

  void note(const std::string& text);
  void fail(const std::string& text);
  void fail(int node, const std::string& text);  // adds "Node N" and the end of the node's log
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
  std::map<int, Watched> watched_;  // all nodes, including removed ones
  ClientPorts ports_;
  std::string findings_;
};

}  // namespace patina::chaos
