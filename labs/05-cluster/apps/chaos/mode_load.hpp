// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ModeLoad: clients that run a ModeWorkload (testkit/check/isolation_workload.hpp) over sockets.
// The workload uses every transaction mode, and also MULTI, pipelines and counters.
//
// Interface:
//   ModeLoad load(ports, page, seed)   starts the clients. Each `page` (round) has its own keys
//   load.finish()                      stops the clients. Returns the violation that their replies
//                                      prove, or an empty string
//   load.counts()                      statistics; call it after finish()
//   check_deadlock(ports)              makes three clients deadlock across three regions. One must
//                                      get DEADLOCK, and two must commit. Returns "" if they do
// Thread rule: one thread. Each client has a thread of its own.
#pragma once

#include "connection.hpp"

#include <testkit/check/isolation_workload.hpp>

#include <atomic>
#include <cstdint>
#include <map>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

namespace patina::chaos {

class ModeLoad {
 public:
  ModeLoad(const ClientPorts& ports, int page, std::uint64_t seed);
  ModeLoad(const ModeLoad&) = delete;
  ModeLoad& operator=(const ModeLoad&) = delete;
  ModeLoad(ModeLoad&&) = delete;
  ModeLoad& operator=(ModeLoad&&) = delete;
  ~ModeLoad() { stop(); }

  std::string finish();
  [[nodiscard]] std::map<std::string, int> counts() const { return workload_.counts(); }

 private:
  using Workload = testkit::isolation::ModeWorkload;

  void work(std::uint32_t client, base::Random random);
  bool run(resp::Client& connection, Workload::Job& job);
  void stop();

  const ClientPorts& ports_;
  std::atomic<bool> is_over_{false};
  std::mutex mutex_;  // guards workload_
  Workload workload_;
  std::vector<std::thread> threads_;
};

std::string check_deadlock(const ClientPorts& ports);

}  // namespace patina::chaos
