// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5a: bytes that nobody has chosen, payloads of every kind, and numbers of every size.
#include <patina/base/random.hpp>
#include <patina/cluster/frame.hpp>
#include <testkit/catch.hpp>
#include <testkit/check.hpp>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <string>

using namespace patina::cluster;
using namespace std::chrono_literals;
using patina::base::Random;
using testkit::step;

TEST_CASE("5a.h01 A decoded frame has a kind and a time that exist, whatever bytes arrive",
          "[5a.h01]") {
  step("decode 50,000 strings of random bytes");
  Random random = Random::stream(5, "bytes");
  int frames = 0;
  for (int i = 0; i < 50'000; ++i) {
    const char filler = static_cast<char>(random.below(8));
    std::string bytes(1 + random.below(16), filler);
    for (char& each : bytes)
      if (random.chance(1, 2)) each = static_cast<char>(random.chance(1, 2) ? 0xff : random.next());
    const auto frame = decode(bytes);
    if (!frame) continue;
    ++frames;
    const bool is_known = frame->kind >= FrameKind::message && frame->kind <= FrameKind::cancel;
    if (!is_known || frame->left < 0us || frame->left > time_left_max) FAIL("no frame: " << i);
    if (decode(encode(*frame)) != frame) FAIL("not the same frame: " << i);
  }
  CHECK(frames > 0);
}

TEST_CASE("5a.h02 A payload may have any bytes and any length", "[5a.h02]") {
  step("payloads with zero bytes, and one of a megabyte");
  for (const std::string& payload :
       {std::string(3, '\0'), std::string("a\0b\xff", 4), std::string(1 << 20, 'x')}) {
    const Frame frame{FrameKind::answer, 7, 0us, payload};
    const auto decoded = decode(encode(frame));
    REQUIRE(decoded.has_value());
    CHECK((decoded->payload == payload));
  }
}

TEST_CASE("5a.h06 A question keeps its id and its time, up to the largest id and a whole day",
          "[5a.h06]") {
  step("ids and times with 1 to 64 bits");
  const auto most = static_cast<std::uint64_t>(time_left_max.count());
  for (int bits = 0; bits < 64; ++bits) {
    const std::uint64_t power = std::uint64_t{1} << bits;
    for (const std::uint64_t number : {power, power - 1 + power}) {
      const std::chrono::microseconds left(std::min(number, most));
      const auto decoded = decode(encode({FrameKind::question, number, left, "k"}));
      REQUIRE(decoded.has_value());
      REQUIRE(decoded->id == number);
      REQUIRE(decoded->left == left);
    }
  }
}
