// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests that NodeDriver handles every event although it skips some polls of the sockets, both when
// the node is idle and when it is busy.
#include "node/node_driver.hpp"

#include <catch2/catch.hpp>

#include <asio/post.hpp>

namespace patina::app {

TEST_CASE("After a wait, a node's next poll handles all events") {
  asio::io_context io;
  NodeDriver driver(io);
  driver.look();
  int handled = 0;
  for (int i = 0; i < 3; ++i) asio::post(io, [&] { ++handled; });
  driver.wait(std::nullopt);
  driver.look();
  CHECK(handled == 3);
}

TEST_CASE("A node that never waits still handles events") {
  asio::io_context io;
  NodeDriver driver(io);
  driver.look();
  bool is_handled = false;
  asio::post(io, [&] { is_handled = true; });
  const Time later = driver.now() + std::chrono::milliseconds(1);
  while (driver.now() < later) driver.look();
  driver.look();
  CHECK(is_handled);
}

}  // namespace patina::app
