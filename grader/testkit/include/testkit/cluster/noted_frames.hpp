// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Wraps the learner's encode() and decode() for frames (5a), so that a failure report shows each
// call with its bytes (testkit/noted_call.hpp).
// Thread rule: one thread.
#pragma once

#include <patina/cluster/frame.hpp>
#include <testkit/noted_call.hpp>

#include <array>
#include <cstddef>
#include <string>
#include <string_view>

namespace testkit {

inline void write_note(NoteText& text, const patina::cluster::Frame& frame) {
  static constexpr std::array kinds = {"message", "question", "answer", "refusal", "cancel"};
  const auto kind = static_cast<std::size_t>(frame.kind);
  if (kind >= 1 && kind <= kinds.size())
    text.add(kinds[kind - 1]);
  else
    text.add("kind ", kind, ", id");
  text.add(" ", frame.id);
  if (frame.left.count() != 0) text.add(" with ", frame.left.count(), " us left");
  if (!frame.payload.empty()) text.add(" ", frame.payload);
}

namespace noted_frames {

inline constexpr auto encode = [](const patina::cluster::Frame& frame) {
  return noted_call([&] { return patina::cluster::encode(frame); }, "encode(", frame, ")");
};

inline constexpr auto decode = [](std::string_view bytes) {
  return noted_call([&] { return patina::cluster::decode(bytes); }, "decode(", std::string(bytes),
                    ")");
};

}  // namespace noted_frames
}  // namespace testkit
