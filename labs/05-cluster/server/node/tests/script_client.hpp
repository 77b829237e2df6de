// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ScriptClient: a connection to a node of a FaultyCluster, served as the program serves it.
//
// Interface:
//   client.send("BEGIN; INCR a")   sends a pipeline of inline commands; no time passes
//   client.wait()                  waits for their replies, and returns them as they are on the
//                                  wire
//   client.run(script)             sends and waits; returns the last reply
//   client.answered                the time at which the last reply arrived
// Lifetime: it outlives its commands. Thread rule: one thread.
#pragma once

#include <server/node/tests/faulty_cluster.hpp>
#include <server/resp/inline_command.hpp>
#include <server/resp/pipeline.hpp>
#include <server/resp/tests/kept_id.hpp>

#include <sstream>

namespace testkit::cluster {

inline void start_task(FaultyCluster& cluster, NodeId id, Task<void> task) {
  auto& program = dynamic_cast<NodeActor<Host>&>(*cluster.world().actor(actor(id)));
  const auto start = [&] { cluster.host(id)->run(std::move(task)); };
  cluster.world().enter(actor(id), [&] { program.run(start); });
}

class ScriptClient {
 public:
  ScriptClient(FaultyCluster& cluster, NodeId node, int connection = 0)
      : cluster_(cluster), node_(node), connection_(connection) {}

  void send(const std::string& script) {
    replies_.clear();
    answered.reset();
    start_task(cluster_, node_, talk(script));
  }
  const std::vector<std::string>& wait() {
    cluster_.run_until("a client gets its replies", [this] { return answered.has_value(); });
    return replies_;
  }
  std::string run(const std::string& script) {
    send(script);
    return wait().back();
  }

  std::optional<sim::Time> answered;

 private:
  Task<void> talk(std::string script) {
    RespFront& front = cluster_.host(node_)->front();
    patina::resp::Pipeline pipeline(front.session(connection_), front.batcher());
    std::istringstream lines(script);
    for (std::string line; std::getline(lines, line, ';'); pipeline.release()) {
      auto words = patina::resp::split_inline(line).value_or(patina::resp::Words{"unbalanced"});
      pipeline.push(kept_.command(std::move(words)));
      const patina::resp::Pipeline::Replies replies = co_await pipeline.step();
      replies_.push_back(kept_.reply(replies.front()));
    }
    answered = cluster_.world().now();
  }

  FaultyCluster& cluster_;
  NodeId node_;
  int connection_;
  patina::KeptId kept_;
  std::vector<std::string> replies_;
};

}  // namespace testkit::cluster
