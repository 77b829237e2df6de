// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// NodeDriver: an AsioDriver that does not poll the sockets in every round of the executor.
//
// A client's command passes through several tasks, and each takes one round of the executor.
// Polling between the rounds would cost an epoll_wait each time, and would send the frames of one
// batch in several packets. So this driver polls once after each wait, and then only at a fixed
// interval for as long as tasks keep running.
// Thread rule: as Driver.
#pragma once

#include <patina/async/asio.hpp>

namespace patina::app {

class NodeDriver final : public Driver {
 public:
  explicit NodeDriver(asio::io_context& io) : asio_(io) {}

  Time now() override;
  void wait(std::optional<Time> deadline) override;
  void look() override;
  void interrupt() noexcept override;

 private:
  AsioDriver asio_;
  Time next_poll_{};
};

}  // namespace patina::app
