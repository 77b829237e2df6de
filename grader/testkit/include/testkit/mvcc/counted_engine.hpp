// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// An engine that counts its writes, and a disk that takes a millisecond for each.
//
// Interface:
//   CountedEngine engine        keeps its rows in memory; each write counts as one disk sync
//   SlowDisk disk(executor)     an Offload that takes a millisecond for each job
//
// This header is compiled only into test programs. Thread rule: one thread.
#pragma once

#include <patina/async/offload.hpp>
#include <patina/executor.hpp>
#include <patina/task.hpp>
#include <testkit/mvcc/noted_engine.hpp>

#include <functional>
#include <memory>
#include <string>

namespace testkit {

class CountedEngine final : public patina::storage::Engine {
 public:
  std::unique_ptr<patina::storage::View> view() const override { return rows_.view(); }
  patina::Result<void, patina::storage::EngineError> write(
      const patina::storage::Batch& batch) override;
  std::string value(const std::string& key) const;

  int writes = 0;
  bool is_full = false;

 private:
  NotedEngine rows_;
};

class SlowDisk final : public patina::Offload {
 public:
  explicit SlowDisk(patina::Executor& executor) : executor_(executor) {}
  void start(std::function<void()> work, std::function<void()> then) override;

 private:
  static patina::Task<> run(std::function<void()> work, std::function<void()> then);
  patina::Executor& executor_;
};

}  // namespace testkit
