// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4a: the bytes of a key.
#include <testkit/catch.hpp>
#include <testkit/mvcc/noted_codec.hpp>
#include <testkit/mvcc/print.hpp>

#include <patina/base/random.hpp>
#include <patina/mvcc/key.hpp>

#include <optional>
#include <string>
#include <vector>

using namespace patina::mvcc;
using testkit::check;
using testkit::step;

namespace {

using testkit::noted_codec::decode_key;
using testkit::noted_codec::decode_version;
using testkit::noted_codec::encode_key;
using testkit::noted_codec::encode_version;

// Keys that have broken encodings: empty ones, zero bytes, high bytes, whole groups of 8, and keys
// that others begin with.
std::vector<std::string> awkward_keys() {
  std::vector<std::string> keys = {"a", "ab", "b", "abcdefgh", "abcdefghi", "abcdefg", "\x7f"};
  for (const char byte : {'\0', '\1', 'z', '\xfe', '\xff'})
    for (const std::size_t size : {1u, 2u, 7u, 8u, 9u, 16u, 17u}) {
      keys.emplace_back(size, byte);
      keys.push_back("a" + std::string(size, byte));
    }
  keys.emplace_back();
  return keys;
}

std::string name(const std::string& key) { return "key \"" + testkit::mvcc::printable(key) + "\""; }

TEST_CASE("4a.01 An encoded key can be decoded again", "[4a.01]") {
  for (const std::string& key : awkward_keys()) {
    step("encode and decode the " + name(key));
    CHECK(decode_key(encode_key(key)) == key);
  }
}

TEST_CASE("4a.02 Encoded keys sort in the order of the keys", "[4a.02]") {
  const std::vector<std::string> keys = awkward_keys();
  for (const std::string& left : keys) {
    step("compare the " + name(left) + " with all others");
    for (const std::string& right : keys)
      check((left < right) == (encode_key(left) < encode_key(right)),
            "the encodings sort like the " + name(left) + " and the " + name(right));
    if (testkit::broken_rules() != 0) return;
  }
  CHECK(encode_key("a") < encode_key("b"));
}

TEST_CASE("4a.03 No encoded key is the beginning of another", "[4a.03]") {
  const std::vector<std::string> keys = awkward_keys();
  for (const std::string& key : keys) {
    step("look for encoded keys that begin with the encoding of the " + name(key));
    int count = 0;
    for (const std::string& other : keys) count += encode_key(other).starts_with(encode_key(key));
    CHECK(count == 1);  // itself
  }
}

TEST_CASE("4a.04 decode_key refuses bytes that are not an encoded key", "[4a.04]") {
  for (const std::string& key : awkward_keys()) {
    const std::string bytes = encode_key(key);
    step("cut the encoding of the " + name(key) + " short, at each byte");
    for (std::size_t size = 0; size < bytes.size(); ++size)
      CHECK(decode_key(bytes.substr(0, size)) == std::nullopt);
    step("append a byte to the encoding");
    CHECK(decode_key(bytes + '\0') == std::nullopt);
    CHECK(decode_key(bytes + '\xff') == std::nullopt);
  }
  step(
      "change single bytes: if decode_key still accepts the bytes, encode_key must write the same "
      "bytes");
  patina::base::Random random(testkit::seed());
  for (int i = 0; i < 2000; ++i) {
    std::string bytes = encode_key(std::string(random.below(18), 'k'));
    bytes[random.below(bytes.size())] = static_cast<char>(random.below(256));
    const std::optional<std::string> key = decode_key(bytes);
    check(!key || encode_key(*key) == bytes, "each key has only one encoding");
  }
}

TEST_CASE("4a.14 A key may be of any length", "[4a.14]") {
  for (const std::size_t size : {63u, 64u, 255u, 256u, 257u, 70000u}) {
    step("encode and decode a key of " + std::to_string(size) + " bytes, alone and as a version");
    const std::string key(size, 'k');
    CHECK(testkit::mvcc::short_text(decode_key(encode_key(key)).value_or("refused")) ==
          "k*" + std::to_string(size));
    const std::optional<VersionKey> version = decode_version(encode_version(key, Timestamp{7}));
    REQUIRE(version.has_value());
    CHECK(version->key.size() == size);
    check(encode_key(key + 'a') < encode_key(key + 'b'), "mvcc.key-order",
          "two keys that differ in their last byte sort by this byte");
  }
}

}  // namespace
