// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Clients that lock keys before they write (4g), on one store in virtual time.
//
// Interface:
//   HoldWorld world               a Store whose disk takes a millisecond for each write
//   world.run(task), now(), locks()
//   world.read(key)               its value now, or "none"
//   add(transaction, key, n)      a task that locks a key, pauses, and adds n to the key's value
//   move_money(world, from, to)   one transaction that takes 1 from one key and gives it to
//                                 another. If it fails, it returns the reason and does not retry
//   told(cycle)                   a deadlock: "10 waits for 12 on b, 12 waits for 10 on a"
//
// This header is compiled only into test programs. Thread rule: one thread.
#pragma once

#include <patina/executor.hpp>
#include <patina/mvcc/locking.hpp>
#include <patina/mvcc/store.hpp>
#include <testkit/mvcc/noted_engine.hpp>
#include <testkit/mvcc/print.hpp>

#include <chrono>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace testkit::mvcc {

struct HoldWorld {
  using Timestamp = patina::mvcc::Timestamp;

  class Disk final : public patina::Offload {
   public:
    explicit Disk(patina::Executor& executor) : executor_(executor) {}
    void start(std::function<void()> work, std::function<void()> then) override;

   private:
    static patina::Task<> write(std::function<void()> work, std::function<void()> then);
    patina::Executor& executor_;
  };

  patina::VirtualTime time;
  patina::mvcc::DriverTimeOfDay day{time};
  NotedEngine engine;
  patina::Executor executor{time};
  Disk disk{executor};
  patina::mvcc::Store store{executor, engine, disk, day};

  template <class Future>
  auto run(Future future) {
    return executor.block_on(std::move(future));
  }
  std::chrono::milliseconds now();
  int locks() const;
  std::string read(std::string key);
};

using Locked = patina::Result<void, patina::mvcc::NotHeld>;

patina::Task<Locked> add(patina::mvcc::LockingTransaction& transaction, std::string key, int change,
                         std::chrono::milliseconds thinks = {});

// Returns "committed", "conflict", "deadlock", or the reason why a key could not be locked.
patina::Task<std::string> move_money(patina::mvcc::Service& service, std::string from,
                                     std::string to, std::chrono::milliseconds thinks = {});

// Describes a wait-for cycle. `names` gives names to show in place of the transactions' timestamps.
std::string told(const std::vector<patina::mvcc::Hold::Wait>& cycle,
                 const std::map<patina::mvcc::Timestamp, std::string>& names = {});

}  // namespace testkit::mvcc
