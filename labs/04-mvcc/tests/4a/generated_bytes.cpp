// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4a: encoding and decoding of random keys, locks and records, of every kind that later tasks
// store. The bytes may be intact or damaged.
#include <patina/mvcc/key.hpp>
#include <patina/mvcc/record.hpp>
#include <patina/storage/bytes_io.hpp>
#include <testkit/catch.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/reach.hpp>
#include <testkit/sequences.hpp>

using namespace testkit;
using namespace patina::mvcc;
using testkit::mvcc::in_full;
using testkit::mvcc::printable;

// Returns one byte repeated many times, followed by up to three random bytes. Most of the byte
// values are ones that encodings tend to use as markers.
static std::string draw_bytes(Dice& dice, std::size_t run_max) {
  static constexpr char bytes[] = {'k', '\0', '\1', '\x7f', '\x80', '\xf7', '\xfe', '\xff'};
  const std::size_t run = dice.size(run_max);
  std::string text(run, bytes[dice.below(sizeof bytes)]);
  for (std::size_t left = dice.size(3); left > 0; --left) text += bytes[dice.below(sizeof bytes)];
  return text;
}

// Returns a random number that is often near 0, near UINT64_MAX, or near a power of two.
static std::uint64_t draw_number(Dice& dice) {
  const std::size_t shape = dice.below(4);
  const std::size_t bits = dice.below(64);
  const std::uint64_t random = dice.next();
  if (shape == 0) return random % 3;
  if (shape == 1) return (std::uint64_t{1} << bits) - random % 2;
  return shape == 2 ? random >> bits : UINT64_MAX - random % 2;
}

static const Reach key_reach("4a keys",
                             {"encode_key", "decode_key", "encode_version", "decode_version"},
                             // These combinations cannot occur: only a decoder gets damaged bytes,
                             // and a key without a version has no timestamp.
                             {{"encode_key", "damaged bytes"},
                              {"encode_version", "damaged bytes"},
                              {"encode_key", "timestamp 0"},
                              {"decode_key", "timestamp 0"},
                              {"encode_key", "timestamp newest"},
                              {"decode_key", "timestamp newest"}});

struct DrawnVersion {
  std::string key;
  Timestamp at;
  bool is_encoding = false;  // the key is itself an encoded key

  DrawnVersion(Dice& dice, const std::string& prefix)
      : key(prefix + draw_bytes(dice, 300)), at(draw_number(dice)), is_encoding(dice.one_in(8)) {
    if (is_encoding) key = encode_key(key);
  }

  Kinds kinds(bool has_timestamp, bool is_damaged = false) const {
    return {{"empty key", key.empty()},
            {"whole groups of 8 bytes", !key.empty() && key.size() % 8 == 0},
            {"more than 255 bytes", key.size() > 255},
            {"last byte 00", key.ends_with('\0')},
            {"last byte ff", key.ends_with('\xff')},
            {"key that is an encoding", is_encoding},
            {"timestamp 0", has_timestamp && at == Timestamp()},
            {"timestamp newest", has_timestamp && at == newest},
            {"damaged bytes", is_damaged}};
  }

  std::string show() const { return "\"" + printable(key) + "\" at " + to_string(at); }
};

static void check_order(const DrawnVersion& left, const DrawnVersion& right) {
  step_about("mvcc.key-order", "encode " + left.show() + " and " + right.show());
  key_reach.count("encode_key", left.kinds(false));
  const std::string left_bytes = encode_key(left.key);
  const std::string right_bytes = encode_key(right.key);
  // The contract: "encode_key(a) < encode_key(b) exactly if a < b", and "no encoded key is the
  // beginning of another encoded key".
  check((left_bytes < right_bytes) == (left.key < right.key), "the encodings sort like the keys");
  check(right_bytes.starts_with(left_bytes) == (left.key == right.key),
        "no encoded key is the beginning of another");

  // The contract: "encode_key(key) followed by 8 more bytes, and the newest version of a key sorts
  // first".
  const RuleScope scope("mvcc.version-order");
  key_reach.count("encode_version", left.kinds(true));
  const std::string version = encode_version(left.key, left.at);
  check(version.starts_with(left_bytes) && version.size() == left_bytes.size() + 8,
        "a version is the encoded key and 8 more bytes");
  check((version < encode_version(left.key, right.at)) == (left.at > right.at),
        "the newer version of a key sorts first");
}

