// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests large flushes of a LayeredEngine into SQLite, and the lookup of locks after a flush.
#include <patina/storage/layered_engine.hpp>
#include <patina/storage/memory_engine.hpp>
#include <patina/storage/sqlite_engine.hpp>

#include "folder.hpp"
#include "model.hpp"

#include <filesystem>
#include <string>

namespace {

using patina::storage::Batch;
using patina::storage::Family;
using patina::storage::LayeredEngine;
using patina::storage::MemoryEngine;
using patina::storage::SqliteEngine;

TEST_CASE("A layer larger than SQLite's cache is whole in a copy of the open files", "[engine]") {
  const engine_tests::Folder folder;
  const auto below = SqliteEngine::open(
      folder / "db", {.is_synced = false, .checkpoint_pages = 0, .cache_kib = 64});
  REQUIRE(below);
  LayeredEngine engine(**below);
  MemoryEngine model;
  for (int flush = 0; flush < 3; ++flush) {
    Batch batch;
    for (int key = flush; key < 6000; key += 2) {
      batch.put(Family::write, std::to_string(key), std::string(100, char('a' + flush)));
      if (key % 5 == 0) batch.erase(Family::write, std::to_string(key + 1));
    }
    REQUIRE((engine.write(batch) && model.write(batch)));
    REQUIRE((*below)->write_layer(*engine.freeze(), {{"flush", std::to_string(flush)}}, {}));
    engine.flushed();
    CHECK(engine_tests::read_all(*engine.view()) == engine_tests::read_all(*model.view()));
  }
  std::filesystem::copy_file(folder / "db", folder / "copy");
  std::filesystem::copy_file(folder / "db-wal", folder / "copy-wal");
  const auto copy = SqliteEngine::open(folder / "copy");
  REQUIRE(copy);
  CHECK(engine_tests::read_all(*(*copy)->view()) == engine_tests::read_all(*model.view()));
  CHECK((*copy)->note("flush").value() == "2");
}

TEST_CASE("Many versions of few keys stay in order, in whatever order they come", "[engine]") {
  const MemoryEngine below;
  LayeredEngine engine(below);
  MemoryEngine model;
  patina::base::Random random(1);
  for (int nth = 0; nth < 5000; ++nth) {
    const int at = 90'000'000 - nth + static_cast<int>(random.below(200));
    Batch batch;
    batch.put(Family::write, std::to_string(random.below(50)) + "/" + std::to_string(at),
              std::to_string(nth));
    REQUIRE((engine.write(batch) && model.write(batch)));
  }
  CHECK(engine_tests::read_all(*engine.view()) == engine_tests::read_all(*model.view()));
}

TEST_CASE("A LayeredEngine finds each lock below, also if they are too many to list", "[engine]") {
  for (const int count : {3, 400}) {
    const auto key_of = [](int number) { return std::to_string(number) + std::string(1000, 'k'); };
    MemoryEngine below;
    LayeredEngine engine(below);
    CHECK_FALSE(engine.view()->get(Family::lock, key_of(0)));
    Batch batch;
    for (int key = 0; key < count; ++key) batch.put(Family::lock, key_of(2 * key), "lock");
    REQUIRE(engine.write(batch));
    REQUIRE(below.write(engine.freeze()->batch()));
    engine.flushed();
    for (int key = 0; key < 2 * count; ++key)
      REQUIRE(engine.view()->get(Family::lock, key_of(key)).has_value() == (key % 2 == 0));
  }
}

}  // namespace
