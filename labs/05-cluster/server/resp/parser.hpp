// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Parser: turns the bytes of a Redis client into commands.
//
// Interface:
//   parser.feed(bytes)       takes bytes from the client, in pieces of any size
//   parser.next()            the next whole command, as its words; nothing: feed more
//   parser.error()           the client's mistake; after an error there are no more commands
//   parser.part()            the number of the command that is here in part; 0: none is
//
// Two forms: an array of bulk strings, "*2\r\n$3\r\nGET\r\n$1\r\nk\r\n", which holds any bytes; and
// a line of words, "GET k\r\n", for people with telnet. An empty line is no command. Limits: a
// command has at most words_max words, and bytes_max bytes in all. Beyond these limits there is an
// error at once. The parser reserves no memory for bytes that are only announced. Source: redis.io,
// "Redis serialization protocol specification". Thread rule: one thread.
#pragma once

#include <charconv>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace patina::resp {

using Words = std::vector<std::string>;

class Parser {
 public:
  static constexpr std::int64_t words_max = 1 << 20;
  static constexpr std::size_t bytes_max = 8 << 20;
  static constexpr std::size_t line_max = 64 << 10;

  void feed(std::string_view bytes) {
    if (at_ > 0 && at_ == bytes_.size()) bytes_.clear(), at_ = 0;
    bytes_ += bytes;
  }

  const std::optional<std::string>& error() const { return error_; }

  std::uint64_t part() const {
    const bool is_between = missing_ == 0 && at_ == bytes_.size();
    return is_between ? 0 : commands_ + 1;
  }

  std::optional<Words> next() {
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

 private:
  // The head of an array, or a whole line of words.
  bool begin_command() {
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

  bool take_word() {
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
  std::optional<std::string_view> take_line() {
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

  void split_line(std::string_view line) {
    while (true) {
      line.remove_prefix(std::min(line.find_first_not_of(" \t"), line.size()));
      if (line.empty()) return;
      const std::string_view word = line.substr(0, line.find_first_of(" \t"));
      words_.emplace_back(word);
      line.remove_prefix(word.size());
    }
  }

  static std::optional<std::int64_t> number(std::string_view text) {
    std::int64_t number = 0;
    const char* const end = text.data() + text.size();
    const auto [stop, error] = std::from_chars(text.data(), end, number);
    if (error != std::errc() || stop != end) return std::nullopt;
    return number;
  }

  bool fail(std::string what) {
    error_ = "Protocol error: " + std::move(what);
    return false;
  }

  // What was read goes once it is more than what is left: each byte is moved once or twice in all.
  void shrink() {
    if (at_ < bytes_.size() / 2) return;
    bytes_.erase(0, at_);
    at_ = 0;
  }

  std::string bytes_;
  std::size_t at_ = 0;  // of what comes next in bytes_
  Words words_;         // of the command that is being read
  std::int64_t missing_ = 0;
  std::optional<std::size_t> bulk_;  // size of the word that comes next
  std::size_t size_ = 0;             // of all words of this command
  std::uint64_t commands_ = 0;       // that were read
  std::optional<std::string> error_;
};

}  // namespace patina::resp