// A decoder gives "none if encode_key never writes these bytes". It gets a string_view, and must
// not read past the end of that view.
static void check_decoding(const DrawnVersion& drawn, Dice& dice) {
  step_about("mvcc.key-back", "decode the encodings of " + drawn.show());
  std::string bytes = encode_version(drawn.key, drawn.at);
  const std::size_t key_size = encode_key(drawn.key).size();
  key_reach.count("decode_key", drawn.kinds(false));
  check(decode_key(std::string_view(bytes).substr(0, key_size)) == drawn.key, "the key comes back");
  key_reach.count("decode_version", drawn.kinds(true));
  check(decode_version(bytes) == VersionKey{drawn.key, drawn.at}, "the version comes back");

  const std::size_t place = dice.below(key_size);
  bytes[place] = static_cast<char>(bytes[place] ^ static_cast<char>(dice.size(255)));
  bytes += encode_key("");
  step_about("mvcc.key-back", "decode the beginnings of \"" + printable(bytes) + "\"");
  key_reach.count("decode_key", drawn.kinds(false, true));
  key_reach.count("decode_version", drawn.kinds(true, true));
  for (std::size_t size = key_size - std::min<std::size_t>(key_size, 10); size <= bytes.size();
       ++size) {
    const std::string_view part(bytes.data(), size);
    const std::optional<std::string> key = decode_key(part);
    check(!key || encode_key(*key) == part, "decode_key takes only what encode_key writes");
    const std::optional<VersionKey> version = decode_version(part);
    check(!version || encode_version(version->key, version->at) == part,
          "decode_version takes only what encode_version writes");
  }
}

static void check_keys(Dice& dice) {
  const DrawnVersion first(dice, "");
  const DrawnVersion second(dice,
                            first.key.substr(0, first.key.size() - dice.size(first.key.size())));
  check_order(first, second);
  check_order(second, first);
  check_decoding(first, dice);
}

// These combinations cannot occur. The encoder writes no "later fields" (fields that a later
// version of the format appends). Only a record can be a rollback. Only a lock has a primary key,
// and only a lock can be pessimistic or belong to an async commit.
static const Reach value_reach("4a values",
                               {"encode a lock", "decode_lock", "encode a record", "decode_record"},
                               {{"encode a lock", "later fields"},
                                {"encode a record", "later fields"},
                                {"encode a lock", "later field cut short"},
                                {"encode a record", "later field cut short"},
                                {"encode a lock", "rollback"},
                                {"decode_lock", "rollback"},
                                {"encode a record", "empty primary key"},
                                {"decode_record", "empty primary key"},
                                {"encode a record", "pessimistic lock"},
                                {"decode_record", "pessimistic lock"},
                                {"encode a record", "async-commit lock"},
                                {"decode_record", "async-commit lock"}});

// A random lock or record, and the encoded fields that a later version of the format appends.
struct DrawnValue {
  std::optional<Lock> lock;
  patina::mvcc::Record record;
  std::string fields;
  std::size_t last_field_size = 0;

  DrawnValue(Dice& dice, bool is_lock) {
    record.kind = static_cast<RecordKind>(dice.below(is_lock ? 2 : 3));
    record.start = std::min(Timestamp{draw_number(dice)}, newest - 1);
    const std::string value = draw_bytes(dice, 300).substr(0, short_value_bytes_max);
    if (!dice.one_in(4) && record.kind == RecordKind::put) record.short_value = value;
    if (is_lock) draw_lock(dice);
    for (std::size_t left = dice.below(3); left > 0; --left) {
      patina::storage::ByteWriter writer;
      writer.byte(static_cast<std::uint8_t>(128 + dice.size(127)));
      writer.text(draw_bytes(dice, 300));
      last_field_size = writer.size();
      fields += std::move(writer).take();
    }
  }

