// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The log of a node, on a disk that may stop at any operation.
#include <server/wal/node_log.hpp>
#include <testkit/storage/trial_disk.hpp>

#include <testkit/catch.hpp>

#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

using namespace patina::cluster;
using testkit::storage::Keep;
using testkit::storage::TrialDisk;
namespace raft = patina::raft;

namespace {

constexpr std::uint64_t segment_bytes = 2048;
constexpr std::uint64_t record_count = 60;

struct Opened {
  std::unique_ptr<NodeLog> log;
  std::vector<std::uint64_t> indexes;  // of the entries that it found
};

Opened open(patina::storage::Directory& files) {
  Opened opened;
  auto log = NodeLog::open(
      files,
      [&](std::uint64_t, const LogRecord& record) {
        opened.indexes.push_back(std::get<raft::Entry>(record.what).index.value());
      },
      segment_bytes);
  REQUIRE(log.has_value());
  opened.log = std::move(log.value());
  return opened;
}

LogRecord entry(std::uint64_t index) {
  const std::string data(20 + index % 7 * 30, 'x');
  return {GroupId{1}, raft::Entry{raft::Index{index}, raft::Term{1}, raft::Bytes(data),
                                  raft::EntryKind::command}};
}

// Writes until the disk stops; every third entry is synced. Returns the last synced one.
std::uint64_t write_entries(NodeLog& log, std::uint64_t first) {
  std::uint64_t synced = first - 1;
  for (std::uint64_t index = first; index <= record_count; ++index) {
    if (!log.write({entry(index)}).has_value()) break;
    if (index % 3 != 0) continue;
    LogSync sync = log.begin_sync();
    sync.run();
    if (!log.end_sync(sync).has_value()) break;
    synced = index;
  }
  return synced;
}

void check_from_one_on(const std::vector<std::uint64_t>& indexes) {
  for (std::size_t i = 0; i < indexes.size(); ++i) CHECK(indexes[i] == i + 1);
}

}  // namespace

TEST_CASE("A node's log has all that was synced, wherever the power went, and goes on from there") {
  std::uint64_t stop = 1;
  for (bool has_stopped = true; has_stopped; ++stop) {
    for (const std::uint64_t seed : {1, 2, 3}) {
      INFO("power goes at operation " << stop << ", seed " << seed);
      TrialDisk disk;
      std::uint64_t synced = 0;
      {
        const Opened first = open(disk.start());
        disk.stop_at(stop);
        synced = write_entries(*first.log, 1);
      }
      has_stopped = !disk.is_alive();
      disk.crash(Keep::part, seed);
      {
        const Opened second = open(disk.start());
        check_from_one_on(second.indexes);
        CHECK(second.indexes.size() >= synced);
        CHECK(write_entries(*second.log, second.indexes.size() + 1) == record_count);
      }
      disk.crash(Keep::nothing);
      const Opened third = open(disk.start());
      check_from_one_on(third.indexes);
      CHECK(third.indexes.size() == record_count);
    }
  }
  CHECK(stop > 2 * record_count / 3);
}

TEST_CASE("Most writes to a node's log leave the size of the file as it is: its sync is cheap") {
  TrialDisk disk;
  const Opened opened = open(disk.start());
  int grown = 0;
  std::uint64_t before = disk.used_bytes();
  for (std::uint64_t index = 1; index <= 15; ++index) {
    REQUIRE(opened.log->write({entry(index)}).has_value());
    grown += disk.used_bytes() != before ? 1 : 0;
    before = disk.used_bytes();
  }
  CHECK(grown == 1);
}
