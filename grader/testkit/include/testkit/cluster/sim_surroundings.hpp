// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// SimSurroundings: a machine for a node of the cluster, made of a process of the simulator.
//
//   driver, clock, offload, background     machine/parts.hpp
//   transport   frames wait until the node has come to rest, and then leave in order: a node that
//               crashes before that has sent none of them, as with a socket
//   files       the process's disk
//
// Is compiled only into test programs, because an executor belongs to the code under judgement.
// Thread rule: one thread.
#pragma once

#include <server/node/surroundings.hpp>
#include <testkit/cluster/frame_payload.hpp>
#include <testkit/machine/parts.hpp>
#include <testkit/sim.hpp>

#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace testkit::cluster {

using patina::cluster::NodeId;

using machine::SimDriver;
using machine::SimOffload;
using machine::SimTimeOfDay;

class SimTransport final : public patina::cluster::Transport {
 public:
  explicit SimTransport(sim::Process& process);
  void send(NodeId to, std::string frame) override;
  void deliver_to(Receiver& receiver) override;
  void reject(NodeId from, const std::string& why) override;

  // Here are no connections that could end: whom the node has rejected, and why.
  std::vector<std::pair<NodeId, std::string>> rejected;

  void deliver(NodeId from, const std::string& frame);
  // Outside of all tasks: an observer that sees a rule broken throws from here.
  void flush();

 private:
  sim::Process& process_;
  Receiver* receiver_ = nullptr;
  std::vector<std::pair<NodeId, sim::PayloadPtr>> waiting_;
};

}  // namespace testkit::cluster
