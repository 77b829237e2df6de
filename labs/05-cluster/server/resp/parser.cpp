// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/parser.hpp>

#include <server/resp/inline_command.hpp>

#include <algorithm>
#include <cctype>
#include <charconv>

namespace patina::resp {
namespace {

bool is_line_of_http(std::string_view line) {
  std::string start(line.substr(0, 5));
  for (char& c : start) c = static_cast<char>(std::toupper(static_cast<unsigned char>(c)));
  if (start == "HOST:" || start == "POST ") return true;
  const std::string_view version = line.substr(line.rfind(' ') + 1);
  return std::count(line.begin(), line.end(), ' ') == 2 && version.size() == 8 &&
         version.starts_with("HTTP/") && version[6] == '.';
}

}  // namespace

std::size_t bytes_of(const Words& words) {
  std::size_t bytes = 0;
  for (const std::string& word : words) bytes += sizeof(std::string) + word.size();
  return bytes;
}

void Parser::feed(std::string_view bytes) { bytes_ += bytes; }

std::uint64_t Parser::part() const {
  const bool is_between = missing_ == 0 && at_ == bytes_.size();
  return is_between ? 0 : commands_ + 1;
}

std::optional<Words> Parser::next() {
  while (!error_) {
    if (missing_ == 0 && !begin_command()) break;
    while (missing_ > 0 && take_word()) --missing_;
    if (missing_ > 0 || error_) break;
    shrink();
    size_ = 0;
    ++commands_;
    if (std::exchange(is_skipping_, false) || !words_.empty()) return std::exchange(words_, {});
  }
  bytes_.erase(0, std::exchange(at_, 0));
  if (bytes_.capacity() > 2 * bytes_.size() + 256) bytes_.shrink_to_fit();
  return std::nullopt;
}

std::size_t Parser::bytes_held() const {
  return bytes_.size() + (is_skipping_ ? 0 : size_ + words_.size() * sizeof(std::string));
}

void Parser::skip_command() {
  if (missing_ == 0) return;  // an inline command has no length, so it cannot be skipped
  is_skipping_ = true;
  words_ = Words();
}

// Reads the header of a RESP array, or a whole inline command.
bool Parser::begin_command() {
  const std::optional<std::string_view> line = take_line();
  if (!line) return false;
  has_seen_http_ = is_line_of_http(*line);
  if (has_seen_http_) return fail("this port speaks the Redis protocol, and not HTTP");
  // Refuse a TLS handshake too: a web page can control some of the bytes that a browser sends for
  // an https:// address, and could hide commands in them.
  if (line->starts_with("\x16\x03")) return fail("this port does not speak TLS");
  if (!line->starts_with('*')) {
    std::optional<Words> words = split_inline(*line);
    if (!words) return fail("unbalanced quotes in request");
    words_ = std::move(*words);
    return true;
  }
  const std::optional<std::int64_t> count = number(line->substr(1));
  if (!count || *count > words_max) return fail("invalid multibulk length");
  if (is_stranger_ && *count > stranger_words_max) return fail("unauthenticated multibulk length");
  missing_ = *count > 0 ? *count : 0;
  return true;
}

bool Parser::begin_word() {
  const std::optional<std::string_view> line = take_line();
  if (!line) return false;
  if (!line->starts_with('$'))
    return fail("expected '$', got '" + std::string(line->substr(0, 1)) + "'");
  const std::optional<std::int64_t> size = number(line->substr(1));
  if (!size || *size < 0) return fail("invalid bulk length");
  if (is_stranger_ && size_ + static_cast<std::uint64_t>(*size) > stranger_bytes_max)
    return fail("unauthenticated bulk length");
  if (static_cast<std::uint64_t>(*size) > bytes_max - size_)
    return fail("a command has at most " + std::to_string(bytes_max) + " bytes");
  bulk_ = static_cast<std::size_t>(*size);
  size_ += *bulk_;
  if (!is_skipping_) words_.emplace_back();
  return true;
}

// Moves an argument's bytes out of the buffer as they arrive, so that a large argument is in memory
// only once.
bool Parser::take_word() {
  if (!bulk_ && !begin_word()) return false;
  const std::size_t size = std::min(*bulk_, bytes_.size() - at_);
  if (!is_skipping_ && size > 0) {
    words_.back().reserve(words_.back().size() + *bulk_);
    words_.back().append(bytes_, at_, size);
  }
  at_ += size;
  *bulk_ -= size;
  if (*bulk_ > 0 || bytes_.size() - at_ < 2) return false;
  at_ += 2;
  bulk_.reset();
  return true;
}

// Consumes one line, and returns it without its line ending.
std::optional<std::string_view> Parser::take_line() {
  const std::size_t end = bytes_.find('\n', at_);
  if (std::min(end, bytes_.size()) - at_ > (is_stranger_ ? stranger_bytes_max : line_max))
    fail("too big inline request");
  if (end == std::string::npos || error_) return std::nullopt;
  std::string_view line = std::string_view(bytes_).substr(at_, end - at_);
  at_ = end + 1;
  if (line.ends_with('\r')) line.remove_suffix(1);
  return line;
}

std::optional<std::int64_t> Parser::number(std::string_view text) {
  if (text.starts_with("-0") || (text.starts_with('0') && text.size() > 1)) return std::nullopt;
  std::int64_t number = 0;
  const char* const end = text.data() + text.size();
  const auto [stop, error] = std::from_chars(text.data(), end, number);
  if (error != std::errc() || stop != end) return std::nullopt;
  return number;
}

bool Parser::fail(std::string what) {
  error_ = "Protocol error: " + std::move(what);
  return false;
}

// Drops the parsed bytes only once they fill half of the buffer, so that each byte is moved only
// once or twice in all.
void Parser::shrink() {
  if (at_ < bytes_.size() / 2) return;
  bytes_.erase(0, at_);
  at_ = 0;
}

}  // namespace patina::resp
