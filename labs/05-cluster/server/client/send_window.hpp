// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// SendWindow: limits the bytes of large requests that a client has in flight. Such requests cost
// much memory: each is copied several times on its way, and the leader keeps it until a quorum has
// it.
//
// Interface:
//   const auto slot = co_await window.enter(bytes, bytes_max)   waits while bytes_max are in flight
// A slot frees its bytes when it is destroyed, so also when its task is cancelled.
// Lifetime: the window outlives its slots. Thread rule: the executor's thread.
#pragma once

#include <patina/oneshot.hpp>
#include <patina/task.hpp>

#include <cstddef>
#include <memory>
#include <vector>

namespace patina::cluster {

class SendWindow {
 public:
  struct Leave {
    std::size_t bytes = 0;
    void operator()(SendWindow* window) const;
  };
  using Slot = std::unique_ptr<SendWindow, Leave>;

  Task<Slot> enter(std::size_t bytes, std::size_t bytes_max);

 private:
  std::size_t in_flight_ = 0;
  std::vector<OneshotSender<bool>> waiting_;
};

}  // namespace patina::cluster
