// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The given stores on a real file system: SqliteStore, and SegmentStore over PosixDirectory. Both
// are asked the same, and both must give back what the model holds. PageCache plays a machine whose
// processes are killed, whose syncs fail and whose power goes.
#include <catch2/catch.hpp>

#include <patina/raft/segment_store.hpp>
#include <patina/raft/sqlite_store.hpp>
#include <patina/storage/posix.hpp>
#include <testkit/raft/store_model.hpp>

#include <filesystem>
#include <functional>
#include <memory>
#include <string>
#include <thread>

#include "page_cache.hpp"

namespace {

using namespace testkit::raft;
using patina::raft::LogStore;
using patina::storage::Errno;
using patina::storage::PosixDirectory;

struct Folder {
  Folder() : path(std::filesystem::temp_directory_path() / "patina-stores-XXXXXX") {
    std::string name = path.string();
    REQUIRE(::mkdtemp(name.data()) != nullptr);
    path = name;
  }
  ~Folder() { std::filesystem::remove_all(path); }
  std::filesystem::path path;
};

patina::Result<void, patina::raft::StorageError> give(LogStore& store, const StoreCall& call) {
  switch (call.kind) {
    case StoreCall::Kind::state: return store.set_hard_state(call.hard_state);
    case StoreCall::Kind::append: return store.append(call.entries);
    case StoreCall::Kind::snapshot: return store.set_snapshot(call.taken, call.keeps_log);
    case StoreCall::Kind::sync: break;
  }
  return store.sync();
}

void play_lives(const std::function<std::unique_ptr<LogStore>()>& make, std::uint64_t seed) {
  patina::base::Random random(seed);
  StoreModel model;
  for (int life = 0; life < 6; ++life) {
    const std::unique_ptr<LogStore> store = make();
    auto loaded = store->load();
    REQUIRE(loaded.has_value());
    CHECK(model.found(loaded.value()) == "");
    Script script = random_script(random, 20, 2, life == 0);
    if (life > 0) script = model.fitting(script);
    script.push_back(StoreCall::sync());
    for (const StoreCall& call : script) {
      model.give(call);
      REQUIRE(give(*store, call).has_value());
      model.done(call);
    }
  }
}

std::unique_ptr<LogStore> open_sqlite(const std::filesystem::path& folder) {
  std::unique_ptr<patina::raft::SqliteStore> store;
  REQUIRE(patina::raft::SqliteStore::open(folder / "log.db", store) == SQLITE_OK);
  return store;
}

// The directory lives as long as its store.
class OwnFiles final : public LogStore {
 public:
  explicit OwnFiles(const std::filesystem::path& folder) {
    REQUIRE(PosixDirectory::open(folder, directory_) == Errno::none);
    store_ = std::make_unique<patina::raft::SegmentStore>(*directory_);
  }
  using Done = patina::Result<void, patina::raft::StorageError>;
  patina::Result<Restored, patina::raft::StorageError> load() override { return store_->load(); }
  Done set_hard_state(const HardState& state) override { return store_->set_hard_state(state); }
  Done append(std::span<const Entry> entries) override { return store_->append(entries); }
  Done set_snapshot(const SnapshotPtr& snapshot, bool keeps_log) override {
    return store_->set_snapshot(snapshot, keeps_log);
  }
  Done sync() override { return store_->sync(); }

 private:
  std::unique_ptr<PosixDirectory> directory_;
  std::unique_ptr<LogStore> store_;
};
std::unique_ptr<LogStore> open_segments(const std::filesystem::path& folder) {
  return std::make_unique<OwnFiles>(folder);
}

using Open = std::unique_ptr<LogStore> (*)(const std::filesystem::path& folder);

// A vote is given, and its sync fails. The next process finds it in the kernel's cache, and acts on
// it. Then power goes.
void find_a_vote_again(Open open) {
  const Folder first, second, third;
  PageCache cache(first.path);
  const auto store = open(first.path);
  REQUIRE(store->load().has_value());
  REQUIRE(store->append(log(1, {1, 1})).has_value());
  REQUIRE(store->sync().has_value());
  REQUIRE(store->set_hard_state({Term{2}, NodeId{3}, Index{1}}).has_value());
  cache.fail_syncs(true);
  CHECK_FALSE(store->sync().has_value());
  cache.fail_syncs(false);
  cache.restart(second.path);

  const auto next = open(second.path);
  const auto found = next->load();
  REQUIRE(found.has_value());
  cache.cut_power(third.path);
  const auto last = open(third.path);
  const auto kept = last->load();
  REQUIRE(kept.has_value());
  CHECK(describe(kept.value()) == describe(found.value()));
}

}  // namespace

TEST_CASE("SegmentStore over a real directory keeps what it was given", "[stores]") {
  for (std::uint64_t seed = 1; seed <= 4; ++seed) {
    const Folder folder;
    std::unique_ptr<PosixDirectory> directory;
    REQUIRE(PosixDirectory::open(folder.path / "log", directory) == Errno::none);
    play_lives(
        [&] { return std::make_unique<patina::raft::SegmentStore>(*directory, 500 * seed); }, seed);
  }
}

