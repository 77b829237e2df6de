// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// NotedEngine is a MemoryEngine that adds details to a failure report: its rows, with the changes
// of the last write marked, and its earlier writes and lookups (testkit/notes.hpp).
//
// Interface:
//   view(), write(batch)    as for any Engine; a report shows the engine that was used last
//   set_up(batch), peek()   the same for the test's own writes and reads, which are not noted
// Thread rule: that of Engine.
#pragma once

#include <patina/storage/engine.hpp>
#include <patina/storage/memory_engine.hpp>

#include <memory>

namespace testkit {

// Users' tests pass a fixture's engine as a MemoryEngine, so this class must derive from it.
class NotedEngine final : public patina::storage::MemoryEngine {
 public:
  using Written = patina::Result<void, patina::storage::EngineError>;

  NotedEngine();
  NotedEngine(const NotedEngine&) = delete;
  NotedEngine& operator=(const NotedEngine&) = delete;
  ~NotedEngine() override;

  std::unique_ptr<patina::storage::View> view() const override;
  Written write(const patina::storage::Batch& batch) override;

  std::unique_ptr<patina::storage::View> peek() const;
  Written set_up(const patina::storage::Batch& batch);

 private:
  struct Contents;
  void show() const;

  // The notes outlive this engine and need its rows. So the rows are kept behind this shared
  // pointer, and the base class stays empty.
  std::shared_ptr<Contents> contents_;
};

}  // namespace testkit
