// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// MemoryEngine: an Engine over std::map, one for each family. Tests take it as the oracle.
//
// Interface:
//   MemoryEngine engine;       empty; view() and write() as engine.hpp says
//
// A View shares the maps with the engine. A write() while a View is alive copies the families that
// it changes first: without a View nothing is ever copied.
// Thread rule: that of Engine. The mutex guards only which map is whose: rows are read without it.
#pragma once

#include <patina/base/assert.hpp>
#include <patina/storage/engine.hpp>

#include <array>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <utility>

namespace patina::storage {

class MemoryEngine : public Engine {
 public:
  MemoryEngine();
  ~MemoryEngine() override;

  std::unique_ptr<View> view() const override;

  Result<void, EngineError> write(const Batch& batch) override;

 private:
  // std::string compares as memcmp does: char_traits<char> takes bytes as unsigned.
  using Rows = std::map<std::string, std::string, std::less<>>;
  using Maps = std::array<std::shared_ptr<Rows>, std::size(families)>;

  class MemoryCursor;

  class MemoryView;

  // The family's rows, to change. REQUIRES: mutex_ is held.
  Rows& own(Family family);

  mutable std::mutex mutex_;
  Maps maps_;
};

}  // namespace patina::storage
