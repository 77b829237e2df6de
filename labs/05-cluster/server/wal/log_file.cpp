// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/wal/log_file.hpp>

namespace patina::cluster {

namespace detail {

void append_checked(std::string& to, std::uint32_t size, std::string_view payload) {
  const std::size_t begin = to.size();
  append_number(to, std::uint32_t{0});
  append_number(to, size);
  to += payload;
  const std::uint32_t crc = storage::crc32c(std::string_view(to).substr(begin + 4));
  for (std::size_t i = 0; i < 4; ++i) to[begin + i] = static_cast<char>(crc >> (8 * i) & 255);
}

FrameAt frame_at(std::string_view text, std::size_t at) {
  if (text.size() - at < frame_head_bytes) return {};
  const auto size = number_at<std::uint32_t>(text, at + 4);
  const bool is_mark = size == mark_size;
  const std::size_t bytes = is_mark ? 8 : size;
  if (text.size() - at - frame_head_bytes < bytes) return {};
  const std::string_view checked = text.substr(at + 4, 4 + bytes);
  if (storage::crc32c(checked) != number_at<std::uint32_t>(text, at)) return {};
  return {true, is_mark, checked.substr(4)};
}

bool is_synced_behind(std::string_view text, std::size_t broken) {
  static constexpr std::string_view size_of_mark = "\xff\xff\xff\xff";
  for (std::size_t at = text.find(size_of_mark, broken + 4); at != std::string_view::npos;
       at = text.find(size_of_mark, at + 1)) {
    const FrameAt frame = frame_at(text, at - 4);
    if (frame.is_whole && number_at<std::uint64_t>(frame.payload, 0) > broken) return true;
  }
  return false;
}

}  // namespace detail

void append_frame(std::string& to, std::string_view payload) {
  detail::append_checked(to, static_cast<std::uint32_t>(payload.size()), payload);
}

void append_mark(std::string& to, std::uint64_t synced) {
  std::string payload;
  detail::append_number(payload, synced);
  detail::append_checked(to, detail::mark_size, payload);
}

}  // namespace patina::cluster
