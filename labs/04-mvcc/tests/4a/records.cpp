// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4a: the bytes of locks and records.
#include <testkit/catch.hpp>
#include <testkit/mvcc/noted_codec.hpp>
#include <testkit/mvcc/print.hpp>

#include <patina/base/random.hpp>
#include <patina/mvcc/record.hpp>
#include <patina/storage/bytes_io.hpp>

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

using namespace patina::mvcc;
using testkit::check;
using testkit::step;

namespace {

using testkit::noted_codec::decode_lock;
using testkit::noted_codec::decode_record;
using testkit::noted_codec::encode;

const std::vector<std::optional<std::string>> values = {
    std::nullopt, "", "x", std::string("a\0b", 3), std::string(255, '\xff')};

std::vector<Lock> locks() {
  std::vector<Lock> locks;
  for (const auto& value : values)
    for (const std::string primary : {"", "a", "a primary key of more than sixteen bytes"})
      locks.push_back({LockKind::put, primary, Timestamp{300}, 3000, Timestamp{1ull << 63}, value});
  locks.push_back({LockKind::erase, "a", newest, ~0ull, newest, std::nullopt});
  return locks;
}

std::vector<Record> records() {
  std::vector<Record> records;
  for (const auto& value : values)
    for (const Timestamp start : {Timestamp{0}, Timestamp{128}, newest})
      records.push_back({RecordKind::put, start, value});
  records.push_back({RecordKind::erase, Timestamp{2}, std::nullopt});
  records.push_back({RecordKind::rollback, Timestamp{2}, std::nullopt});
  return records;
}

// What a later version writes behind the fields of today.
std::string with_new_fields(std::string bytes) {
  patina::storage::ByteWriter writer;
  writer.byte(128);
  writer.text("");
  writer.byte(255);
  writer.text(std::string(300, '\1'));
  return std::move(bytes) + std::move(writer).take();
}

TEST_CASE("4a.09 A lock is the same after encoding and decoding", "[4a.09]") {
  for (const Lock& lock : locks()) {
    step("encode and decode: " + testkit::mvcc::describe(lock));
    CHECK(decode_lock(encode(lock)) == lock);
  }
}

TEST_CASE("4a.10 A record is the same after encoding and decoding", "[4a.10]") {
  for (const Record& record : records()) {
    step("encode and decode: " + testkit::mvcc::describe(record));
    CHECK(decode_record(encode(record)) == record);
  }
}

TEST_CASE("4a.11 Decoding ignores fields that a later version has added", "[4a.11]") {
  step("decode locks with two more fields, which a later version may have");
  for (const Lock& lock : locks()) CHECK(decode_lock(with_new_fields(encode(lock))) == lock);
  step("decode records with two more fields, which a later version may have");
  for (const Record& record : records())
    CHECK(decode_record(with_new_fields(encode(record))) == record);
}

TEST_CASE("4a.12 A lock or record that was cut short is refused", "[4a.12]") {
  CHECK_FALSE(decode_lock("").has_value());
  CHECK_FALSE(decode_record("").has_value());
  for (const Lock& lock : locks()) {
    step("cut the encoding short, at each byte, of: " + testkit::mvcc::describe(lock));
    const std::string bytes = encode(lock);
    for (std::size_t size = 0; size < bytes.size(); ++size)
      check(decode_lock(bytes.substr(0, size)) != lock,
            "a part of the bytes is not accepted as complete");
  }
  step("cut a field of a later version short");
  const Record record{RecordKind::rollback, Timestamp{2}, std::nullopt};
  std::string bytes = with_new_fields(encode(record));
  bytes.pop_back();
  CHECK_FALSE(decode_record(bytes).has_value());
}

TEST_CASE(
    "4a.13 Random bytes are refused, or decoded as a lock or record that could have been written",
    "[4a.13]") {
  patina::base::Random random(testkit::seed());
  const auto drawn = [&](std::string bytes) {
    if (random.chance(1, 2)) bytes.assign(random.below(30), ' ');
    for (std::size_t i = random.below(3); i < bytes.size(); i += 1 + random.below(20))
      bytes[i] = static_cast<char>(random.below(256));
    return bytes;
  };
  step("decode locks and records with some changed bytes, and random bytes");
  for (int i = 0; i < 200; ++i) {
    for (const Lock& written : locks()) {
      const std::optional<Lock> lock = decode_lock(drawn(encode(written)));
      if (!lock) continue;
      check(lock->kind == LockKind::put || lock->kind == LockKind::erase,
            "a decoded lock is a put or an erase");
      check(decode_lock(encode(*lock)) == lock,
            "a decoded lock is the same after encoding and decoding");
    }
    for (const Record& written : records()) {
      const std::optional<Record> record = decode_record(drawn(encode(written)));
      if (!record) continue;
      check(record->kind <= RecordKind::rollback,
            "a decoded record is a put, an erase or a rollback");
      check(decode_record(encode(*record)) == record,
            "a decoded record is the same after encoding and decoding");
    }
  }
}

TEST_CASE("4a.15 A primary key may be long, and may contain zero bytes", "[4a.15]") {
  for (const std::string& primary :
       {std::string("a\0b", 3), std::string(1, '\0'), std::string(300, 'p')}) {
    step("encode and decode a lock whose primary key is " + testkit::mvcc::short_text(primary));
    const Lock lock{LockKind::put, primary, Timestamp{300}, 3000, Timestamp{301}, "x"};
    CHECK(decode_lock(encode(lock)) == lock);
  }
}

TEST_CASE("4a.16 A later field that is cut short is refused, in a lock and in a record",
          "[4a.16]") {
  const auto cut = [](const auto& written, const auto& decode) {
    const std::string bytes = encode(written);
    for (std::size_t size = 0; size < bytes.size(); ++size)
      check(decode(bytes.substr(0, size)) != written,
            "the first " + std::to_string(size) + " bytes do not decode to the same as all");
    patina::storage::ByteWriter writer;
    writer.byte(200);
    writer.text("later");
    const std::string field = std::move(writer).take();
    for (std::size_t size = 1; size < field.size(); ++size)
      check(!decode(bytes + field.substr(0, size)),
            "a later field that ends after " + std::to_string(size) + " bytes is refused");
  };
  step("cut the bytes of a lock short, and then a later field after them");
  cut(Lock{LockKind::put, "a", Timestamp{300}, 3000, Timestamp{301}, "value"},
      [](const std::string& part) { return decode_lock(part); });
  step("do the same with a record");
  cut(Record{RecordKind::put, Timestamp{300}, "value"},
      [](const std::string& part) { return decode_record(part); });
}

TEST_CASE("4a.17 Decoding refuses a kind that does not exist", "[4a.17]") {
  const auto highest_kind = [](const std::string& whole, const auto& decode) {
    int highest = 0;
    for (std::size_t i = 0; i < whole.size(); ++i)
      for (int byte = 0; byte < 256; ++byte) {
        std::string bytes = whole;
        bytes[i] = static_cast<char>(byte);
        if (const auto decoded = decode(bytes))
          highest = std::max(highest, static_cast<int>(decoded->kind));
      }
    return highest;
  };
  step("set each byte of a lock to each value, and note the highest kind that is decoded");
  const std::string lock = encode(Lock{LockKind::erase, "a", Timestamp{2}, 3, Timestamp{3}, {}});
  CHECK(highest_kind(lock, [](const std::string& bytes) { return decode_lock(bytes); }) ==
        static_cast<int>(LockKind::erase));
  step("do the same with a record");
  const std::string record = encode(Record{RecordKind::rollback, Timestamp{2}, {}});
  CHECK(highest_kind(record, [](const std::string& bytes) { return decode_record(bytes); }) ==
        static_cast<int>(RecordKind::rollback));
}

}  // namespace
