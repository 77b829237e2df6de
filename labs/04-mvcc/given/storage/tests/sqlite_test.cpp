// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/storage/sqlite_engine.hpp>

#include "folder.hpp"
#include "model.hpp"

namespace {

using patina::storage::SqliteEngine;
using patina::storage::SqliteOptions;

TEST_CASE("A SqliteEngine answers as three maps do, and its views stand still", "[engine]") {
  const engine_tests::Folder folder;
  for (std::uint64_t seed = 1; seed <= 4; ++seed) {
    const SqliteOptions options{.is_synced = false, .checkpoint_pages = 100};
    const auto engine = SqliteEngine::open(folder / std::to_string(seed), options);
    REQUIRE(engine);
    engine_tests::behaves_like_maps(**engine, seed, 10'000);
  }
}

}  // namespace
