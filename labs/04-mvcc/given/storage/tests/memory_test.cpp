// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/storage/memory_engine.hpp>

#include "model.hpp"

namespace {

using patina::storage::MemoryEngine;

TEST_CASE("A MemoryEngine answers as three maps do, and its views stand still", "[engine]") {
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    MemoryEngine engine;
    engine_tests::behaves_like_maps(engine, seed, 10'000);
  }
}

}  // namespace