TEST_CASE("SqliteStore keeps what it was given", "[stores]") {
  for (std::uint64_t seed = 1; seed <= 4; ++seed) {
    const Folder folder;
    play_lives(
        [&] {
          std::unique_ptr<patina::raft::SqliteStore> store;
          REQUIRE(patina::raft::SqliteStore::open(folder.path / "log.db", store) == SQLITE_OK);
          return store;
        },
        seed);
  }
}

TEST_CASE("SqliteStore forgets what was not synced, as a whole", "[stores]") {
  const Folder folder;
  const auto open = [&] {
    std::unique_ptr<patina::raft::SqliteStore> store;
    REQUIRE(patina::raft::SqliteStore::open(folder.path / "log.db", store) == SQLITE_OK);
    return store;
  };
  {
    const auto store = open();
    REQUIRE(store->load().has_value());
    REQUIRE(store->append(log(1, {1, 1})).has_value());
    REQUIRE(store->sync().has_value());
    REQUIRE(store->append(log(2, {2, 2})).has_value());
    REQUIRE(store->set_hard_state({Term{2}, NodeId{3}, Index{1}}).has_value());
  }
  const auto store = open();
  auto loaded = store->load();
  REQUIRE(loaded.has_value());
  CHECK(loaded.value().entries == log(1, {1, 1}));
  CHECK(loaded.value().hard_state.term == Term{0});
}

TEST_CASE("A real directory answers as the contract says", "[stores]") {
  const Folder folder;
  std::unique_ptr<PosixDirectory> directory;
  REQUIRE(PosixDirectory::open(folder.path, directory) == Errno::none);
  std::unique_ptr<patina::storage::File> file;
  CHECK(directory->open("none", false, file) == Errno::not_found);
  CHECK(directory->remove("none") == Errno::not_found);
  REQUIRE(directory->open("a", true, file) == Errno::none);
  CHECK(file->write(3, "xyz") == Errno::none);
  CHECK(file->sync() == Errno::none);
  CHECK(file->size() == 6);
  std::string text;
  CHECK(file->read(0, 100, text) == Errno::none);
  CHECK(text == std::string("\0\0\0xyz", 6));
  CHECK(directory->rename("a", "b") == Errno::none);
  CHECK(directory->sync() == Errno::none);
  CHECK(directory->list() == std::vector<std::string>{"b"});
  CHECK(file->truncate(4) == Errno::none);
  CHECK(file->read(2, 10, text) == Errno::none);
  CHECK(text == std::string("\0x", 2));
}

TEST_CASE("Data that a store finds after a failed sync and a restart survives a power cut",
          "[stores]") {
  SECTION("SegmentStore") { find_a_vote_again(open_segments); }
  SECTION("SqliteStore") { find_a_vote_again(open_sqlite); }
}

TEST_CASE("A store never takes a folder that can't be read for a new node's", "[stores]") {
  const Folder folder;
  {
    const auto store = open_segments(folder.path);
    REQUIRE(store->load().has_value());
    REQUIRE(store->set_hard_state({Term{2}, NodeId{3}, Index{0}}).has_value());
    REQUIRE(store->sync().has_value());
  }
  for (int entries = 0; entries < 3; ++entries) {
    const auto store = open_segments(folder.path);
    PageCache cache(folder.path);
    cache.fail_listing_after(entries);
    const auto found = store->load();
    REQUIRE_FALSE(found.has_value());
    CHECK(found.error().what == "could not list the directory: input/output");
  }
  CHECK(open_segments(folder.path)->load().value().hard_state.vote == NodeId{3});
}

TEST_CASE("A directory whose list() failed says so at the next call", "[stores]") {
  const Folder folder;
  std::unique_ptr<PosixDirectory> directory;
  REQUIRE(PosixDirectory::open(folder.path, directory) == Errno::none);
  PageCache cache(folder.path);
  cache.fail_listing_after(0);
  CHECK(directory->list().empty());
  std::unique_ptr<patina::storage::File> file;
  CHECK(directory->open("a", true, file) == Errno::io);
  CHECK(directory->sync() == Errno::io);
}

TEST_CASE("Opening a directory makes its own name durable, whoever made it", "[stores]") {
  const Folder folder;
  for (const std::string made_by : {"this process", "one that was killed"}) {
    PageCache cache(folder.path);
    std::unique_ptr<PosixDirectory> directory;
    REQUIRE(PosixDirectory::open(folder.path / "log", directory) == Errno::none);
    INFO("made by " << made_by);
    CHECK(cache.has_synced(folder.path));
  }
}

TEST_CASE("SqliteStore waits while another program writes", "[stores]") {
  const Folder folder;
  const auto store = open_sqlite(folder.path);
  REQUIRE(store->load().has_value());
  sqlite3* other = nullptr;
  REQUIRE(sqlite3_open((folder.path / "log.db").c_str(), &other) == SQLITE_OK);
  REQUIRE(sqlite3_exec(other, "BEGIN IMMEDIATE", nullptr, nullptr, nullptr) == SQLITE_OK);
  std::thread ends([other] {
    std::this_thread::sleep_for(std::chrono::milliseconds(50));
    sqlite3_exec(other, "COMMIT", nullptr, nullptr, nullptr);
  });
  CHECK(store->append(log(1, {1})).has_value());
  CHECK(store->sync().has_value());
  ends.join();
  sqlite3_close(other);
}
