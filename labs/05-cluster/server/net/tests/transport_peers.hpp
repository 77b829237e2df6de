// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Nodes of a test that have no more than a transport. All of them live on loopback, in one thread.
//
// Interface:
//   Loop loop; loop.until(is_so)           runs everything for a while
//   Peer one(loop, 1)                      what it hears is in one.heard, and what it logs in
//   one.log
#pragma once

#include <patina/async/asio.hpp>
#include <patina/executor.hpp>
#include <patina/task.hpp>
#include <patina/timer.hpp>
#include <server/net/asio_transport.hpp>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <functional>
#include <string>
#include <utility>
#include <vector>

namespace patina::cluster {

inline const asio::ip::tcp::endpoint any_port(asio::ip::address_v4::loopback(), 0);

// One thread, one loop: all nodes of a test live in it.
struct Loop {
  // Runs everything until it is so, for five seconds at most. returns whether it is so.
  bool until(const std::function<bool()>& is_so) {
    return executor.block_on([](const std::function<bool()>& asked) -> Task<bool> {
      for (int i = 0; i < 5000 && !asked(); ++i) co_await sleep_for(std::chrono::milliseconds(1));
      co_return asked();
    }(is_so));
  }
  void run_for(std::chrono::milliseconds time) { executor.block_on(sleep_for(time)); }

  asio::io_context io{1};
  AsioDriver driver{io};
  Executor executor{driver};
};

struct Peer final : Transport::Receiver {
  Peer(Loop& loop, std::uint64_t id, const std::string& cluster = "test",
       const access::Credentials* credentials = nullptr)
      : transport(
            loop.io, {cluster, NodeId{id}}, [this](const std::string& line) { log += line + "\n"; },
            credentials) {
    transport.deliver_to(*this);
  }
  void receive(NodeId from, std::string frame) override {
    heard.push_back(to_string(from) + ":" + std::move(frame));
  }
  bool has_heard(const std::string& what) const {
    return std::find(heard.begin(), heard.end(), what) != heard.end();
  }

  std::string log;
  std::vector<std::string> heard;
  AsioTransport transport;
};

}  // namespace patina::cluster
