// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// HoldDesk: where Hold requests wait in a store, until the key is free or the wait makes no sense.
//
// Interface:
//   HoldRoom                         what the desk needs of its store
//   desk.serve(room, hold, sender)   a task that ends when the request is answered
//   desk.call(keys)                  the locks on these keys may have gone
//
// The request stands in the line of its key (wait_queue.hpp). Once it is first and the key is free,
// it is asked again, with a fresh for_update. It is answered without the key if
//   - the wait would close a circle (deadlocks.hpp): `deadlock`;
//   - the client of the lock counts as dead: `blocked`, and the caller settles the lock (4e);
//   - the caller has gone.
// If the same request comes again while it stands in line, both get one answer.
// Thread rule: the executor's thread.
#pragma once

#include <patina/base/unexpected.hpp>
#include <patina/mvcc/service.hpp>
#include <patina/oneshot.hpp>
#include <patina/timer.hpp>

#include <algorithm>
#include <chrono>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace patina::mvcc {

class HoldRoom {
 public:
  virtual ~HoldRoom() = default;
  // Its answer, once that is durable.
  virtual Task<Result<Answer, Unreachable>> run(Request request) = 0;
  virtual std::optional<Lock> lock_now(const std::string& key) const = 0;
  virtual Timestamp now() = 0;  // a fresh timestamp
};

class HoldDesk {
 public:
  using Served = Result<Answer, Unreachable>;

  HoldDesk();
  ~HoldDesk();

  // REQUIRES: the room owns this desk.
  Task<> serve(std::shared_ptr<HoldRoom> room, Hold asked, OneshotSender<Served> sender);

  void call(const std::vector<std::string>& keys);

 private:
  Task<Served> wait_for(HoldRoom& room, Hold asked);

  static std::optional<Hold::Outcome> outcome_of(const Served& served);

  static Served blocked_by(Blocker blocker);

  // Rounded up: afterwards the lock has expired, unless its client has prolonged it.
  static std::chrono::milliseconds time_left(const Lock& lock, Timestamp now);

  bool has_no_caller(const Hold& asked) const;

  static constexpr std::chrono::milliseconds ask_again = std::chrono::hours(1);

  // Task 4g's classes, which only hold_desk.cpp sees.
  struct Waits;
  std::unique_ptr<Waits> waits_;
  std::map<std::pair<Timestamp, std::string>, std::vector<OneshotSender<Served>>> callers_;
};

}  // namespace patina::mvcc
