// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// MemoryBudget: the bytes that all clients of a node may hold together. A Reservation is one
// holder's share of them.
//
// Interface:
//   Reservation share(budget)           a null budget has no limit
//   share.fits(bytes)                   would the budget have room for a share of this size?
//   share.resize(bytes)                 always succeeds; use it for bytes that fit or are allocated
//                                       already
//   share.try_resize(bytes)             shrinks, or grows if it fits
//   co_await share.wait_for(bytes)      the same, but waits for room, at most wait_max
//   share.refusal(bytes)                the error for a client that needs `bytes` in total
//
// Invariants:
//   - a share of up to tiny_bytes always fits, so PING and a COMMIT run on a full node;
//   - shares above small_bytes cannot use the last sixteenth of the budget, which is reserved for
//     smaller shares;
//   - every wait ends, so holders that wait for each other cannot deadlock.
// Thread rule: the executor's thread.
#pragma once

#include <patina/task.hpp>

#include <chrono>
#include <cstddef>
#include <list>
#include <memory>
#include <string>
#include <utility>

namespace patina::resp {

class MemoryBudget {
 public:
  static constexpr std::size_t tiny_bytes = 4 << 10;
  static constexpr std::size_t small_bytes = 64 << 10;
  static constexpr std::chrono::seconds wait_max{10};

  void limit(std::size_t bytes) { bytes_max_ = bytes; }
  [[nodiscard]] std::size_t used() const { return used_; }

 private:
  friend class Reservation;
  struct Waiter;

  [[nodiscard]] std::size_t limit_for(std::size_t share) const;
  void serve_waiters();

  std::size_t bytes_max_ = 32 << 20;
  std::size_t used_ = 0;
  std::list<Waiter*> waiters_;  // the oldest first
};

class Reservation {
 public:
  explicit Reservation(std::shared_ptr<MemoryBudget> budget) : budget_(std::move(budget)) {}
  Reservation(const Reservation&) = delete;
  Reservation& operator=(const Reservation&) = delete;
  ~Reservation() { resize(0); }

  [[nodiscard]] std::size_t bytes() const { return bytes_; }
  [[nodiscard]] bool fits(std::size_t bytes) const;
  // Would a share of this size fit if no other client held memory?
  [[nodiscard]] bool fits_alone(std::size_t bytes) const;

  void resize(std::size_t bytes);
  [[nodiscard]] bool try_resize(std::size_t bytes);
  Task<bool> wait_for(std::size_t bytes);

  [[nodiscard]] std::string refusal(std::size_t bytes) const;

 private:
  friend class MemoryBudget;

  std::shared_ptr<MemoryBudget> budget_;  // shared: a client's task may outlive its server
  std::size_t bytes_ = 0;
};

}  // namespace patina::resp
