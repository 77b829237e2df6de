// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Abandonment: decides when to give up the commands of one connection. Suppose that a command has
// waited long, and its client has closed its side of the connection. The client may have timed out
// and sent the command again elsewhere, so this copy must not take effect now (decision 80).
//
// Interface:
//   Abandonment abandonment(has_input_ended, health)
//                                     `has_input_ended` says whether the client has closed its
//                                     side, and is called only after a long wait. If `health` is
//                                     null, only waits for locks count
//   abandonment.begin_step()          the connection begins its next command, or batch of commands
//   abandonment.on_wait(time)         the command has waited for a lock for so long
//   abandonment.on_pending(since)     the command has been running since then, for whatever reason
//   abandonment.on_progress(...)      reports the result of one of the command's requests
//   abandonment.gives_up(now)         must the command end now, without another read or write?
//   abandonment.is_abandoned()        gives_up() has returned true; later commands are abandoned
//                                     too
//   abandonment.final_reply(reply)    abandoned_reply() if the command was abandoned and has had no
//                                     effect; otherwise `reply`
//   abandonment.disconnect()          the connection is gone: never call has_input_ended again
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
  // How often a waiting command is checked.
  static constexpr std::chrono::milliseconds check_period{250};

  enum class Progress : std::uint8_t {
    read,
    blocked,     // a read has met a lock
    prewriting,  // a prewrite is on its way
    prewritten,
    locked_out,  // a prewrite has met a lock; the reads of its retries count as part of that wait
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
    bool has_committed = false;  // at least one commit has succeeded; FLUSHALL has several
  };

  std::function<bool()> has_input_ended_;
  const cluster::NodeHealth* health_;
  Step step_;
  bool is_abandoned_ = false;
};

}  // namespace patina::resp
