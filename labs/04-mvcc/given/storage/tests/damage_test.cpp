// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests SqliteEngine's checksums, its upgrade from format 1, and how it replaces a range of keys.
#include <patina/storage/sqlite_engine.hpp>
#include <patina/storage/sqlite_format.hpp>
#include <testkit/storage/trial_disk.hpp>

#include "model.hpp"

namespace {

using engine_tests::Maps;
using namespace patina::storage;
using testkit::storage::Keep;
using testkit::storage::TrialDisk;

// Simulates one run of a process that opens the database on `disk`. Each run draws the same random
// numbers for the WAL's salts.
struct Process {
  explicit Process(TrialDisk& disk, std::uint64_t stop = 0, SqliteOptions options = {})
      : vfs(disk.start()) {
    if (stop > 0) disk.stop_at(stop);
    options.vfs = &vfs;
    auto opened = SqliteEngine::open("db", options);
    if (opened)
      engine = std::move(*opened);
    else
      failure = opened.error();
  }

  // Reads all rows. If a read fails, this sets `failure`, and the result is incomplete.
  Maps rows() {
    Maps maps;
    if (engine == nullptr) return maps;
    const auto view = engine->view();
    for (const Family family : families)
      engine_tests::of(maps, family) = engine_tests::read_forwards(*view, family);
    failure = view->failure();
    return maps;
  }
  std::string error() const { return failure ? failure->what : ""; }