  void draw_lock(Dice& dice) {
    const bool is_put = record.kind == RecordKind::put;
    lock = Lock{is_put ? LockKind::put : LockKind::erase,
                draw_bytes(dice, 300),
                record.start,
                draw_number(dice),
                std::max(record.start + 1, Timestamp{draw_number(dice)}),
                record.short_value};
    if (dice.one_in(3) && !is_put) lock->min_commit = newest;
    const std::size_t secondaries = dice.below(3);
    if (dice.one_in(3) && !is_held(*lock)) lock->secondaries.emplace(secondaries, "other");
  }

  Kinds kinds(bool has_fields, bool is_cut = false) const {
    const std::optional<std::string>& value = record.short_value;
    return {{"put of a long value", record.kind == RecordKind::put && !value},
            {"put of an empty value", value == ""},
            {"put of 255 bytes", value && value->size() == short_value_bytes_max},
            {"erase", record.kind == RecordKind::erase},
            {"rollback", record.kind == RecordKind::rollback},
            {"empty primary key", lock && lock->primary.empty()},
            {"pessimistic lock", lock && is_held(*lock)},
            {"async-commit lock", lock && lock->secondaries},
            {"later fields", has_fields && !fields.empty()},
            {"later field cut short", is_cut}};
  }
};

template <class Value>
static void check_value(const DrawnValue& drawn, const std::string& bytes, const Value& expected,
                        std::optional<Value> (*decode)(std::string_view), Dice& dice) {
  const char* const call = drawn.lock ? "decode_lock" : "decode_record";
  const std::string all = bytes + drawn.fields;
  const std::string_view view = all;
  step("decode it, followed by the later fields \"" + printable(drawn.fields) + "\"");
  value_reach.count(call, drawn.kinds(true));
  REQUIRE(decode(all) == expected);

  // Truncated bytes must not decode to the original value. The contract: "A part of the bytes never
  // decodes to the same as all of them."
  const std::size_t missing = 1 + dice.size(bytes.size() - 1);
  step(numbered("decode it without the later fields, and without its last bytes: ", missing));
  check(decode(view.substr(0, bytes.size() - missing)) != expected,
        "a part of the bytes is not accepted as complete");
  if (drawn.fields.empty()) return;

  // The contract: "Decoding refuses [...] a later field that is cut short."
  const std::size_t cut = 1 + dice.below(drawn.last_field_size - 1);
  step(numbered("decode it with the later fields, but without their last bytes: ", cut));
  value_reach.count(call, drawn.kinds(true, true));
  check(!decode(view.substr(0, all.size() - cut)), "a later field that is cut short is refused");
}

static void check_lock(Dice& dice) {
  const DrawnValue drawn(dice, true);
  step("encode " + in_full(*drawn.lock));
  value_reach.count("encode a lock", drawn.kinds(false));
  const std::string bytes = encode(*drawn.lock);
  // The contract: "Leave `secondaries` out: task 4h adds it as a later field."
  Lock ordinary = *drawn.lock;
  ordinary.secondaries.reset();
  check(bytes == encode(ordinary), "encode leaves `secondaries` out");
  check_value<Lock>(
      drawn, bytes, ordinary, [](std::string_view part) { return decode_lock(part); }, dice);
}

static void check_record(Dice& dice) {
  const DrawnValue drawn(dice, false);
  step("encode the record " + testkit::mvcc::describe(drawn.record));
  value_reach.count("encode a record", drawn.kinds(false));
  check_value<patina::mvcc::Record>(
      drawn, encode(drawn.record), drawn.record,
      [](std::string_view part) { return decode_record(part); }, dice);
}

TEST_CASE("4a.19 Keys, locks and records of every kind come back, and damaged bytes do not",
          "[4a.19]") {
  for (const auto one_case : {check_keys, check_lock, check_record})
    if (broken_rules() == 0) check_cases(150, one_case);
}
