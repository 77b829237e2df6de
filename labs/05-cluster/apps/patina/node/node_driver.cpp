// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "node_driver.hpp"

namespace patina::app {

Time NodeDriver::now() { return asio_.now(); }

void NodeDriver::wait(std::optional<Time> deadline) {
  asio_.wait(deadline);
  next_poll_ = {};  // wait() handles only one event, so the next look() must poll
}

void NodeDriver::look() {
  constexpr std::chrono::microseconds poll_interval{200};
  if (now() < next_poll_) return;
  asio_.look();
  next_poll_ = now() + poll_interval;
}

void NodeDriver::interrupt() noexcept { asio_.interrupt(); }

}  // namespace patina::app
