// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// NotedEngine wraps a MemoryEngine, and adds details to a failure report: its rows, with the
// changes of the last write marked, and its earlier writes and lookups (testkit/notes.hpp).
//
// Interface:
//   view(), write(batch)    as for any Engine; a report shows the engine that was used last
//   set_up(batch), peek()   the same for the test's own writes and reads, which are not noted
// Thread rule: that of Engine.
#pragma once

#include <patina/storage/engine.hpp>

#include <memory>

namespace testkit {

class NotedEngine final : public patina::storage::Engine {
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

  // Shared, because the notes outlive this engine and need its rows.
  std::shared_ptr<Contents> contents_;
};

}  // namespace testkit
