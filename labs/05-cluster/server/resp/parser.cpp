// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/parser.hpp>

#include <algorithm>
#include <charconv>

namespace patina::resp {

void Parser::feed(std::string_view bytes) {
  if (at_ > 0 && at_ == bytes_.size()) bytes_.clear(), at_ = 0;
  bytes_ += bytes;
}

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
    if (!words_.empty()) return std::exchange(words_, {});
  }
  return std::nullopt;
}

// The head of an array, or a whole line of words.
bool Parser::begin_command() {
  const std::optional<std::string_view> line = take_line();
  if (!line) return false;
  if (!line->starts_with('*')) {
    split_line(*line);
    return true;
  }
  const std::optional<std::int64_t> count = number(line->substr(1));
  if (!count || *count > words_max) return fail("invalid multibulk length");
  missing_ = *count > 0 ? *count : 0;
  return true;
}

bool Parser::take_word() {
  if (!bulk_) {
    const std::optional<std::string_view> line = take_line();
    if (!line) return false;
    if (!line->starts_with('$'))
      return fail("expected '$', got '" + std::string(line->substr(0, 1)) + "'");
    const std::optional<std::int64_t> size = number(line->substr(1));
    if (!size || *size < 0) return fail("invalid bulk length");
    if (static_cast<std::uint64_t>(*size) > bytes_max - size_)
      return fail("a command has at most " + std::to_string(bytes_max) + " bytes");
    bulk_ = static_cast<std::size_t>(*size);
    size_ += *bulk_;
  }
  if (bytes_.size() - at_ < *bulk_ + 2) return false;
  words_.emplace_back(bytes_, at_, *bulk_);
  at_ += *bulk_ + 2;
  bulk_.reset();
  return true;
}

// Up to the end of the line, which is left out.
std::optional<std::string_view> Parser::take_line() {
  const std::size_t end = bytes_.find('\n', at_);
  if (end == std::string::npos) {
    if (bytes_.size() - at_ > line_max) fail("too big inline request");
    return std::nullopt;
  }
  std::string_view line = std::string_view(bytes_).substr(at_, end - at_);
  at_ = end + 1;
  if (line.ends_with('\r')) line.remove_suffix(1);
  return line;
}

void Parser::split_line(std::string_view line) {
  while (true) {
    line.remove_prefix(std::min(line.find_first_not_of(" \t"), line.size()));
    if (line.empty()) return;
    const std::string_view word = line.substr(0, line.find_first_of(" \t"));
    words_.emplace_back(word);
    line.remove_prefix(word.size());
  }
}

std::optional<std::int64_t> Parser::number(std::string_view text) {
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

// What was read goes once it is more than what is left: each byte is moved once or twice in all.
void Parser::shrink() {
  if (at_ < bytes_.size() / 2) return;
  bytes_.erase(0, at_);
  at_ = 0;
}

}  // namespace patina::resp
