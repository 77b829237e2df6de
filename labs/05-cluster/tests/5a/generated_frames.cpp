// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5a: random frames, and what they cost.
#include <patina/cluster/calls.hpp>
#include <testkit/cluster/drawn.hpp>
#include <testkit/work.hpp>

using namespace std::chrono_literals;
using namespace patina::cluster;
using namespace testkit;

// The grammar in frame.hpp.
static std::string bytes_by_grammar(const Frame& frame) {
  const auto kind = static_cast<std::uint64_t>(frame.kind);
  const auto left = static_cast<std::uint64_t>(frame.left.count());
  patina::storage::ByteWriter writer;
  for (const std::uint64_t number : {kind, frame.id, left}) writer.number(number);
  writer.text(frame.payload);
  return std::move(writer).take();
}

static void check_frame(const Frame& frame, Dice& dice) {
  step(numbered("kind ", static_cast<std::uint8_t>(frame.kind)) + numbered(", id ", frame.id) +
       numbered(", left ", frame.left.count()) + numbered(", payload size ", frame.payload.size()));
  const std::string bytes = bytes_by_grammar(frame);
  if (frame.left >= 0us && frame.left <= time_left_max) {
    check(encode(frame) == bytes, "encode follows the grammar");
    check(decode(bytes) == frame, "decode gives the frame back");
  } else {
    check(!decode(bytes), "a time above time_left_max is refused");
  }
  check(!decode(bytes.substr(0, dice.below(bytes.size()))), "a cut frame is refused");
  check(!decode(bytes + std::string(1 + dice.size(70'000), '\0')), "more bytes are refused");
}

static Frame draw_frame(Dice& dice) {
  Frame frame{static_cast<FrameKind>(1 + dice.below(5))};
  if (frame.kind == FrameKind::question) frame.left = std::chrono::microseconds(draw_number(dice));
  if (frame.kind != FrameKind::message && !dice.one_in(8)) frame.id = draw_number(dice);
  if (frame.kind <= FrameKind::answer) frame.payload = draw_key(dice);
  return frame;
}

TEST_CASE("5a.31 Frames of any size follow the grammar, and cost linear work", "[5a.31]") {
  check_cases(400, [](Dice& dice) { check_frame(draw_frame(dice), dice); });
  if (broken_rules() > 0) return;
  Dice dice(seed());
  check_frame({FrameKind::question, 1, std::chrono::microseconds::min(), ""}, dice);
  check_frame({FrameKind::answer, 1, 0us, std::string(payload_bytes_max, '\0')}, dice);
  const RuleScope scope("cluster.cost");
  check_work([](Meter& meter) {
    const Frame frame{.payload = std::string(64 * static_cast<std::size_t>(meter.size()), 'x')};
    meter.all("encode and decode", [&] { static_cast<void>(decode(encode(frame))); });
  });
}
