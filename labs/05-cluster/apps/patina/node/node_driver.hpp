// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// NodeDriver: an AsioDriver that does not poll the sockets in every round of the executor.
//
// A command passes through several tasks, a round each. Polling between them costs an epoll_wait
// each time, and sends the frames of one batch in several packets. So this driver polls after each
// wait, and then at an interval for as long as tasks keep running.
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
