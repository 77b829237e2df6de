// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Links: all that the nodes say to each other passes here, and can be cut or delayed.
//
// Interface:
//   links.open(from, to, port)  `to` listens at this port; returns where `from` is to look for it.
//                               With `anyone` as `from`: for all that have no link of their own
//   links.cut(from, to)         what `from` sends to `to` is lost, and neither of them is told
//   links.delay(time)           each piece takes so long, everywhere
//   links.repair()              all is as before; connections that were cut end now
// Thread rule: one thread. The bytes are moved by a thread of its own.
#pragma once

#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>

#include <atomic>
#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <thread>
#include <utility>

namespace patina::chaos {

class Pipe;

// Where one node looks for another one.
struct Door {
  Door(asio::io_context& io, std::uint16_t leads_to);

  asio::ip::tcp::acceptor acceptor;
  const std::uint16_t to;
  bool is_cut = false;
  std::set<std::shared_ptr<Pipe>> pipes;  // the connections through it
};

class Links {
 public:
  static constexpr int anyone = 0;

  Links();
  Links(const Links&) = delete;
  Links& operator=(const Links&) = delete;
  ~Links();

  std::uint16_t open(int from, int to, std::uint16_t port);
  void cut(int from, int to);
  void delay(std::chrono::milliseconds time) { delay_ms_ = static_cast<int>(time.count()); }
  void repair();

 private:
  void accept(Door& door);

  asio::io_context io_{1};
  std::atomic<int> delay_ms_{0};
  std::map<std::pair<int, int>, std::unique_ptr<Door>> doors_;  // belong to the thread, as do pipes
  std::thread thread_;
};

}  // namespace patina::chaos
