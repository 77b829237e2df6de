// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The bank: clients move money between accounts, and the sum never changes, whatever happens to the
// nodes. It is a test, a demonstration and an example of how a program uses the cluster.
//
// With each transfer a client writes its number as a receipt. So one can check later that no
// acknowledged transfer was lost.
//
// Interface:
//   Bank bank(ports)                    nodes by their ports on loopback
//   bank.open()                         accounts with 100 each; existing ones stay as they are
//   bank.run(seconds, clients, meanwhile)   transfers; `meanwhile` runs beside them, and gets the
//                                       number of finished transfers
//   bank.total()                        the sum, from one transaction; nothing: no answer
// Thread rule: open(), run() and total() from one thread; run() has one of its own for each client.
#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace patina::app {

struct BankResult {
  std::uint64_t transfers = 0;     // acknowledged
  std::uint64_t conflicts = 0;     // tried again
  std::uint64_t undetermined = 0;  // no answer came
  std::uint64_t lost = 0;          // clients whose last acknowledged transfer is not there
  std::chrono::milliseconds longest_pause{0};  // between two acknowledged transfers, of all clients
};

class Bank {
 public:
  static constexpr int accounts = 20;
  static constexpr std::int64_t sum = accounts * 100;

  explicit Bank(std::vector<std::uint16_t> ports) : ports_(std::move(ports)) {}

  [[nodiscard]] bool open() const;
  BankResult run(
      std::chrono::seconds time, int clients,
      const std::function<void(const std::atomic<std::uint64_t>& done)>& meanwhile) const;
  std::optional<std::int64_t> total() const;

 private:
  std::int64_t kept_receipt(int client) const;  // -1: no answer came

  std::vector<std::uint16_t> ports_;
};

}  // namespace patina::app
