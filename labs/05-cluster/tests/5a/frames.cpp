// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5a: frames as bytes.
#include <patina/cluster/frame.hpp>
#include <testkit/catch.hpp>
#include <testkit/check.hpp>
#include <testkit/cluster/noted_frames.hpp>

#include <chrono>
#include <string>
#include <vector>

using namespace std::chrono_literals;
using namespace std::string_literals;
using patina::cluster::Frame;
using patina::cluster::FrameKind;
using testkit::step;
using testkit::noted_frames::decode;
using testkit::noted_frames::encode;

namespace {

std::vector<Frame> one_of_each() {
  return {{FrameKind::message, 0, 0us, "to whom it concerns"},
          {FrameKind::question, 1, 1500ms, "get k"},
          {FrameKind::answer, std::uint64_t{1} << 63, 0us, std::string(300, 'v')},
          {FrameKind::refusal, 127, 0us, ""},
          {FrameKind::cancel, 128, 0us, ""}};
}

}  // namespace

TEST_CASE("5a.01 A frame is its kind, its id, the time that is left and its payload", "[5a.01]") {
  step("a message: one byte for each number, and the size of the payload before it");
  CHECK(encode({FrameKind::message, 0, 0us, "hi"}) == "\x01\x00\x00\x02hi"s);
  step("a question with id 300, for 1000 microseconds: seven bits a byte, the lowest first");
  CHECK(encode({FrameKind::question, 300, 1000us, "hi"}) == "\x02\xac\x02\xe8\x07\x02hi"s);
}

TEST_CASE("5a.02 A decoded frame is the one that was encoded", "[5a.02]") {
  step("encode and decode a frame of each kind");
  for (const Frame& frame : one_of_each()) {
    const auto decoded = decode(encode(frame));
    REQUIRE(decoded.has_value());
    CHECK(decoded->kind == frame.kind);
    CHECK(decoded->id == frame.id);
    CHECK(decoded->left == frame.left);
    CHECK(decoded->payload == frame.payload);
  }
}

TEST_CASE("5a.03 Bytes that are no frame are refused", "[5a.03]") {
  step("a frame that is cut off anywhere, or that goes on behind its end");
  for (const Frame& frame : one_of_each()) {
    const std::string bytes = encode(frame);
    for (std::size_t size = 0; size < bytes.size(); ++size)
      CHECK_FALSE(decode(bytes.substr(0, size)).has_value());
    CHECK_FALSE(decode(bytes + '\0').has_value());
  }
  step("kinds that do not exist");
  CHECK_FALSE(decode("\x00\x00\x00\x00"s).has_value());
  CHECK_FALSE(decode("\x06\x00\x00\x00"s).has_value());
  step("more time than time_left_max, up to the largest number");
  const auto most = patina::cluster::time_left_max;
  CHECK(decode(encode({FrameKind::question, 1, most, ""})).has_value());
  CHECK_FALSE(decode(encode({FrameKind::question, 1, most + 1us, ""})).has_value());
  CHECK_FALSE(decode("\x02\x01\xff\xff\xff\xff\xff\xff\xff\xff\xff\x01\x00"s).has_value());
}

TEST_CASE("5a.16 A frame keeps a payload of any bytes, and numbers of any size", "[5a.16]") {
  step("a payload with zero bytes in it");
  CHECK(encode({FrameKind::answer, 1, 0us, "\0a\0"s}).size() == 7);
  const auto zeros = decode("\x03\x01\x00\x03\0a\0"s);
  REQUIRE(zeros.has_value());
  CHECK(zeros->payload.size() == 3);
  step("an id that needs 64 bits, and ten hours, whose microseconds need more than 32 bits");
  const auto large = decode(encode({FrameKind::question, ~std::uint64_t{6}, 10h, ""}));
  REQUIRE(large.has_value());
  CHECK(large->id == ~std::uint64_t{6});
  CHECK(large->left.count() == 36'000'000'000);
}

TEST_CASE("5a.17 Only the bytes 1 to 5 are kinds of frames", "[5a.17]") {
  step("decode an empty frame with each of the 256 bytes as its kind");
  std::vector<int> accepted;
  for (int kind = 0; kind < 256; ++kind)
    if (decode(static_cast<char>(kind) + "\0\0\0"s)) accepted.push_back(kind);
  CHECK(accepted == std::vector<int>{1, 2, 3, 4, 5});
}
