// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Footprint: counts the memory of one session's commands, buffered writes and reply, and enforces
// the limits on them.
//
// Interface:
//   footprint.begin_command(bytes)   starts a command. `bytes` is its size, plus that of the
//                                    commands that MULTI has queued
//   footprint.add_writes(writes)     call it before buffering writes; it accepts all or none
//   footprint.add_reply(bytes)       call it before the reply grows by `bytes`
//   footprint.end_command(bytes)     call it after handing over the reply. `bytes` is the size of
//                                    the commands that MULTI still has queued
//   footprint.clear_writes()         the transaction has ended
// A Refusal is the error for the client. After one, the footprint is what it was before the call.
//
// Invariants: the writes cost at most transaction_bytes_max (size_limits.hpp). That cost counts
// each key once, and takes the smallest key as the primary key. The memory budget counts each value
// once, although the command and the transaction both have a copy of it for a while.
// Thread rule: the executor's thread.
#pragma once

#include <patina/task.hpp>
#include <server/resp/memory_budget.hpp>

#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace patina::resp {

inline constexpr std::size_t reply_bytes_max = 16 << 20;

class Footprint {
 public:
  using Refusal = std::optional<std::string>;
  using Writes = std::map<std::string_view, std::size_t>;  // each key, and the size of its value

  explicit Footprint(std::shared_ptr<MemoryBudget> budget = nullptr) : share_(std::move(budget)) {}

  [[nodiscard]] std::size_t bytes() const { return share_.bytes(); }
  [[nodiscard]] std::size_t keys_written() const { return value_bytes_.size(); }
  [[nodiscard]] std::size_t payload_bytes() const { return payload_bytes_; }
  [[nodiscard]] bool is_written(std::string_view key) const { return value_bytes_.contains(key); }

  void begin_command(std::size_t bytes);
  // Is there enough memory to keep the commands in the queue of MULTI?
  [[nodiscard]] Refusal keep_commands() const;
  [[nodiscard]] Refusal add_writes(const Writes& writes);
  [[nodiscard]] Refusal add_reply(std::size_t bytes);
  Task<bool> wait_for_reply(std::size_t bytes);  // waits until add_reply(bytes) has room
  void end_command(std::size_t queued_bytes);
  void clear_writes();
  void clear_reply();

 private:
  static constexpr std::size_t write_overhead_bytes = 160;  // the map nodes that hold one write

  [[nodiscard]] std::size_t total(std::size_t write_bytes, std::size_t reply_bytes) const;
  [[nodiscard]] std::size_t write_bytes() const;

  Reservation share_;
  // The value size of each written key.
  std::map<std::string, std::size_t, std::less<>> value_bytes_;
  std::size_t payload_bytes_ = 0;        // the total size of written keys and values
  std::size_t earlier_write_bytes_ = 0;  // write_bytes() before the running command
  std::size_t command_bytes_ = 0;
  std::size_t reply_bytes_ = 0;
};

}  // namespace patina::resp