  SqliteVfs vfs;
  std::unique_ptr<SqliteEngine> engine;
  std::optional<EngineError> failure;
};

Batch batch_of(int nth) {
  Batch batch;
  for (const Family family : families)
    batch.put(family, "row " + std::to_string(nth), std::string(nth % 2 == 0 ? 5000 : 50, 'v'));
  return batch;
}

Maps rows_after(int batches) {
  Maps maps;
  for (int nth = 0; nth < batches; ++nth) engine_tests::apply(batch_of(nth), maps);
  return maps;
}

// Writes three batches, and then a transaction without rows. If the WAL's last transaction is
// damaged, recovery takes that for a crash, and silently drops the transaction. So the last
// transaction must hold no rows that the tests expect.
void fill(TrialDisk& disk, bool keeps_wal) {
  const Process process(disk);
  REQUIRE(process.error().empty());
  for (int nth = 0; nth < 3; ++nth) REQUIRE(process.engine->write(batch_of(nth)));
  REQUIRE(process.engine->write({}, {{"last", "1"}}));
  if (keeps_wal) disk.kill();
}

// Flips one bit per run: in each byte of the headers, and in a sample of the other bytes. Returns
// the number of runs in which the engine reported the damage.
int flip_everywhere(const std::string& name, bool keeps_wal) {
  TrialDisk sample;
  fill(sample, keeps_wal);
  int refusals = 0;
  for (std::size_t byte = 0; byte < sample.bytes(name).size(); byte += byte < 108 ? 1 : 397) {
    CAPTURE(name, byte);
    TrialDisk disk;
    fill(disk, keeps_wal);
    disk.flip(name, byte, static_cast<int>(byte % 8));
    Process process(disk);
    const bool is_right = process.rows() == rows_after(3);
    CAPTURE(process.error());
    CHECK((process.failure ? process.failure->is_damaged : is_right));
    if (process.failure) ++refusals;
  }
  return refusals;
}

TEST_CASE("A flipped bit in the database file never becomes a wrong row", "[engine]") {
  CHECK(flip_everywhere("db", false) > 100);
}

TEST_CASE("A flipped bit in a committed WAL never becomes a wrong or missing row", "[engine]") {
  CHECK(flip_everywhere("db-wal", true) > 100);
}

TEST_CASE("Repeated power cuts are never reported as damage", "[engine]") {
  for (std::uint64_t seed = 0; seed < 100; ++seed) {
    patina::base::Random random(seed);
    const SqliteOptions options{.is_synced = seed % 2 == 0, .checkpoint_pages = 10};
    TrialDisk disk;
    for (int crash = 0; crash < 12; ++crash) {
      Process process(disk, 0, options);
      process.rows();
      CAPTURE(seed, crash);
      REQUIRE(process.error().empty());
      disk.stop_at(1 + random.below(random.chance(1, 2) ? 6 : 120));
      while (process.engine->write(batch_of(static_cast<int>(random.below(6))))) {
      }
      if (random.chance(3, 4)) disk.crash(Keep::part, random.next());
    }
  }
}

// Creates a file of format 1 as a crash would leave it, with its rows still in the WAL.
void fill_format_1(TrialDisk& disk) {
  SqliteVfs vfs(disk.start());
  SqliteConnection old("db", &vfs);
  REQUIRE(old.open(1024));
  std::string sql =
      "PRAGMA journal_mode=WAL; PRAGMA synchronous=FULL; BEGIN;"
      "CREATE TABLE meta(name TEXT PRIMARY KEY, value NOT NULL) WITHOUT ROWID;"
      "INSERT INTO meta VALUES('format', 1), ('applied', CAST('7' AS BLOB));";
  const Maps rows = rows_after(3);
  for (const Family family : families) {
    sql += "CREATE TABLE " + table_of(family);
    sql += "(k BLOB PRIMARY KEY, v BLOB NOT NULL) WITHOUT ROWID;";
    for (const auto& [key, value] : engine_tests::of(rows, family)) {
      sql += "INSERT INTO " + table_of(family) + " VALUES(CAST('" + key + "' AS BLOB), ";
      sql += "CAST('" + value + "' AS BLOB));";
    }
  }
  REQUIRE(old.run(sql + "COMMIT", "make"));
  disk.kill();
}

TEST_CASE("A file of format 1 opens whole, also after a crash at any write", "[engine]") {
  bool is_stopped = true;
  for (std::uint64_t stop = 1; is_stopped; ++stop) {
    for (const Keep keep : {Keep::nothing, Keep::everything, Keep::part}) {
      CAPTURE(stop, keep);
      TrialDisk disk;
      fill_format_1(disk);
      static_cast<void>(Process(disk, stop));
      is_stopped = !disk.is_alive();
      disk.crash(keep, stop);
      Process process(disk);
      REQUIRE(process.error().empty());
      REQUIRE(process.rows() == rows_after(3));
      REQUIRE(*process.engine->note("applied") == "7");
      REQUIRE(disk.bytes("db")[20] == sizeof(PageStamp));  // the bytes reserved in each page
    }
  }
}

TEST_CASE("An ingest replaces its range atomically, whenever the power goes", "[engine]") {
  Maps replaced;
  for (const int nth : {0, 3, 10, 12}) engine_tests::apply(batch_of(nth), replaced);
  const Maps before = rows_after(4);
  bool is_written = false;
  for (std::uint64_t stop = 1; !is_written; ++stop) {
    CAPTURE(stop);
    TrialDisk disk;
    {
      const Process process(disk, 0, {.cache_kib = 16});  // the transaction spills into the WAL
      for (int nth = 0; nth < 4; ++nth) REQUIRE(process.engine->write(batch_of(nth)));
      int next = 8;
      const auto pages = [&]() -> patina::Result<std::optional<Batch>, EngineError> {
        next += 2;
        return next <= 12 ? std::optional(batch_of(next)) : std::nullopt;
      };
      disk.stop_at(stop);
      is_written = process.engine->write({}, {}, {{"row 1", "row 3", pages}}).has_value();
      disk.crash(Keep::part, stop);
    }
    Process process(disk);
    const Maps rows = process.rows();
    REQUIRE(process.error().empty());
    REQUIRE((rows == replaced || (!is_written && rows == before)));
  }
}

TEST_CASE("An ingest whose source fails changes nothing", "[engine]") {
  TrialDisk disk;
  fill(disk, false);
  const auto pages = []() -> patina::Result<std::optional<Batch>, EngineError> {
    return patina::unexpected(EngineError{"the source is gone"});
  };
  CHECK_FALSE(Process(disk).engine->write({}, {}, {{"", std::nullopt, pages}}));
  CHECK(Process(disk).rows() == rows_after(3));
}

}  // namespace
