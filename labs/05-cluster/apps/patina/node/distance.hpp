// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// DelayedTransport: delays the frames that are sent to some nodes, as if those nodes were far away.
// The demo uses it to simulate the latency between its zones.
//
// Interface:
//   read_delays({"2=5", "3=15"})                     parses NODE=MS; std::nullopt if malformed
//   DelayedTransport(transport, executor, delays)    frames to nodes that are not in `delays` are
//                                                    sent at once
// Lifetime: `transport` and this object outlive the executor's tasks.
// Thread rule: the executor's thread.
#pragma once

#include "cli/addresses.hpp"

#include <patina/cluster/transport.hpp>
#include <patina/executor.hpp>
#include <patina/timer.hpp>

#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace patina::app {

using Delays = std::map<cluster::NodeId, std::chrono::milliseconds>;

// Delays are limited, because an election needs a few round trips within its timeout of 500 ms.
inline constexpr unsigned delay_ms_max = 100;

inline std::optional<Delays> read_delays(const std::vector<std::string>& words) {
  Delays delays;
  for (const std::string_view word : words) {
    const std::size_t equals = word.find('=');
    const auto id = read_number<std::uint64_t>(word.substr(0, equals));
    const auto ms = read_number<unsigned>(word.substr(equals + 1));
    if (equals == std::string_view::npos || !id || !ms || *ms > delay_ms_max) return std::nullopt;
    delays[cluster::NodeId{*id}] = std::chrono::milliseconds(*ms);
  }
  return delays;
}

class DelayedTransport final : public cluster::Transport {
 public:
  DelayedTransport(Transport& transport, Executor& executor, Delays delays)
      : transport_(transport), executor_(executor), delays_(std::move(delays)) {}

  void send(cluster::NodeId to, std::string frame) override {
    if (delays_.contains(to))
      executor_.spawn(send_later(to, std::move(frame))).detach();
    else
      transport_.send(to, std::move(frame));
  }
  void deliver_to(Receiver& receiver) override { transport_.deliver_to(receiver); }
  void reject(cluster::NodeId from, const std::string& why) override {
    transport_.reject(from, why);
  }

 private:
  Task<void> send_later(cluster::NodeId to, std::string frame) {
    co_await sleep_for(delays_.at(to));
    transport_.send(to, std::move(frame));
  }

  Transport& transport_;
  Executor& executor_;
  Delays delays_;
};

}  // namespace patina::app
