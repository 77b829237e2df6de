// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 5a, first part: the frames that nodes send each other, as bytes.
//
// Interface:
//   encode(frame)   the bytes of a frame
//   decode(bytes)   the frame, or std::nullopt if the bytes are not a frame
//
// Grammar. `number` and `text` are those of patina/storage/bytes_io.hpp:
//
//   frame   = kind id left payload     and nothing after it
//   kind    = one byte, a FrameKind:
//             1 message    one way, without an answer
//             2 question   the receiver answers or refuses
//             3 answer     to the question with the same id
//             4 refusal    of the question with the same id: the node takes no questions
//             5 cancel     the asker no longer waits for the answer with the same id
//   id      = number, given by whoever asks; 0 in a message
//   left    = number: how many microseconds the asker will wait; 0 except in a question
//   payload = text; empty in a refusal and in a cancel
//
// Why `left` and not a time of day: two machines never have exactly the same time, but a second is
// equally long on both.
//
// Contract: decode(encode(frame)) is the frame. Frames come from other machines, so decode must
// handle every sequence of bytes. It refuses an unknown kind, a frame that is cut off or has bytes
// after its end, and a `left` above time_left_max, with which a deadline could leave the range of
// Time. It may accept or refuse a message with an id, and a refusal or a cancel with a payload: no
// node sends them.
// Cost: linear in the payload.
// Thread rule: plain functions of plain values.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/storage/bytes_io.hpp>

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace patina::cluster {

enum class FrameKind : std::uint8_t { message = 1, question, answer, refusal, cancel };

struct Frame {
  FrameKind kind = FrameKind::message;
  std::uint64_t id = 0;
  std::chrono::microseconds left{0};
  std::string payload = {};
  friend bool operator==(const Frame&, const Frame&) = default;
};

inline constexpr std::chrono::microseconds time_left_max = std::chrono::hours(24);

inline std::string encode(const Frame& frame) {
  // BEGIN SOLUTION(5a)
  // STUB: static_cast<void>(frame);
  // STUB: not_implemented("5a", "write the four parts of a frame, in the order of the grammar");
  storage::ByteWriter writer;
  writer.byte(static_cast<std::uint8_t>(frame.kind));
  writer.number(frame.id);
  writer.number(static_cast<std::uint64_t>(frame.left.count()));
  writer.text(frame.payload);
  return std::move(writer).take();
  // END SOLUTION
}

inline std::optional<Frame> decode(std::string_view bytes) {
  // BEGIN SOLUTION(5a)
  // STUB: static_cast<void>(bytes);
  // STUB: not_implemented("5a", "read the four parts, and refuse what is no frame");
  storage::ByteReader reader(bytes);
  const std::uint8_t kind = reader.byte();
  const std::uint64_t id = reader.number();
  const std::uint64_t left = reader.number();
  const std::string_view payload = reader.text();
  if (!reader.is_whole() || !reader.is_at_end()) return std::nullopt;
  if (kind < 1 || kind > static_cast<std::uint8_t>(FrameKind::cancel)) return std::nullopt;
  // Compared as it was read: as a signed count it could be negative.
  if (left > static_cast<std::uint64_t>(time_left_max.count())) return std::nullopt;
  return Frame{static_cast<FrameKind>(kind), id, std::chrono::microseconds(left),
               std::string(payload)};
  // END SOLUTION
}

}  // namespace patina::cluster
