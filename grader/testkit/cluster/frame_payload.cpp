// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/frame_payload.hpp>

#include <map>
#include <vector>

namespace testkit::cluster {
namespace {

// Removes up to `count` LEB128 varints from the front of `bytes`, and returns them. It returns
// fewer if a varint is cut off or exceeds 64 bits.
std::vector<std::uint64_t> cut_varints(std::string_view& bytes, std::size_t count) {
  std::vector<std::uint64_t> numbers;
  std::uint64_t number = 0;
  for (unsigned shift = 0; numbers.size() < count && !bytes.empty(); bytes.remove_prefix(1)) {
    const std::uint64_t byte = static_cast<unsigned char>(bytes.front());
    if (shift == 63 && byte > 1) break;
    number |= (byte & 0x7fU) << shift;
    shift = byte < 0x80 ? 0 : shift + 7;
    if (shift == 0) numbers.push_back(std::exchange(number, 0));
  }
  return numbers;
}

}  // namespace

std::string quote_bytes(std::string_view bytes) {
  std::string text = "\"";
  for (const char c : bytes.substr(0, 40)) text += c >= ' ' && c <= '~' ? c : '.';
  if (bytes.size() > 40) text += "... " + std::to_string(bytes.size()) + " bytes";
  return text + '"';
}

std::string describe_frame(std::string_view bytes) {
  static const std::map<std::uint64_t, std::string_view> kinds = {
      {1, "message"}, {2, "question"}, {3, "answer"}, {4, "refusal"}, {5, "cancel"}};
  // On the wire, a frame is four varints and then the payload. The fourth is the payload's size.
  std::string_view payload = bytes;
  const std::vector<std::uint64_t> head = cut_varints(payload, 4);
  const bool fits = head.size() == 4 && head[3] == payload.size();
  const auto kind = fits ? kinds.find(static_cast<unsigned char>(bytes.front())) : kinds.end();
  if (kind == kinds.end()) return "no frame " + quoted(bytes);
  std::string text(kind->second);
  if (head[1] != 0) text += " " + std::to_string(head[1]);
  if (head[2] != 0) text += " for " + std::to_string(head[2] / 1000) + "ms";
  if (payload.empty()) return text;
  const std::string told = tell_payload == nullptr ? "" : tell_payload(kind->second, payload);
  if (told.empty()) return text + " " + quoted(payload);
  return head[1] == 0 ? told : text + " " + told;
}

FramePayload::FramePayload(std::string bytes) : frame(std::move(bytes)) {}

std::string FramePayload::describe() const { return describe_frame(frame); }

std::uint32_t FramePayload::bytes() const { return static_cast<std::uint32_t>(frame.size()) + 4; }

}  // namespace testkit::cluster
