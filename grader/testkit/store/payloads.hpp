// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The messages of task 3k in the simulator, and how reports show them.
// Thread rule: one thread.
#pragma once

#include <patina/store/host.hpp>
#include <testkit/sim.hpp>

namespace testkit::store {

using patina::store::Operation;
using patina::store::Reply;
using patina::store::Request;

struct PeerPayload final : sim::Payload {
  explicit PeerPayload(std::string sent) : data(std::move(sent)) {}
  std::string describe() const override;
  std::uint32_t bytes() const override { return static_cast<std::uint32_t>(data.size()); }

  std::string data;
};

// A request, or an answer to it: a reply or a redirect.
struct ClientPayload final : sim::Payload {
  explicit ClientPayload(Request asked) : request(std::move(asked)) {}
  std::string describe() const override;
  std::uint32_t bytes() const override { return 0; }

  Request request;
  std::optional<Reply> reply;
  sim::ActorId redirect_to = 0;
  mutable bool has_arrived = false;  // set at the first delivery, so that duplicates are dropped
};

}  // namespace testkit::store
