// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/sim_surroundings.hpp>

namespace testkit::cluster {

SimTransport::SimTransport(sim::Process& process) : process_(process) {}

void SimTransport::send(NodeId to, std::string frame) {
  PATINA_ASSERT(frame.size() <= patina::cluster::frame_bytes_max, "a frame has a limited size");
  waiting_.emplace_back(to, std::make_shared<FramePayload>(std::move(frame)));
}

void SimTransport::deliver_to(Receiver& receiver) { receiver_ = &receiver; }

void SimTransport::reject(NodeId from, const std::string& why) { rejected.emplace_back(from, why); }

void SimTransport::deliver(NodeId from, const std::string& frame) {
  if (receiver_ != nullptr) receiver_->receive(from, frame);
}

void SimTransport::flush() {
  for (auto& [to, payload] : std::exchange(waiting_, {}))
    process_.send(static_cast<sim::ActorId>(to.value()), std::move(payload));
}

}  // namespace testkit::cluster
