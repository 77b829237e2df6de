// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/frame_payload.hpp>

namespace testkit::cluster {

std::string quoted(std::string_view bytes) {
  std::string text = "\"";
  for (const char c : bytes.substr(0, 40)) text += c >= ' ' && c <= '~' ? c : '.';
  if (bytes.size() > 40) text += "... " + std::to_string(bytes.size()) + " bytes";
  return text + '"';
}

std::string describe_frame(std::string_view bytes) {
  static constexpr std::string_view kinds[] = {"message", "question", "answer", "refusal",
                                               "cancel"};
  patina::storage::ByteReader reader(bytes);
  const std::uint8_t kind = reader.byte();
  const std::uint64_t id = reader.number();
  const std::uint64_t left = reader.number();
  const std::string_view payload = reader.text();
  if (!reader.is_whole() || !reader.is_at_end() || kind < 1 || kind > 5)
    return "no frame " + quoted(bytes);
  std::string text(kinds[kind - 1]);
  if (id != 0) text += " " + std::to_string(id);
  if (left != 0) text += " for " + std::to_string(left / 1000) + "ms";
  if (payload.empty()) return text;
  const std::string told = tell_payload == nullptr ? "" : tell_payload(kinds[kind - 1], payload);
  if (told.empty()) return text + " " + quoted(payload);
  return id == 0 ? told : text + " " + told;
}

FramePayload::FramePayload(std::string bytes) : frame(std::move(bytes)) {}

std::string FramePayload::describe() const { return describe_frame(frame); }

std::uint32_t FramePayload::bytes() const { return static_cast<std::uint32_t>(frame.size()) + 4; }

}  // namespace testkit::cluster
