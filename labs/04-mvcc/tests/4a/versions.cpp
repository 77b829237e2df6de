// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4a: the bytes of a key with a timestamp.
#include <testkit/catch.hpp>
#include <testkit/mvcc/noted_codec.hpp>
#include <testkit/mvcc/print.hpp>

#include <patina/mvcc/key.hpp>

#include <string>
#include <vector>

using namespace patina::mvcc;
using testkit::check;
using testkit::step;
using testkit::mvcc::printable;

namespace {

using testkit::noted_codec::decode_version;
using testkit::noted_codec::encode_key;
using testkit::noted_codec::encode_version;

// In ascending order. Some of them differ in one byte alone, and some sort otherwise as signed
// numbers or with the lowest byte first.
const std::vector<Timestamp> moments = {
    Timestamp{0},          Timestamp{1},          Timestamp{127},         Timestamp{128},
    Timestamp{255},        Timestamp{256},        Timestamp{65535},       Timestamp{1ull << 32},
    Timestamp{1ull << 62}, Timestamp{1ull << 63}, Timestamp{~0ull - 256}, newest};
const std::vector<std::string> keys = {"",
                                       std::string(1, '\0'),
                                       "a",
                                       std::string("a\0", 2),
                                       "ab",
                                       "abcdefgh",
                                       "abcdefgh" + std::string(8, '\xff'),
                                       "b"};

TEST_CASE("4a.05 A key and its timestamp can be decoded again", "[4a.05]") {
  for (const std::string& key : keys)
    for (const Timestamp at : moments) {
      step("encode \"" + printable(key) + "\" at " + to_string(at) + ", and decode it");
      const auto back = decode_version(encode_version(key, at));
      REQUIRE(back.has_value());
      CHECK(back->key == key);
      CHECK(back->at == at);
    }
  step("decode an encoded key without a timestamp as a version: it must be refused");
  CHECK_FALSE(decode_version(encode_key("a")).has_value());
  CHECK_FALSE(decode_version("").has_value());
  CHECK_FALSE(decode_version(encode_version("a", newest) + '\0').has_value());
}

TEST_CASE("4a.06 The newest version of a key comes first", "[4a.06]") {
  for (std::size_t i = 1; i < moments.size(); ++i) {
    step("compare " + to_string(moments[i - 1]) + " with " + to_string(moments[i]));
    CHECK(encode_version("key", moments[i]) < encode_version("key", moments[i - 1]));
  }
}

TEST_CASE("4a.07 All versions of a key stand side by side", "[4a.07]") {
  for (std::size_t i = 1; i < keys.size(); ++i) {
    step("all versions of \"" + printable(keys[i - 1]) + "\" sort before those of \"" +
         printable(keys[i]) + "\"");
    for (const Timestamp left : moments)
      for (const Timestamp right : moments)
        check(encode_version(keys[i - 1], left) < encode_version(keys[i], right),
              "a version at " + to_string(left) + " sorts before the other key's version at " +
                  to_string(right));
  }
  CHECK(encode_version("a", Timestamp{0}) < encode_version("b", newest));
}

TEST_CASE("4a.08 A version is encoded as the encoded key and 8 more bytes", "[4a.08]") {
  for (const std::string& key : keys) {
    step("look at the versions of \"" + printable(key) + "\"");
    for (const Timestamp at : moments) {
      const std::string bytes = encode_version(key, at);
      CHECK(bytes.starts_with(encode_key(key)));
      CHECK(bytes.size() == encode_key(key).size() + 8);
    }
  }
}

}  // namespace
