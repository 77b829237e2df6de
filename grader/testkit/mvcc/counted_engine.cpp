// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/counted_engine.hpp>

#include <chrono>
#include <utility>

namespace testkit {

patina::Result<void, patina::storage::EngineError> CountedEngine::write(
    const patina::storage::Batch& batch) {
  ++writes;
  if (is_full) return patina::unexpected(patina::storage::EngineError{"the disk is full", true});
  return rows_.write(batch);
}

std::string CountedEngine::value(const std::string& key) const {
  return rows_.view()->get(patina::storage::Family::data, key).value_or("none");
}

void SlowDisk::start(std::function<void()> work, std::function<void()> then) {
  executor_.spawn(run(std::move(work), std::move(then))).detach();
}

patina::Task<> SlowDisk::run(std::function<void()> work, std::function<void()> then) {
  co_await patina::sleep_for(std::chrono::milliseconds(1));
  work();
  then();
}

}  // namespace testkit
