// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5a: random frames, and what they cost.
#include <patina/cluster/calls.hpp>
#include <testkit/cluster/drawn.hpp>
#include <testkit/reach.hpp>
#include <testkit/work.hpp>

using namespace std::chrono_literals;
using namespace patina::cluster;
using namespace testkit;

static const Reach reach("5a frames",
                         {"encode", "decode", "decode a cut frame", "decode more bytes",
                          "decode an unknown kind", "decode too much time",
                          "decode too large a size", "decode a number without an end"});

// The fields of a frame, as in the grammar in frame.hpp. They may hold invalid values.
struct FrameParts {
  std::uint8_t kind;
  std::uint64_t id;
  std::uint64_t left;
  std::uint64_t size;
  std::string payload;

  explicit FrameParts(const Frame& frame)
      : kind(static_cast<std::uint8_t>(frame.kind)),
        id(frame.id),
        left(static_cast<std::uint64_t>(frame.left.count())),
        size(frame.payload.size()),
        payload(frame.payload) {}

  std::string bytes() const {
    patina::storage::ByteWriter writer;
    writer.byte(kind);
    for (const std::uint64_t number : {id, left, size}) writer.number(number);
    return std::move(writer).take() + payload;
  }

  Kinds kinds() const {
    return {{"a message", kind == 1},
            {"a question", kind == 2},
            {"an answer", kind == 3},
            {"a refusal", kind == 4},
            {"a cancel", kind == 5},
            {"an id of 64 bits", id >> 63 != 0},
            {"a question without time", kind == 2 && left == 0},
            {"time_left_max", left == static_cast<std::uint64_t>(time_left_max.count())},
            {"an empty payload", payload.empty()},
            {"a payload whose size takes two bytes", size > 127}};
  }
};

// The contract: "It refuses an unknown kind, a frame that is cut off or has bytes after its end,
// and a `left` above time_left_max", in a frame of any kind.
static void check_damaged(const FrameParts& parts, Dice& dice) {
  const auto check_refused = [&](const char* operation, const std::string& bytes,
                                 const char* sentence) {
    reach.count(operation, parts);
    check(!decode(bytes), sentence);
  };
  const std::string bytes = parts.bytes();
  check_refused("decode a cut frame", bytes.substr(0, dice.below(bytes.size())),
                "a cut frame is refused");
  check_refused("decode more bytes", bytes + std::string(1 + dice.size(70'000), '\0'),
                "more bytes are refused");

  FrameParts damaged = parts;
  damaged.kind = static_cast<std::uint8_t>(6 + dice.below(251));
  check_refused("decode an unknown kind", damaged.bytes(), "an unknown kind is refused");

  // These sizes catch a decoder that overflows when it adds the header's length, or that compares
  // only the low bits of the size.
  damaged = parts;
  damaged.size = dice.one_in(2) ? ~dice.below(32) : parts.size + (1ULL << dice.below(64));
  check_refused("decode too large a size", damaged.bytes(),
                "a frame that is shorter than its payload's size says is refused");

  damaged = parts;
  const auto most = static_cast<std::uint64_t>(time_left_max.count());
  damaged.left = dice.one_in(2) ? ~dice.below(4) : most + (1ULL << dice.below(64));
  check_refused("decode too much time", damaged.bytes(), "a time above time_left_max is refused");

  // The contract: "A number takes 1 to 10 bytes" (bytes_io.hpp).
  check_refused("decode a number without an end", std::string(bytes).insert(1, 10, '\x80'),
                "an id of more than ten bytes is refused");
}

static void check_frame(const Frame& frame, Dice& dice) {
  const FrameParts parts(frame);
  step(numbered("kind ", parts.kind) + numbered(", id ", parts.id) +
       numbered(", left ", parts.left) + numbered(", payload size ", parts.size));
  reach.count("encode", parts);
  check(encode(frame) == parts.bytes(), "encode follows the grammar");
  reach.count("decode", parts);
  check(decode(parts.bytes()) == frame, "decode gives the frame back");
  check_damaged(parts, dice);
}

static Frame draw_frame(Dice& dice) {
  Frame frame{static_cast<FrameKind>(1 + dice.below(5))};
  if (frame.kind == FrameKind::question && !dice.one_in(5))
    frame.left =
        std::min(time_left_max, std::chrono::microseconds(draw_number(dice) % (1ULL << 62)));
  if (frame.kind != FrameKind::message && !dice.one_in(8)) frame.id = draw_number(dice);
  if (frame.kind != FrameKind::message && dice.one_in(8)) frame.id = ~frame.id;
  if (frame.kind <= FrameKind::answer) frame.payload = draw_key(dice);
  return frame;
}

TEST_CASE("5a.31 Frames of any size follow the grammar, and cost linear work", "[5a.31]") {
  check_cases(400, [](Dice& dice) { check_frame(draw_frame(dice), dice); });
  if (broken_rules() > 0) return;
  Dice dice(seed());
  step("a question whose time has only the highest bit set");
  const FrameParts negative({FrameKind::question, 1, std::chrono::microseconds::min(), ""});
  check(!decode(negative.bytes()), "a time above time_left_max is refused");
  check_frame({FrameKind::answer, 1, 0us, std::string(payload_bytes_max, '\0')}, dice);
  const RuleScope scope("cluster.cost");
  check_work([](Meter& meter) {
    const Frame frame{.payload = std::string(64 * static_cast<std::size_t>(meter.size()), 'x')};
    meter.all("encode and decode", [&] { static_cast<void>(decode(encode(frame))); });
  });
}
