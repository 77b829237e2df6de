// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4a: random keys and versions, of bytes that have broken encodings.
#include <testkit/catch.hpp>
#include <testkit/mvcc/print.hpp>

#include <patina/base/random.hpp>
#include <patina/mvcc/key.hpp>

#include <algorithm>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

using namespace patina::mvcc;
using patina::base::Random;
using testkit::check;
using testkit::step;
using testkit::mvcc::printable;

namespace {

std::string draw(Random& random, std::size_t size_max) {
  static constexpr char bytes[] = {'\0', '\1', 'a', '\x7f', '\x80', '\xfe', '\xff'};
  std::string key(random.below(size_max + 1), '\0');
  for (char& byte : key) byte = random.chance(1, 2) ? '\0' : bytes[random.below(sizeof bytes)];
  return key;
}

// Sorted, each once.
std::vector<std::string> draw_keys(Random& random, std::size_t count) {
  std::vector<std::string> keys;
  for (std::size_t i = 0; i < count; ++i) keys.push_back(draw(random, 26));
  std::sort(keys.begin(), keys.end());
  keys.erase(std::unique(keys.begin(), keys.end()), keys.end());
  return keys;
}

}  // namespace

TEST_CASE("4a.h01 Random keys sort as their encodings do", "[4a.h01]") {
  Random random = Random::stream(4, "4a.h01");
  const std::vector<std::string> keys = draw_keys(random, 4000);
  step("compare each of " + std::to_string(keys.size()) + " sorted keys with the next one");
  for (std::size_t i = 1; i < keys.size(); ++i)
    check(encode_key(keys[i - 1]) < encode_key(keys[i]),
          "\"" + printable(keys[i - 1]) + "\" sorts before \"" + printable(keys[i]) + "\"");
  CHECK(keys.size() > 1000);
}

TEST_CASE("4a.h02 No encoding of a random key begins with another one", "[4a.h02]") {
  Random random = Random::stream(5, "4a.h02");
  std::vector<std::string> encoded;
  for (const std::string& key : draw_keys(random, 4000)) encoded.push_back(encode_key(key));
  std::sort(encoded.begin(), encoded.end());
  step("what begins with an encoding would be its neighbour among the sorted ones");
  for (std::size_t i = 1; i < encoded.size(); ++i)
    check(!encoded[i].starts_with(encoded[i - 1]), "no encoded key is the beginning of another");
  CHECK(encoded.size() > 1000);
}

TEST_CASE("4a.h03 Random keys can be read back, long ones too", "[4a.h03]") {
  Random random = Random::stream(6, "4a.h03");
  for (const std::size_t size_max : {8u, 64u, 5000u}) {
    step("200 keys of up to " + std::to_string(size_max) + " bytes");
    for (int i = 0; i < 200; ++i) {
      const std::string key = draw(random, size_max);
      REQUIRE(decode_key(encode_key(key)) == key);
    }
  }
}

TEST_CASE("4a.h04 Versions sort by key, and the newest first", "[4a.h04]") {
  Random random = Random::stream(7, "4a.h04");
  step("compare random versions of keys that are alike");
  for (int i = 0; i < 5000; ++i) {
    const std::string left = draw(random, 3), right = random.chance(1, 2) ? left : draw(random, 3);
    const Timestamp a{random.next() >> random.below(64)}, b{random.next() >> random.below(64)};
    const bool comes_first = left != right ? left < right : a > b;
    check((encode_version(left, a) < encode_version(right, b)) == comes_first,
          "\"" + printable(left) + "\" at " + to_string(a) + " and \"" + printable(right) +
              "\" at " + to_string(b) + " sort like their keys, and the newer version first");
  }
  CHECK(encode_version("a", Timestamp{2}) < encode_version("a", Timestamp{1}));
}

TEST_CASE("4a.h05 Bytes that are no version are refused", "[4a.h05]") {
  Random random = Random::stream(8, "4a.h05");
  step("change single bytes of versions, cut them, and lengthen them");
  for (int i = 0; i < 5000; ++i) {
    const Timestamp at{random.next()};
    std::string bytes = encode_version(draw(random, 12), at);
    const std::uint64_t kind = random.below(3);
    if (kind == 0) bytes[random.below(bytes.size())] = static_cast<char>(random.below(256));
    if (kind == 1) bytes.resize(random.below(bytes.size()));
    if (kind == 2) {
      const char added = static_cast<char>(random.below(3));
      bytes.insert(random.below(bytes.size()), 1, added);
    }
    const std::optional<VersionKey> version = decode_version(bytes);
    check(!version || encode_version(version->key, version->at) == bytes,
          "each version has only one encoding");
  }
  CHECK_FALSE(decode_version("12345678").has_value());
}
