// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A Store in virtual time, whose disk takes a millisecond for each write and counts them.
//
// Interface:
//   StoreWorld world            world.run(task), world.now(), world.store, world.engine
//
// This header is compiled only into test programs. Thread rule: one thread.
#pragma once

#include <patina/executor.hpp>
#include <patina/mvcc/store.hpp>
#include <testkit/mvcc/counted_engine.hpp>

#include <chrono>
#include <utility>

namespace testkit {

struct StoreWorld {
  patina::VirtualTime time;
  patina::mvcc::DriverTimeOfDay day{time};
  CountedEngine engine;
  patina::Executor executor{time};
  SlowDisk disk{executor};
  patina::mvcc::Store store{executor, engine, disk, day};

  template <class Future>
  auto run(Future future) {
    return executor.block_on(std::move(future));
  }
  std::chrono::milliseconds now();
};

}  // namespace testkit
