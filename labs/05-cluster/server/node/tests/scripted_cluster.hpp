// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ScriptedCluster: three healthy nodes with the timeouts of `patina node`. Their clients send
// scripts, which are lists of commands.
// The keys a, d and k are in three regions. The node `distant` leads nothing.
//
// Interface:
//   cluster.set_distance(delay)      sets the delay of each message to and from that node
//   cluster.start(node, client)      runs a task there, and does not wait for it
//   co_await cluster.send(host, script)   sends one pipeline on a new connection: inline commands
//                                         separated by semicolons. "SLEEP ms" waits for the replies
//                                         so far, and then for `ms` more
//   cluster.ask(node, script)        the same, and lets time pass until it has the replies
// Thread rule: one thread.
#pragma once

#include <server/node/tests/faulty_cluster.hpp>

#include <optional>
#include <string>
#include <vector>

namespace testkit::cluster {

class ScriptedCluster : public FaultyCluster {
 public:
  struct Exchange {
    std::vector<patina::resp::Words> commands;
    std::vector<std::string> replies;
    sim::Time sent{}, answered{};

    [[nodiscard]] bool has_error() const;
  };

  explicit ScriptedCluster(sim::Run& run);

  void set_distance(sim::Duration delay);
  void start(NodeId id, const Client& task);
  Task<Exchange> send(Host& host, std::string script);
  Exchange ask(NodeId id, const std::string& script);

  NodeId distant;
  std::vector<NodeId> nearby;
  std::optional<sim::Time> input_ends;  // when the next connection's client closes its side

 private:
  int connections_ = 0;
};

}  // namespace testkit::cluster
