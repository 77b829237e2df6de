// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests is_synced(), which searches the log for a `synced` record after a torn (partly written)
// record. The tests check its result and its cost, which is measured in executed basic blocks.
#include <catch2/catch.hpp>

#include <patina/raft/record.hpp>
#include <testkit/work.hpp>

#include <cstdint>
#include <string>

namespace {

// Builds the end of a log from `heads` fake record headers of this kind. Each has its correct
// offset, but a wrong checksum. Returns the cost of is_synced() per header, in basic blocks.
std::uint64_t search_work_per_head(int heads, patina::raft::RecordKind kind) {
  std::string tail;
  for (int i = 0; i < heads; ++i) {
    const std::uint64_t offset = tail.size();
    patina::raft::put(tail, std::uint64_t{0});  // checksum
    patina::raft::put(tail, offset);            // size
    patina::raft::put(tail, static_cast<std::uint64_t>(kind));
    patina::raft::put(tail, offset);
  }
  testkit::Meter meter(heads);
  meter.all("search", [&] { CHECK_FALSE(patina::raft::is_synced(tail, 0)); });
  return meter.readings().front().blocks;
}

}  // namespace

TEST_CASE("The search through a torn tail takes linear time, whatever numbers the tail holds") {
  for (const auto kind : {patina::raft::RecordKind::entry, patina::raft::RecordKind::synced})
    CHECK(search_work_per_head(4000, kind) < 2 * search_work_per_head(100, kind));
}

TEST_CASE("A synced record is found at any alignment, if it is whole and in its own place") {
  for (std::uint64_t offset = 1; offset <= 40; ++offset) {
    std::string file(offset, 'x');
    patina::raft::put_record(file, patina::raft::RecordKind::synced, offset);
    CHECK(patina::raft::is_synced(file, 0));
    CHECK(patina::raft::is_synced(file + "torn", 0));
    CHECK_FALSE(patina::raft::is_synced(file.substr(0, file.size() - 1), 0));
    CHECK_FALSE(patina::raft::is_synced(file.substr(1), 0));
  }
}
