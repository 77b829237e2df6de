// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4a: random locks and records.
#include <testkit/catch.hpp>
#include <testkit/mvcc/print.hpp>

#include <patina/base/random.hpp>
#include <patina/mvcc/record.hpp>
#include <patina/storage/bytes_io.hpp>

#include <optional>
#include <string>
#include <utility>

using namespace patina::mvcc;
using patina::base::Random;
using testkit::check;
using testkit::step;

namespace {

std::uint64_t draw_number(Random& random) { return random.next() >> random.below(64); }

std::string draw_text(Random& random, std::size_t size_max) {
  std::string text(random.below(size_max + 1), '\0');
  for (char& byte : text) byte = static_cast<char>(random.below(256));
  return text;
}

std::optional<std::string> draw_value(Random& random) {
  return random.chance(1, 3) ? std::nullopt : std::optional(draw_text(random, 255));
}

Lock draw_lock(Random& random) {
  const LockKind kind = random.chance(1, 2) ? LockKind::put : LockKind::erase;
  return {kind,
          draw_text(random, 40),
          Timestamp{draw_number(random)},
          draw_number(random),
          Timestamp{draw_number(random)},
          kind == LockKind::put ? draw_value(random) : std::nullopt};
}

std::string new_field(Random& random) {
  patina::storage::ByteWriter writer;
  writer.byte(static_cast<std::uint8_t>(128 + random.below(128)));
  writer.text(draw_text(random, 40));
  return std::move(writer).take();
}

}  // namespace

TEST_CASE("4a.h06 Random locks and records come back as they were, with new fields after them",
          "[4a.h06]") {
  Random random = Random::stream(9, "4a.h06");
  step("2000 locks and records, some with up to 3 fields that nobody knows yet");
  for (int i = 0; i < 2000; ++i) {
    const Lock lock = draw_lock(random);
    const Record record{RecordKind::put, Timestamp{draw_number(random)}, draw_value(random)};
    std::string fields;
    for (std::uint64_t count = random.below(4); count > 0; --count) fields += new_field(random);
    REQUIRE(decode_lock(encode(lock) + fields) == lock);
    REQUIRE(decode_record(encode(record) + fields) == record);
  }
}

TEST_CASE("4a.h07 A new field that was cut short is refused, at every byte", "[4a.h07]") {
  Random random = Random::stream(10, "4a.h07");
  step("300 locks with one new field, cut at each byte of that field");
  for (int i = 0; i < 300; ++i) {
    const std::string lock = encode(draw_lock(random)), field = new_field(random);
    for (std::size_t size = 1; size < field.size(); ++size)
      check(!decode_lock(lock + field.substr(0, size)), "half a field is refused");
  }
  CHECK_FALSE(decode_lock(encode(draw_lock(random)) + '\xc8').has_value());
}
