// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// NotedEngine: a MemoryEngine whose rows a report shows, with the changes of the last write
// marked, and its earlier writes and lookups (testkit/notes.hpp).
//
// Interface:
//   view(), write(batch)    as of any Engine; a report is then about this one
//   set_up(batch), peek()   the same for the test's own rows and looks, which are not noted
// Thread rule: that of Engine.
#pragma once

#include <patina/storage/engine.hpp>
#include <patina/storage/memory_engine.hpp>

#include <memory>

namespace testkit {

// Users' tests pass a fixture's engine as a MemoryEngine, so this has to be one.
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

  // The notes outlive this engine. So the rows are here, and the base class stays empty.
  std::shared_ptr<Contents> contents_;
};

}  // namespace testkit
