// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Abandonment: decides when the commands of one connection are given up, because their client may
// have timed out and sent them again (decision 80).
//
// Interface:
//   Abandonment abandonment(has_input_ended, health)   the function is asked after a long wait.
//                                     With a null `health`, only waits for locks count
//   abandonment.begin_step()          the connection's next command, or its next batch of them
//   abandonment.on_wait(time)         the command has waited for a lock for so long
//   abandonment.on_pending(since)     it has been under way since then, for whatever reason
//   abandonment.on_progress(...)      what has become of one of its requests
//   abandonment.gives_up(now)         must it end, rather than read or write once more?
//   abandonment.is_abandoned()        gives_up() has said yes, which holds for all later commands
//   abandonment.final_reply(reply)    abandoned_reply(), if that is true of the command
//   abandonment.disconnect()          the function must not be called any more
//
// Only waiting counts: for a lock, or for voters that cannot be reached. A command that is slow
// because it has much to do, or because a disk is slow, is never given up.
// Thread rule: the executor's thread.
#pragma once

#include <patina/async/driver.hpp>
#include <server/client/node_health.hpp>

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>

namespace patina::resp {

std::string abandoned_reply();

class Abandonment {
 public:
  static constexpr std::chrono::seconds wait_max{1};
  static constexpr std::chrono::milliseconds check_period{250};  // while a command waits in line

  enum class Progress : std::uint8_t {
    read,
    blocked,     // a read has met a lock
    prewriting,  // a prewrite is on its way
    prewritten,
    locked_out,  // a prewrite has met a lock, so reads that follow belong to that wait
    lost,        // the attempt to commit has failed for another reason
    committed,
  };

  explicit Abandonment(std::function<bool()> has_input_ended,
                       const cluster::NodeHealth* health = nullptr)
      : has_input_ended_(std::move(has_input_ended)), health_(health) {}

  void begin_step() { step_ = {}; }
  void on_wait(Time::duration time);
  void on_pending(Time since);
  void on_progress(Progress progress, Time asked);
  bool gives_up(Time now);
  [[nodiscard]] bool is_abandoned() const { return is_abandoned_; }
  [[nodiscard]] std::string final_reply(std::string reply) const;
  void disconnect() { has_input_ended_ = nullptr; }

 private:
  struct Step {
    std::optional<Time> waiting_since;
    bool is_overdue = false;
    bool is_retrying = false;
    bool has_sent_write = false;
    bool has_locks = false;
    bool has_committed = false;  // a flush commits several times
  };

  std::function<bool()> has_input_ended_;
  const cluster::NodeHealth* health_;
  Step step_;
  bool is_abandoned_ = false;
};

}  // namespace patina::resp
