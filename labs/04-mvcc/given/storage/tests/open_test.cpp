// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Files that a SqliteEngine opens again, and files that it refuses, with the sentence that a user
// reads.
#include <patina/storage/sqlite_engine.hpp>
#include <testkit/storage/trial_disk.hpp>

#include "folder.hpp"
#include "model.hpp"

#include <fstream>

namespace {

using Catch::Matchers::Contains;
using engine_tests::Folder;
using patina::storage::Batch;
using patina::storage::Errno;
using patina::storage::Family;
using patina::storage::Notes;
using patina::storage::SqliteEngine;
using patina::storage::SqliteVfs;

Batch row(const std::string& key, const std::string& value) {
  Batch batch;
  batch.put(Family::write, key, value);
  return batch;
}

std::string refusal(const std::string& path) {
  const auto engine = SqliteEngine::open(path);
  return engine ? "" : engine.error().what;
}

void run(const std::string& path, const char* sql) {
  sqlite3* database = nullptr;
  REQUIRE(sqlite3_open_v2(path.c_str(), &database, SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE,
                          "unix") == SQLITE_OK);
  CHECK(sqlite3_exec(database, sql, nullptr, nullptr, nullptr) == SQLITE_OK);
  sqlite3_close(database);
}

TEST_CASE("Rows and notes are there when the file is opened again", "[engine]") {
  const Folder folder;
  {
    const auto engine = SqliteEngine::open(folder / "db");
    REQUIRE((*engine)->write(row("key", "value"), {{"applied/1", "7"}, {"applied/2", "9"}}));
    REQUIRE((*engine)->write({}, {{"applied/2", ""}, {"range", "all"}}));
  }
  const auto engine = SqliteEngine::open(folder / "db");
  REQUIRE(engine);
  CHECK((*engine)->view()->get(Family::write, "key") == "value");
  CHECK((*engine)->notes("applied/").value() == Notes{{"applied/1", "7"}});
  CHECK((*engine)->note("range").value() == "all");
  CHECK((*engine)->note("applied/2").value() == "");
}

TEST_CASE("A file that is no engine's is refused, and stays as it was", "[engine]") {
  const Folder folder;
  std::ofstream(folder / "text") << std::string(5000, 'x');
  CHECK_THAT(refusal(folder / "text"), Contains("the file is not a database"));
  CHECK_THAT(refusal(folder / "no/db"), Contains("its folder does not exist"));

  run(folder / "foreign", "CREATE TABLE meta(name, value)");
  CHECK_THAT(refusal(folder / "foreign"), Contains("it is a database of another program"));
  CHECK(std::ifstream(folder / "foreign").seekg(18).get() ==
        1);  // no write-ahead log (fileformat2)

  CHECK(refusal(folder / "newer") == "");
  run(folder / "newer", "UPDATE meta SET value = 2 WHERE name = 'format'");
  CHECK_THAT(refusal(folder / "newer"), Contains("a newer version of Patina made it (format 2"));
}

TEST_CASE("A file that another engine has open is refused", "[engine]") {
  const Folder folder;
  const auto engine = SqliteEngine::open(folder / "db");
  REQUIRE(engine);
  CHECK_THAT(refusal(folder / "db"), Contains("it is open already"));
  CHECK((*engine)->write(row("key", "value")));
}

TEST_CASE("A View says that it cannot read a damaged file", "[engine]") {
  const Folder folder;
  {
    const auto engine = SqliteEngine::open(folder / "db");
    for (int nth = 0; nth < 100; ++nth)
      REQUIRE((*engine)->write(row(std::to_string(nth), std::string(500, 'v'))));
  }
  {
    std::fstream file(folder / "db", std::ios::in | std::ios::out | std::ios::binary);
    file.seekp(5 * 4096);  // behind the pages that opening reads
    for (int nth = 0; nth < 6 * 4096; ++nth) file.put('\x55');
  }
  const auto engine = SqliteEngine::open(folder / "db");
  REQUIRE(engine);
  const auto view = (*engine)->view();
  engine_tests::read_forwards(*view, Family::write);
  REQUIRE(view->failure());
  CHECK_THAT(view->failure()->what, Contains("the file is damaged"));
  CHECK_FALSE(view->get(Family::write, "1"));
}

TEST_CASE("After a full disk an engine repeats why it does nothing", "[engine]") {
  testkit::storage::TrialDisk disk;
  SqliteVfs vfs(disk.start());
  const auto engine = SqliteEngine::open("db", {.vfs = &vfs});
  REQUIRE((*engine)->write(row("key", "value")));
  disk.fail_at(1, Errno::no_space);
  for (int time = 0; time < 2; ++time) {
    const auto written = (*engine)->write(row("key", "other"));
    REQUIRE_FALSE(written);
    CHECK(written.error().is_full);
    CHECK(written.error().what == "Cannot write to db: the disk is full");
  }
  const auto view = (*engine)->view();
  CHECK_FALSE(view->get(Family::write, "key"));
  CHECK(view->failure()->is_full);
}

}  // namespace
