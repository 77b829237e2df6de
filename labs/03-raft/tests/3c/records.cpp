// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3c: read_record, on bytes that are whole, short and damaged.
#include <testkit/catch.hpp>
#include <testkit/check.hpp>
#include <testkit/raft/noted_record.hpp>

#include <patina/raft/record.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

using namespace testkit;
using patina::raft::put_at;
using patina::raft::RecordKind;
using testkit::noted_record::read_record;

namespace {

// A record of 32 bytes, whose payload is a number.
std::string one_record() {
  std::string bytes;
  put_record(bytes, RecordKind::synced, std::uint64_t{7});
  return bytes;
}

}  // namespace

TEST_CASE(
    "3c.57 read_record returns the kind, the payload and the whole size of the record at an offset",
    "[3c.57]") {
  step("read the second of three records, at offset 32");
  std::string bytes = one_record();
  put_record(bytes, RecordKind::entry, std::uint64_t{8});
  bytes.resize(bytes.size() + patina::raft::record_head_bytes);
  put_at(bytes, 80, static_cast<std::uint64_t>(RecordKind::hard_state));
  put_at(bytes, 64, patina::storage::crc32c(std::string_view(bytes).substr(72)));
  const auto second = read_record(bytes, 32);
  REQUIRE(second.has_value());
  CHECK(static_cast<int>(second->kind) == static_cast<int>(RecordKind::entry));
  CHECK(second->size == 32);
  CHECK(second->payload.size() == 8);
  check(second->payload.data() == &bytes[56], "the payload is a view of the bytes after the head");
  step("the third record has an empty payload, and ends where the bytes end");
  const auto third = read_record(bytes, 64);
  REQUIRE(third.has_value());
  CHECK(third->size == 24);
}

TEST_CASE("3c.58 read_record returns nothing if any bit of a record has flipped", "[3c.58]") {
  step("flip each bit of a record: checksum in bytes 0 to 7, size in 8 to 15, kind in 16 to 23");
  for (std::size_t bit = 0; bit < 256 && broken_rules() == 0; ++bit) {
    std::string bytes = one_record() + one_record();
    bytes[bit / 8] = static_cast<char>(bytes[bit / 8] ^ (1 << (bit % 8)));
    check(!read_record(bytes, 0).has_value(),
          "there is no record after a flip in byte " + std::to_string(bit / 8));
  }
  step("read zeros, as a disk shows them where nothing was written");
  CHECK_FALSE(read_record(std::string(64, '\0'), 0).has_value());
}

TEST_CASE(
    "3c.59 read_record never reads beyond the end of its bytes, whatever the offset and the size "
    "say",
    "[3c.59]") {
  const std::string memory = one_record() + one_record();
  step("the bytes end within the second record, although the memory after them has the rest");
  for (std::size_t size = 0; size < 64 && broken_rules() == 0; ++size)
    check(!read_record(std::string_view(memory).substr(0, size), 32).has_value(),
          "there is no record at offset 32 of " + std::to_string(size) + " bytes");
  step("the offset is the largest number");
  CHECK_FALSE(read_record(memory, UINT64_MAX).has_value());
  step("the size is so large that the record's end overflows, and the checksum covers the head");
  std::string huge = one_record();
  put_at(huge, 8, UINT64_MAX - 7);
  for (const std::size_t covered : {8, 16, 24}) {
    put_at(huge, 0, patina::storage::crc32c(std::string_view(huge).substr(8, covered)));
    CHECK_FALSE(read_record(huge, 0).has_value());
  }
}
