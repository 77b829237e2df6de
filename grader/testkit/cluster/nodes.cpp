// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/nodes.hpp>

namespace testkit::cluster {

NodeProgram::NodeProgram(sim::World& world, sim::Process& process, const sim::Duration& jumped)
    : Program(world, process, jumped),
      transport_(process),
      surroundings_{NodeId{process.id()}, driver(),  clock(),     transport_,
                    process.files(),      offload(), background()} {}
NodeProgram::~NodeProgram() = default;

void NodeProgram::receive(sim::ActorId from, const sim::PayloadPtr& payload) {
  const auto* const frame = dynamic_cast<const FramePayload*>(payload.get());
  PATINA_ASSERT(frame != nullptr, "nodes are sent frames");
  act([&] { transport_.deliver(NodeId{from}, frame->frame); });
}

void NodeProgram::run(const std::function<void()>& something) { act(something); }
void NodeProgram::stop() { end_tasks(); }
void NodeProgram::flush() { transport_.flush(); }

}  // namespace testkit::cluster
